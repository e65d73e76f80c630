- banner:
  - heading "Recovered" [level=1]
  - paragraph: The network fault in demo-clustera has ended. Nothing had to be repaired.
  - paragraph: LAB
  - status
- main:
  - list:
    - listitem: "demo-clustera: the shop returns 200 OK via testdb, served by the database in demo-clustera. The Service has 1 endpoint. Database: serving. 3 of 3 pods ready, quorum. Redis Enterprise cluster (rec): Running."
    - listitem: "demo-clusterb: the shop returns 200 OK via testdb, served by the database in demo-clusterb. The Service has 1 endpoint. Database: serving. 3 of 3 pods ready, quorum. Redis Enterprise cluster (rec): Running."
    - listitem: "Replication between demo-clustera and demo-clusterb: lag 4 ms."
- region "Apps connected to the database":
  - paragraph: Applications demo-clustera
  - list:
    - listitem: orders-service not connected
    - listitem: this shop recovered in 0.0 s
- region "History and attendees":
  - list:
    - listitem: "Shop in demo-clustera: 200 for 1 min 59 s, then 500 for 2 s, then 200 for 41 s, then 504 for 19 s, then 200 for 5 s."
    - listitem: "Database in demo-clustera: silent for 2 min 14 s, then down for 0.7 s, then serving for 52 s, then down for 2 s, then serving for 40 s, then silent for 19 s, then serving for 5 s."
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
#   testdb
#   1 endpoint
#   Database
#   serving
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
#   lag 4 ms
# drawn:
#   demo-clustera
#   Shop
#   200
#   200
#   504
#   Database
#   serving
#   serving
#   silent
#   −2:00
#   −1:00
#   now
