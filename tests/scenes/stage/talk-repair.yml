- banner:
  - heading "It takes a person to repair the database." [level=1]
  - paragraph: The database in demo-clustera is serving again. Its data was resynced from demo-clusterb.
  - paragraph: LAB Repair
  - img "Act 5 of 6"
  - status
- main:
  - list:
    - listitem: "demo-clustera: the shop returns 200 OK via testdb-federated, served by the database in demo-clustera and demo-clusterb. The Service has 2 endpoints. Database: repaired, serving. 3 of 3 pods ready, quorum. Redis Enterprise cluster (rec): Running."
    - listitem: "demo-clusterb: the shop returns 200 OK via testdb, served by the database in demo-clusterb. The Service has 1 endpoint. Database: serving. 3 of 3 pods ready, quorum. Redis Enterprise cluster (rec): Running."
    - listitem: "Replication between demo-clustera and demo-clusterb: resynced."
- region "History and attendees":
  - list:
    - listitem: "Shop in demo-clustera: 200 for 40 s, then 500 for 13 s, then 504 for 53 s, then 200 for 38 s."
    - listitem: "Database in demo-clustera: serving for 38 s, then down for 13 s, then silent for 1 min 25 s, then down for 0.1 s, then serving for 6 s."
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
#   Service
#   testdb-federated
#   2 endpoints
#   Database
#   repaired, serving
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
#   resynced
# drawn:
#   demo-clustera
#   Shop
#   200
#   500
#   504 · 53 s
#   200
#   Database
#   silent · 1 min 25 s
#   −2:00
#   −1:00
#   now
