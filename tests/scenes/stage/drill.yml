- banner:
  - heading "Drill 0:03" [level=1]
  - paragraph: "First alert: The shop in demo-clusterb times out with 504. No team has answered yet. Key A reveals the answer."
  - paragraph: LAB
  - status
- main:
  - list:
    - listitem: "demo-clustera: the shop returns 200 OK via testdb, served by the database in demo-clustera. Database: serving. 3 of 3 pods ready, quorum. Redis Enterprise cluster (rec): Running."
    - listitem: "demo-clusterb: the shop returns 504 Timeout via testdb. Database: silent. 3 of 3 pods ready, quorum. Redis Enterprise cluster (rec): Running."
    - listitem: "Replication between demo-clustera and demo-clusterb: unknown."
- region "History and attendees":
  - list:
    - listitem: "Shop in demo-clusterb: 200 for at least 13 s, then 500 for 5 s, then 504 for 3 s."
    - listitem: "Database in demo-clusterb: serving for at least 13 s, then down for 5 s, then silent for 3 s."
  - paragraph: No attendees yet
  - figure "Your finding shop.example.com /drill":
    - button "QR code of the form's address":
      - img "QR code of the form's address"
    - strong: Your finding
    - code: shop.example.com /drill
# drawn:
#   A
#   demo-clustera
#   Shop
#   200 OK
#   Service
#   testdb
#   Database
#   serving
#   3 of 3 Redis pods ready
#   quorum
#   Redis Enterprise cluster (rec)
#   Running
#   B
#   demo-clusterb
#   Shop
#   504 Timeout
#   for 3 s
#   Service
#   testdb
#   Database
#   silent
#   3 of 3 Redis pods ready
#   quorum
#   Redis Enterprise cluster (rec)
#   Running
#   Active-
#   Active
#   replication
#   unknown
#   no response
# drawn:
#   demo-clusterb
#   Shop
#   200
#   Database
#   serving
#   −1:00
#   −0:30
#   now
