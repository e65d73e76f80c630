- banner:
  - heading "It takes a person to repair the database." [level=1]
  - paragraph: The database in demo-clustera is serving again. Its data was resynced from demo-clusterb.
  - paragraph: LAB Repair
  - img "Act 5 of 6"
  - status
- main:
  - list:
    - listitem: "demo-clustera: the shop returns 200 OK via testdb-federated, served by the database in demo-clustera and demo-clusterb. The Service has 2 endpoints. Database: repaired, serving. 3 of 3 pods ready, quorum. Redis Enterprise cluster (rec): Running."
    - listitem: "demo-clusterb: the shop returns 200 OK via testdb, served by the database in demo-clusterb. The Service has 1 endpoint. Database: serving. 3 of 3 pods ready, quorum. Redis Enterprise cluster (rec): Running."
    - listitem: "Replication between demo-clustera and demo-clusterb: resynced."
- region "Apps connected to the database":
  - paragraph: Applications demo-clustera
  - list:
    - listitem: orders-service hung 5.3 s
    - listitem: this shop via testdb-federated
- region "History and attendees":
  - figure "The act's command":
    - text: $ kubectl exec demo-clustera-0 -- \
    - mark: rladmin recover db testdb only_configuration
    - text: "# The data comes from demo-clusterb."
  - paragraph: 1 attendee sees the shop
  - figure "Open the shop shop.example.com":
    - button "QR code of the shop's address":
      - img "QR code of the shop's address"
# drawn:
#   A
#   demo-clustera
#   Shop
#   200 OK
#   Service
#   testdb-federated
#   2 endpoints
#   Database
#   repaired, serving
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
#   resynced
