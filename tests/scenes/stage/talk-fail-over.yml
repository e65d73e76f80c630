- banner:
  - heading "A replica brings the shop back." [level=1]
  - paragraph: "The database in demo-clustera is out, but its shop works: Calico's federated Service has the endpoints of both clusters."
  - paragraph: LAB Fail over
  - img "Act 4 of 6"
  - status
- main:
  - list:
    - listitem: "demo-clustera: the shop returns 200 OK via testdb-federated, served by the database in demo-clusterb. The Service has 2 endpoints. Database: silent, needs repair. 3 of 3 pods ready, quorum. Redis Enterprise cluster (rec): Running."
    - listitem: "demo-clusterb: the shop returns 200 OK via testdb, served by the database in demo-clusterb. The Service has 1 endpoint. Database: serving. 3 of 3 pods ready, quorum. Redis Enterprise cluster (rec): Running."
    - listitem: "Replication between demo-clustera and demo-clusterb: paused."
- region "History and attendees":
  - list:
    - listitem: "Shop in demo-clustera: 200 for 40 s, then 500 for 13 s, then 504 for 53 s, then 200 for 6 s."
    - listitem: "Database in demo-clustera: serving for 38 s, then down for 13 s, then silent for 59 s."
  - paragraph: 1 attendee sees the shop
  - figure "Open the shop shop.example.com":
    - button "QR code of the shop's address":
      - img "QR code of the shop's address"
    - strong: Open the shop
    - code: shop.example.com
# drawn:
#   A
#   demo-clustera
#   Shop
#   200 OK
#   via demo-clusterb
#   Service
#   testdb-federated
#   2 endpoints
#   Database
#   silent, needs repair
#   3 of 3 Redis pods ready
#   quorum
#   Redis Enterprise cluster (rec)
#   Running
#   B
#   demo-clusterb
#   Shop
#   200 OK
#   Service
#   testdb
#   1 endpoint
#   Database
#   serving
#   3 of 3 Redis pods ready
#   quorum
#   Redis Enterprise cluster (rec)
#   Running
#   Active-
#   Active
#   replication
#   paused
#   failover
# drawn:
#   demo-clustera
#   Shop
#   200
#   500
#   504 · 53 s
#   Database
#   serving
#   silent · 59 s
#   −2:00
#   −1:00
#   now
