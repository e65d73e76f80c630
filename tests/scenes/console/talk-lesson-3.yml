# header: as in console/start
- main:
  - region "Guide":
    - group "The guide's text":
      - heading "Cut the link" [level=2]
      - paragraph:
        - timer "Length of the talk": 3:00
        - text: skip this
      - paragraph:
        - text: Now the databases cannot reach each other.
        - strong: Each keeps taking writes
        - text: ", so their counts drift apart."
      - heading "Now each database counts alone." [level=2]
      - paragraph: The link is cut, and Active-Active takes writes on both sides.
      - group:
        - button "Cut the link …" [disabled]
      - paragraph: Press nothing. The lesson ends by itself.
      - group:
        - button "Cancel"
      - group: Connect kubectl
      - group: Questions that audiences ask
      - group: Lessons, replay and report
    - button "Other failures…"
    - group:
      - button "Start over"
    - paragraph: Cut the link. Now each database counts alone.
  - region "Live state":
    - tabpanel "Overview":
      - list:
        - listitem: "demo-clustera: the shop returns 200 OK via testdb, served by the database in demo-clustera. The Service has 1 endpoint. Database: 136 visits. 3 of 3 pods ready, quorum. Redis Enterprise cluster (rec): Running."
        - listitem: "demo-clusterb: the shop returns 200 OK via testdb, served by the database in demo-clusterb. The Service has 1 endpoint. Database: 135 visits. 3 of 3 pods ready, quorum. Redis Enterprise cluster (rec): Running."
        - listitem: "Replication between demo-clustera and demo-clusterb: link cut."
      - group "demo-clustera":
        - link "Open shop":
          - /url: /sites/demo-clustera
          - text: Shop
        - group:
          - button "Fail over" [disabled]
          - button "Repair" [disabled]
          - button "Break" [disabled]
      - group "demo-clusterb":
        - link "Open shop":
          - /url: /sites/demo-clusterb
          - text: Shop
        - group:
          - button "Fail over" [disabled]
          - button "End fault"
          - button "Break" [disabled]
      - paragraph: "$ kubectl get rec # the Redis Enterprise cluster in demo-clustera"
      - region "The rec of the outage's cluster":
        - table:
          - rowgroup:
            - row "NAME NODES VERSION STATE SPEC STATUS AGE":
          - rowgroup:
            - row "demo-clustera 3 7.22.0-28 Running Valid 8m16s":
      - paragraph: "$ kubectl get pods # only the database's pods"
      - region "The pods of the outage's cluster":
        - table:
          - rowgroup:
            - row "NAME READY STATUS RESTARTS AGE":
          - rowgroup:
            - row "demo-clustera-0 2/2 Running 0 23s":
            - row "demo-clustera-1 2/2 Running 0 17s":
            - row "demo-clustera-2 2/2 Running 0 16s":
      - list:
        - listitem: "Shop in demo-clustera: 504 for 47 s, then 200 for 49 s, then 500 for 1 s, then 200 for 34 s."
        - listitem: "Database in demo-clustera: silent for 1 min 15 s, then down for 0.3 s, then serving for 20 s, then down for 0.3 s, then serving for 12 s, then down for 10 s, then serving for 13 s."
  - region "The shop's page":
    - combobox "The shop of":
      - option "demo-clustera" [selected]
      - option "demo-clusterb"
    - button "Refresh"
    - iframe
  - paragraph: 1 attendee sees the shop
  - group:
    - text: Auto-refresh phones
    - combobox "Auto-refresh phones":
      - option "off"
      - option "every second"
      - option "every 2 s" [selected]
      - option "every 5 s"
      - option "every 10 s"
      - option "every 30 s"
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
#   3 of 3 pods ready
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
#   3 of 3 pods ready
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
#   serving
#   serving
#   down
#   serving
#   −2:00
#   −1:30
#   −1:00
#   −0:30
#   now
#   Start fault
