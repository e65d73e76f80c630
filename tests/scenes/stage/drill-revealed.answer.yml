- banner:
  - heading "Drill 0:03" [level=1]
  - paragraph: "First alert: The shop in demo-clustera times out with 504. 2 teams have answered."
  - paragraph: LAB
  - status
- main:
  - list:
    - listitem: "demo-clustera: the shop returns 504 Timeout via testdb. Database: silent. 3 of 3 pods ready, quorum. Redis Enterprise cluster (rec): Running."
    - listitem: "demo-clusterb: the shop returns 200 OK via testdb, served by the database in demo-clusterb. Database: serving. 3 of 3 pods ready, quorum. Redis Enterprise cluster (rec): Running."
    - listitem: "Replication between demo-clustera and demo-clusterb: unknown."
- region "The answer":
  - paragraph: "The answer: Someone ran a cluster recovery in demo-clustera, which rebuilds the nodes but not the databases. testdb accepted connections and waited for rladmin."
  - heading "1 right, 1 wrong" [level=2]
  - list:
    - listitem: right Owls Nobody ran rladmin.
    - listitem: wrong Foxes The link is down.
- region "History and attendees":
  - list:
    - listitem: "Shop in demo-clustera: 200 for at least 5 s, then 500 for 5 s, then 504 for 5 s."
    - listitem: "Database in demo-clustera: serving for at least 5 s, then down for 5 s, then silent for 4 s."
  - paragraph: No attendees yet
  - 'figure "Phones cannot reach this address: 127.0.0.1 :41839 /drill Restart with --room"':
    - strong:
      - text: "Phones cannot reach this address:"
      - code: 127.0.0.1 :41839 /drill
    - paragraph: Restart with
    - list:
      - listitem:
        - code: "--room"
# drawn:
#   A
#   demo-clustera
#   Shop
#   504 Timeout
#   for 4 s
#   Service
#   testdb
#   Database
#   silent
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
#   Database
#   serving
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
#   demo-clustera
#   Shop
#   Database
#   −1:00
#   −0:30
#   now
