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
    - listitem: "Replication between demo-clustera and demo-clusterb: lag 54 ms."
- region "History and attendees":
  - list:
    - listitem: "Shop in demo-clustera: 200 for at least 1 min 10 s."
    - listitem: "Database in demo-clustera: serving for at least 1 min 10 s."
  - paragraph: No attendees yet
  - 'figure "Phones cannot reach this address: 127.0.0.1 :46791 Restart with --room"':
    - strong:
      - text: "Phones cannot reach this address:"
      - code: 127.0.0.1 :46791
    - paragraph: Restart with
    - list:
      - listitem:
        - code: "--room"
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
#   serving
#   3 of 3 Redis pods ready
#   quorum
#   Redis Enterprise cluster (rec)
#   Running
#   Active-
#   Active
#   replication
#   lag 54 ms
# drawn:
#   demo-clustera
#   Shop
#   200
#   Database
#   serving
#   −2:00
#   −1:00
#   now
