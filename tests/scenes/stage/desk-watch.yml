- banner:
  - heading "The pods are back. The database is not." [level=1]
  - paragraph: "The database in demo-clustera waits for a repair. The Service has an endpoint, but nothing replies: 504."
  - paragraph: LAB Watch
  - img "Act 3 of 6"
  - status
- main:
  - list:
    - listitem: "demo-clustera: the shop returns 504 Timeout via testdb. The Service has 1 endpoint. Database: silent, needs repair. 3 of 3 pods ready, quorum. Redis Enterprise cluster (rec): Running."
    - listitem: "demo-clusterb: the shop returns 200 OK via testdb, served by the database in demo-clusterb. The Service has 1 endpoint. Database: serving. 3 of 3 pods ready, quorum. Redis Enterprise cluster (rec): Running."
    - listitem: "Replication between demo-clustera and demo-clusterb: paused."
- region "Apps connected to the database":
  - paragraph: Applications demo-clustera
  - list:
    - listitem: orders-service no database
    - listitem: this shop no database
- region "History and attendees":
  - list:
    - listitem: "Shop in demo-clustera: 200 for at least 24 s, then 500 for 43 s, then 504 for 3 s."
    - listitem: "Database in demo-clustera: serving for at least 23 s, then down for 42 s, then silent for 3 s."
  - paragraph: 1 attendee sees 504
  - figure "Open the shop shop.example.com":
    - button "QR code of the shop's address":
      - img "QR code of the shop's address"
    - strong: Open the shop
    - code: shop.example.com
# drawn:
#   A
#   demo-clustera
#   Shop
#   504 Timeout
#   for 3 s
#   Service
#   testdb
#   1 endpoint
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
#   no response
# drawn:
#   demo-clustera
#   Shop
#   200
#   500 · 43 s
#   Database
#   serving
#   down · 42 s
#   −2:00
#   −1:00
#   now
