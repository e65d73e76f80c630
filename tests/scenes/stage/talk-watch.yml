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
- region "History and attendees":
  - list:
    - listitem: "Shop in demo-clustera: 200 for 1 min 17 s, then 500 for 19 s, then 504 for 2 s."
    - listitem: "Database in demo-clustera: serving for 1 min 8 s, then down for 19 s, then silent for 2 s."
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
#   for 2 s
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
#   500
#   Database
#   serving
#   down
#   −2:00
#   −1:00
#   now
