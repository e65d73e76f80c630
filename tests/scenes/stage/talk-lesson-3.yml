- banner:
  - heading "Now each database counts alone." [level=1]
  - paragraph: The link is cut, and Active-Active takes writes on both sides.
  - paragraph: LAB Lesson
  - status
- main:
  - list:
    - listitem: "demo-clustera: the shop returns 200 OK via testdb, served by the database in demo-clustera. The Service has 1 endpoint. Database: 136 visits. 3 of 3 pods ready, quorum. Redis Enterprise cluster (rec): Running."
    - listitem: "demo-clusterb: the shop returns 200 OK via testdb, served by the database in demo-clusterb. The Service has 1 endpoint. Database: 135 visits. 3 of 3 pods ready, quorum. Redis Enterprise cluster (rec): Running."
    - listitem: "Replication between demo-clustera and demo-clusterb: link cut."
- region "History and attendees":
  - list:
    - listitem: "Shop in demo-clustera: 504 for 47 s, then 200 for 49 s, then 500 for 1 s, then 200 for 34 s."
    - listitem: "Database in demo-clustera: silent for 1 min 15 s, then down for 0.3 s, then serving for 20 s, then down for 0.3 s, then serving for 12 s, then down for 10 s, then serving for 13 s."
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
#   Service
#   testdb
#   1 endpoint
#   Database
#   136 visits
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
#   135 visits
#   3 of 3 Redis pods ready
#   quorum
#   Redis Enterprise cluster (rec)
#   Running
#   Active-
#   Active
#   replication
#   link cut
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
