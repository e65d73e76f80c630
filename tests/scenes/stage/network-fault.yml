- banner:
  - heading "Network fault" [level=1]
  - paragraph: A network partition cuts off the database in demo-clustera. Its pods are fine. The shop times out with 504.
  - paragraph: LAB
  - status
- main:
  - list:
    - listitem: "demo-clustera: the shop returns 504 Timeout via testdb. The Service has 1 endpoint. Database: silent for 2 s. Network fault: partition. 3 of 3 pods ready, quorum. Redis Enterprise cluster (rec): Running."
    - listitem: "demo-clusterb: the shop returns 200 OK via testdb, served by the database in demo-clusterb. The Service has 1 endpoint. Database: serving. 3 of 3 pods ready, quorum. Redis Enterprise cluster (rec): Running."
    - listitem: "Replication between demo-clustera and demo-clusterb: active."
- region "Apps connected to the database":
  - paragraph: Applications demo-clustera
  - list:
    - listitem: orders-service not connected
    - listitem: this shop recovered in 0.2 s
- region "History and attendees":
  - list:
    - listitem: "Shop in demo-clustera: 500 for 16 s, then 504 for 36 s, then 200 for 51 s, then 500 for 0.7 s, then 200 for 18 s, then 504 for 3 s."
    - listitem: "Database in demo-clustera: down for 16 s, then silent for 1 min 3 s, then down for 0.1 s, then serving for 24 s, then down for 0.8 s, then serving for 19 s, then silent for 2 s."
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
#   for 2 s
#   Service
#   testdb
#   1 endpoint
#   Database
#   silent for 2 s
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
#   504 · 36 s
#   200
#   200
#   Database
#   silent · 1 min 3 s
#   serving
#   −2:00
#   −1:00
#   now
