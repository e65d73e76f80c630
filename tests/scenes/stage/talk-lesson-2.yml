- banner:
  - heading "The same break, with the failover in place." [level=1]
  - paragraph: All database pods are deleted again. Refresh the shop.
  - paragraph: LAB Lesson
  - status
- main:
  - list:
    - listitem: "demo-clustera: the shop returns 200 OK via testdb-federated, served by the database in demo-clusterb. The Service has 1 endpoint. Database: down for 2 s. 0 of 3 pods ready, no quorum. Redis Enterprise cluster (rec): RecoveryReset."
    - listitem: "demo-clusterb: the shop returns 200 OK via testdb, served by the database in demo-clusterb. The Service has 1 endpoint. Database: serving. 3 of 3 pods ready, quorum. Redis Enterprise cluster (rec): Running."
    - listitem: "Replication between demo-clustera and demo-clusterb: paused."
- region "History and attendees":
  - list:
    - listitem: "Shop in demo-clustera: 500 for 19 s, then 504 for 47 s, then 200 for 49 s, then 500 for 1 s, then 200 for 13 s."
    - listitem: "Database in demo-clustera: down for 19 s, then silent for 1 min 15 s, then down for 0.3 s, then serving for 20 s, then down for 0.3 s, then serving for 12 s, then down for 2 s."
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
#   1 endpoint
#   Database
#   down for 2 s
#   0 of 3 Redis pods ready
#   no quorum (needs 2)
#   The cluster deletes its pods
#   RecoveryReset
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
#   Redis cluster (rec)
#   Running
#   Active-
#   Active
#   replication
#   paused
#   failover
# drawn:
#   demo-clustera
#   Shop
#   504 · 47 s
#   200
#   200
#   Database
#   silent · 1 min 15 s
#   −2:00
#   −1:00
#   now
