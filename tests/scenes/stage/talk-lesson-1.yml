- banner:
  - heading "One pod is lost. The others are a quorum." [level=1]
  - paragraph: They take over, and the pod returns without a person.
  - paragraph: LAB Lesson
  - status
- main:
  - list:
    - listitem: "demo-clustera: the shop returns 200 OK via testdb, served by the database in demo-clustera. Database: serving. 2 of 3 pods ready, quorum. Redis Enterprise cluster (rec): Running."
    - listitem: "demo-clusterb: the shop returns 200 OK via testdb, served by the database in demo-clusterb. The Service has 1 endpoint. Database: serving. 3 of 3 pods ready, quorum. Redis Enterprise cluster (rec): Running."
    - listitem: "Replication between demo-clustera and demo-clusterb: active."
- region "History and attendees":
  - list:
    - listitem: "Shop in demo-clustera: 200 for 14 s, then 500 for 8 s, then 504 for 26 s, then 200 for 31 s, then 500 for 0.2 s, then 200 for 2 s."
    - listitem: "Database in demo-clustera: serving for 13 s, then down for 8 s, then silent for 43 s, then serving for 14 s, then down for 0.2 s, then serving for 2 s."
  - paragraph: 1 has not refreshed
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
#   Database
#   serving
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
#   active
# drawn:
#   demo-clustera
#   Shop
#   200
#   504
#   200
#   Database
#   silent · 43 s
#   −2:00
#   −1:00
#   now
