- banner:
  - heading "No pod, no quorum, no database." [level=1]
  - paragraph: demo-clustera lost all 3 Redis pods. The Service has no endpoint, so the shop fails with 500.
  - paragraph: LAB Break
  - img "Act 2 of 6"
  - status
- main:
  - list:
    - listitem: "demo-clustera: the shop returns 500 Error via testdb. The Service has no endpoint. Database: down for 3 s. 0 of 3 pods ready, no quorum. Redis Enterprise cluster (rec): RecoveryReset."
    - listitem: "demo-clusterb: the shop returns 200 OK via testdb, served by the database in demo-clusterb. The Service has 1 endpoint. Database: serving. 3 of 3 pods ready, quorum. Redis Enterprise cluster (rec): Running."
    - listitem: "Replication between demo-clustera and demo-clusterb: paused."
- region "History and attendees":
  - figure "The act's command":
    - text: "$ kubectl patch rec demo-clustera --type merge \\ --patch '{\"spec\":{"
    - mark: "\"clusterRecovery\":true"
    - text: "}}' $ kubectl get rec NAME STATE demo-clustera"
    - mark: RecoveryReset
  - paragraph: 1 attendee sees 500
  - figure "Open the shop shop.example.com":
    - button "QR code of the shop's address":
      - img "QR code of the shop's address"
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
#   refused
