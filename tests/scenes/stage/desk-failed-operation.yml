- banner:
  - heading "No pod, no quorum, no database." [level=1]
  - paragraph: demo-clustera lost all 3 Redis pods. The Service has no endpoint, so the shop fails with 500.
  - paragraph: LAB Break
  - img "Act 2 of 6"
  - status
- main:
  - list:
    - listitem: "demo-clustera: the shop returns 500 Error via testdb. The Service has no endpoint. Database: down for 10 s. 0 of 3 pods ready, no quorum. Redis Enterprise cluster (rec): RecoveringFirstPod."
    - listitem: "demo-clusterb: the shop returns 200 OK via testdb, served by the database in demo-clusterb. The Service has 1 endpoint. Database: serving. 3 of 3 pods ready, quorum. Redis Enterprise cluster (rec): Running."
    - listitem: "Replication between demo-clustera and demo-clusterb: paused."
- region "History and attendees":
  - list:
    - listitem: "Shop in demo-clustera: 200 for at least 4 s, then 500 for 9 s."
    - listitem: "Database in demo-clustera: serving for at least 3 s, then down for 10 s."
  - paragraph: No attendees yet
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
#   for 10 s
#   Service
#   testdb
#   no endpoint
#   Database
#   down for 10 s
#   0 of 3 Redis pods ready
#   no quorum (needs 2)
#   Cluster starts one pod
#   RecoveringFirstPod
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
#   refused
# drawn:
#   demo-clustera
#   Shop
#   500
#   Database
#   down
#   −1:00
#   −0:30
#   now
