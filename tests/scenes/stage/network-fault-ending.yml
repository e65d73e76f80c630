- banner:
  - heading "Recovered" [level=1]
  - paragraph: The network fault in demo-clustera has ended. Nothing had to be repaired.
  - paragraph: LAB
  - status
- main:
  - list:
    - listitem: "demo-clustera: the shop returns 200 OK via testdb, served by the database in demo-clustera. The Service has 1 endpoint. Database: serving. 3 of 3 pods ready, quorum. Redis Enterprise cluster (rec): Running."
    - listitem: "demo-clusterb: the shop returns 200 OK via testdb, served by the database in demo-clusterb. The Service has 1 endpoint. Database: serving. 3 of 3 pods ready, quorum. Redis Enterprise cluster (rec): Running."
    - listitem: "Replication between demo-clustera and demo-clusterb: active."
- region "Apps connected to the database":
  - paragraph: Applications demo-clustera
  - list:
    - listitem: orders-service still down after 4 s
    - listitem: this shop recovered in 0.0 s
- region "History and attendees":
  - list:
    - listitem: "Shop in demo-clustera: 200 for at least 7 s, then 500 for 9 s, then 504 for 30 s, then 200 for 42 s, then 500 for 0.0 s, then 200 for 14 s, then 504 for 9 s, then 200 for 5 s."
    - listitem: "Database in demo-clustera: serving for at least 7 s, then down for 10 s, then silent for 54 s, then down for 0.1 s, then serving for 17 s, then down for 0.4 s, then serving for 16 s, then silent for 7 s, then serving for 4 s."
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
#   active
# drawn:
#   demo-clustera
#   Shop
#   504 · 30 s
#   200
#   200
#   Database
#   silent · 54 s
#   −2:00
#   −1:00
#   now
