- banner:
  - heading "The pods are back. The database is not." [level=1]
  - paragraph: "The database in demo-clustera waits for a repair. The Service has an endpoint, but nothing replies: 504."
  - paragraph: LAB Watch
  - img "Act 3 of 6"
  - status
- main:
  - list:
    - listitem: "demo-clustera: the shop returns 504 Timeout via testdb. The Service has 1 endpoint. Database: silent, needs repair. 3 of 3 pods ready, quorum. Redis Enterprise cluster (rec): Running. Replication: paused."
    - listitem: "demo-clusterb: the shop returns 200 OK via testdb, served by the database in demo-clusterb. The Service has 1 endpoint. Database: serving. 3 of 3 pods ready, quorum. Redis Enterprise cluster (rec): Running. Replication: active."
    - listitem: "demo-clusterc: the shop returns 200 OK via testdb, served by the database in demo-clusterc. The Service has 1 endpoint. Database: serving. 3 of 3 pods ready, quorum. Redis Enterprise cluster (rec): Running. Replication: active."
    - listitem: "demo-clusterd: the shop returns 200 OK via testdb, served by the database in demo-clusterd. The Service has 1 endpoint. Database: serving. 3 of 3 pods ready, quorum. Redis Enterprise cluster (rec): Running. Replication: active."
- region "History and attendees":
  - list:
    - listitem: "Shop in demo-clustera: 200 for at least 1 min 2 s, then 500 for 20 s, then 504 for 14 s."
    - listitem: "Database in demo-clustera: serving for at least 1 min 2 s, then down for 21 s, then silent for 13 s."
  - paragraph: No attendees yet
  - 'figure "Phones cannot reach this address: 127.0.0.1 :34301 Restart with --room"':
    - strong:
      - text: "Phones cannot reach this address:"
      - code: 127.0.0.1 :34301
    - paragraph: Restart with
    - list:
      - listitem:
        - code: "--room"
# drawn:
#   Cluster
#   Shop
#   Service (endpoints)
#   Database
#   Redis pods
#   Replication
#   demo-clustera
#   504
#   testdb (1)
#   needs repair
#   quorum
#   demo-clusterb
#   200 OK
#   testdb (1)
#   serving
#   quorum
#   demo-clusterc
#   200 OK
#   testdb (1)
#   serving
#   quorum
#   demo-clusterd
#   200 OK
#   testdb (1)
#   serving
#   quorum
#   paused
#   active
#   active
#   active
#   no reply
# drawn:
#   demo-clustera
#   Shop
#   200
#   500
#   504
#   Database
#   serving
#   down
#   −2:00
#   −1:00
#   now
