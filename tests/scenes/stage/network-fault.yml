- banner:
  - heading "Network fault" [level=1]
  - paragraph: A network partition cuts off the database in demo-clustera. Its pods are fine. The shop times out with 504.
  - paragraph: LAB
  - status
- main:
  - list:
    - listitem: "demo-clustera: the shop returns 504 Timeout via testdb. The Service has 1 endpoint. Database: silent for 4 s. Network fault: partition. 3 of 3 pods ready, quorum. Redis Enterprise cluster (rec): Running."
    - listitem: "demo-clusterb: the shop returns 200 OK via testdb, served by the database in demo-clusterb. The Service has 1 endpoint. Database: serving. 3 of 3 pods ready, quorum. Redis Enterprise cluster (rec): Running."
    - listitem: "Replication between demo-clustera and demo-clusterb: active."
- region "Apps connected to the database":
  - paragraph: Applications demo-clustera
  - list:
    - listitem: orders-service not connected
    - listitem: this shop recovered in 0.1 s
- region "History and attendees":
  - list:
    - listitem: "Shop in demo-clustera: 200 for 1 min 59 s, then 500 for 2 s, then 200 for 41 s, then 504 for 4 s."
    - listitem: "Database in demo-clustera: silent for 2 min 14 s, then down for 0.7 s, then serving for 52 s, then down for 2 s, then serving for 40 s, then silent for 4 s."
  - paragraph: 1 attendee sees 504
  - figure "Open the shop shop.example.com":
    - button "QR code of the shop's address":
      - img "QR code of the shop's address"
    - strong: Open the shop
    - code: shop.example.com
# drawn:
#   A
#   demo-clustera
#   Shop
#   504 Timeout
#   for 4 s
#   Service
#   testdb
#   1 endpoint
#   Database
#   silent for 4 s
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
#   active
#   network partition
# drawn:
#   demo-clustera
#   Shop
#   200
#   200
#   Database
#   silent
#   serving
#   serving
#   −2:00
#   −1:00
#   now
