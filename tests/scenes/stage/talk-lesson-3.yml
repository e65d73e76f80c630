- banner:
  - heading "Every database has the same count." [level=1]
  - paragraph: Each visit is a write, and replication carries it to the others.
  - paragraph: LAB Lesson
  - status
- main:
  - list:
    - listitem: "demo-clustera: the shop returns 200 OK via testdb, served by the database in demo-clustera. The Service has 1 endpoint. Database: 107 visits. 3 of 3 pods ready, quorum. Redis Enterprise cluster (rec): Running."
    - listitem: "demo-clusterb: the shop returns 200 OK via testdb, served by the database in demo-clusterb. The Service has 1 endpoint. Database: 107 visits. 3 of 3 pods ready, quorum. Redis Enterprise cluster (rec): Running."
    - listitem: "Replication between demo-clustera and demo-clusterb: link cut."
- region "History and attendees":
  - list:
    - listitem: "Shop in demo-clustera: 504 for 53 s, then 200 for 1 min 1 s, then 500 for 0.4 s, then 200 for 50 s."
    - listitem: "Database in demo-clustera: silent for 1 min 25 s, then down for 0.1 s, then serving for 28 s, then down for 0.4 s, then serving for 21 s, then down for 13 s, then serving for 16 s."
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
#   107 visits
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
#   107 visits
#   3 of 3 Redis pods ready
#   quorum
#   Redis Enterprise cluster (rec)
#   Running
#   Active-
#   Active
#   replication
#   link cut
# drawn:
#   demo-clustera
#   Shop
#   200
#   200
#   Database
#   silent
#   serving
#   −2:00
#   −1:00
#   now
