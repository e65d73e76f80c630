- banner:
  - heading "The shop depends on its database." [level=1]
  - paragraph: Every page view reads and writes the Redis database in the shop's own cluster.
  - paragraph: LAB Healthy
  - img "Act 1 of 6"
  - status
- main:
  - list:
    - listitem: "demo-clustera: the shop returns 200 OK via testdb, served by the database in demo-clustera. The Service has 1 endpoint. Database: serving. 3 of 3 pods ready, quorum. Redis Enterprise cluster (rec): Running."
    - listitem: "demo-clusterb: the shop returns 200 OK via testdb, served by the database in demo-clusterb. The Service has 1 endpoint. Database: serving. 3 of 3 pods ready, quorum. Redis Enterprise cluster (rec): Running."
    - listitem: "Replication between demo-clustera and demo-clusterb: lag 3 ms."
- region "History and attendees":
  - list:
    - listitem: "Shop in demo-clustera: 200 for 32 s."
    - listitem: "Database in demo-clustera: serving for 23 s."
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
#   3 of 3 pods
#   quorum
#   Redis cluster (rec)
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
#   3 of 3 pods
#   quorum
#   Redis cluster (rec)
#   Running
#   Active-
#   Active
#   replication
#   lag 3 ms
# drawn:
#   demo-clustera
#   Shop
#   200
#   Database
#   serving
#   −2:00
#   −1:30
#   −1:00
#   −0:30
#   now
