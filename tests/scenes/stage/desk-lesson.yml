- banner:
  - heading "One pod is lost. The others are a quorum." [level=1]
  - paragraph: They take over, and the pod returns without a person.
  - paragraph: LAB Lesson
  - status
- main:
  - list:
    - listitem: "demo-clustera: the shop returns 500 Error via testdb. The Service has no endpoint. Database: down for 3 s. 2 of 3 pods ready, quorum. Redis Enterprise cluster (rec): Running."
    - listitem: "demo-clusterb: the shop returns 200 OK via testdb, served by the database in demo-clusterb. The Service has 1 endpoint. Database: serving. 3 of 3 pods ready, quorum. Redis Enterprise cluster (rec): Running."
    - listitem: "Replication between demo-clustera and demo-clusterb: paused."
- region "Apps connected to the database":
  - paragraph: Applications demo-clustera
  - list:
    - listitem: orders-service recovered in 2.3 s
    - listitem: this shop recovered in 0.1 s
- region "History and attendees":
  - list:
    - listitem: "Shop in demo-clustera: 200 for 1 min 59 s, then 500 for 1 s, then 200 for 1 s."
    - listitem: "Database in demo-clustera: silent for 2 min 14 s, then down for 0.7 s, then serving for 52 s, then down for 2 s, then serving for 1 s."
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
#   500 Error
#   for 3 s
#   Service
#   testdb
#   no endpoint
#   Database
#   down for 3 s
#   2 of 3 Redis pods ready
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
#   refused
# drawn:
#   demo-clustera
#   Shop
#   200
#   Database
#   silent · 2 min 14 s
#   serving
#   −2:00
#   −1:00
#   now
