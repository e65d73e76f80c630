- link "Skip to the recording":
  - /url: "#record"
- banner:
  - heading "The shop depends on its database." [level=1]
  - paragraph: Every page view reads and writes the Redis database in the shop's own cluster.
  - paragraph: SAMPLE REPLAY Healthy
  - img "Act 1 of 6"
  - status: −0:15 of 1:10
- main:
  - list:
    - listitem: "demo-clustera: the shop returns 200 OK via testdb, served by the database in demo-clustera. The Service has 1 endpoint. Database: serving. 3 of 3 pods ready, quorum. Redis Enterprise cluster (rec): Running."
    - listitem: "demo-clusterb: the shop returns 200 OK via testdb, served by the database in demo-clusterb. The Service has 1 endpoint. Database: serving. 3 of 3 pods ready, quorum. Redis Enterprise cluster (rec): Running."
    - listitem: "Replication between demo-clustera and demo-clusterb: lag 1 ms."
- region "History and requests":
  - list:
    - listitem: "Shop in demo-clustera: not observed yet."
    - listitem: "Database in demo-clustera: not observed yet."
  - paragraph: No requests in the last 5 s
- region "Playback":
  - button "Play"
  - text: Seconds from the break
  - slider "Seconds from the break": "-15.182"
  - text: Speed
  - combobox "Speed":
    - option "1×"
    - option "4×" [selected]
    - option "16×"
  - link "Console":
    - /url: /admin
- region "A recording that comes with DemoApp":
  - heading "A recording that comes with DemoApp" [level=2]
  - paragraph: You have had no outage yet, so this one was recorded in the lab. Your first outage replaces it.
  - navigation "Pages":
    - link "Report":
      - /url: /report
  - region "Charts for demo-clustera":
    - heading "demo-clustera" [level=3]:
      - code: demo-clustera
  - region "Charts for demo-clusterb":
    - heading "demo-clusterb" [level=3]:
      - code: demo-clusterb
  - group: ▸ The whole run as a table
  - heading "What has happened so far" [level=3]
  - list "What has happened so far"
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
#   lag 1 ms
# drawn:
#   demo-clustera
#   Shop
#   Database
#   −1:00
#   −0:45
#   −0:30
#   −0:15
#   now
