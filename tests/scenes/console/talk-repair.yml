# header: as in console/start
- main:
  - region "Guide":
    - group "The guide's text":
      - heading "Repair, act 5 of 6" [level=2]
      - paragraph:
        - timer "Length of the talk": 2:09
        - text: until 10:45
      - paragraph:
        - text: The operator restores the cluster, but
        - strong: the database needs its own recovery
        - text: .
      - paragraph: Its snapshot or log on disk ends at the break.
      - paragraph: It gets the newer writes from the other copies, and serves again.
      - heading "It takes a person to repair the database." [level=2]
      - paragraph: The database in demo-clustera is serving again. Its data was resynced from demo-clusterb.
      - group:
        - button "Back one slide" [disabled]: Back
        - button "Next slide" [disabled]
        - button "Next act"
      - paragraph: Press forward (→) for the takeaways. That also resets everything.
      - group: The same with kubectl
      - group: Pause, stop, clock and notes
      - group: Questions that audiences ask
    - button "Other failures…"
    - group:
      - button "Start over"
    - paragraph: Repair, act 5 of 6. It takes a person to repair the database.
  - region "Live state":
    - tabpanel "Overview":
      - list:
        - listitem: "demo-clustera: the shop returns 200 OK via testdb-federated, served by the database in demo-clustera and demo-clusterb. The Service has 2 endpoints. Database: repaired, serving. 3 of 3 pods ready, quorum. Redis Enterprise cluster (rec): Running."
        - listitem: "demo-clusterb: the shop returns 200 OK via testdb, served by the database in demo-clusterb. The Service has 1 endpoint. Database: serving. 3 of 3 pods ready, quorum. Redis Enterprise cluster (rec): Running."
        - listitem: "Replication between demo-clustera and demo-clusterb: resynced."
      - group "demo-clustera":
        - link "Open shop":
          - /url: /sites/demo-clustera
          - text: Shop
        - group:
          - button "Fail back"
          - button "Repair" [disabled]
          - button "Break" [disabled]
      - group "demo-clusterb":
        - link "Open shop":
          - /url: /sites/demo-clusterb
          - text: Shop
        - group:
          - button "Fail over" [disabled]
          - button "Repair" [disabled]
          - button "Break"
      - paragraph: "$ kubectl get rec # the Redis Enterprise cluster in demo-clustera"
      - region "The rec of the outage's cluster":
        - table:
          - rowgroup:
            - row "NAME NODES VERSION STATE SPEC STATUS AGE":
          - rowgroup:
            - row "demo-clustera 3 7.22.0-28 Running Valid 7m26s":
      - paragraph: "$ kubectl get pods # only the database's pods"
      - region "The pods of the outage's cluster":
        - table:
          - rowgroup:
            - row "NAME READY STATUS RESTARTS AGE":
          - rowgroup:
            - row "demo-clustera-0 2/2 Running 0 100s":
            - row "demo-clustera-1 2/2 Running 0 88s":
            - row "demo-clustera-2 2/2 Running 0 87s":
      - list:
        - listitem: "Shop in demo-clustera: 200 for 1 min 17 s, then 500 for 19 s, then 504 for 47 s, then 200 for 34 s."
        - listitem: "Database in demo-clustera: serving for 1 min 8 s, then down for 19 s, then silent for 1 min 15 s, then down for 0.3 s, then serving for 6 s."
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
#   testdb-federated
#   2 endpoints
#   Database
#   repaired, serving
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
#   serving
#   3 of 3 pods ready
#   quorum
#   Redis Enterprise cluster (rec)
#   Running
#   Active-
#   Active
#   replication
#   resynced
# drawn:
#   demo-clustera
#   Shop
#   200
#   500 · 19 s
#   504 · 47 s
#   200
#   Database
#   serving
#   down · 19 s
#   silent · 1 min 15 s
#   −2:00
#   −1:30
#   −1:00
#   −0:30
#   now
#   Break
#   Fail over
#   Repair
