# header: as in console/start
- main:
  - region "Guide":
    - group "The guide's text":
      - paragraph: Lessons
      - list "Lessons":
        - listitem:
          - button "Lose one pod" [expanded]
          - heading "One pod is lost. The others are a quorum." [level=2]
          - paragraph: They take over, and the pod returns without a person.
          - group:
            - button "Lose one pod …" [disabled]
          - list:
            - listitem: "demo-clustera: wait for the new pod · 0 of 1 ready"
          - group:
            - button "Cancel"
          - group: Connect kubectl
        - listitem:
          - button "Break it again, prepared"
        - listitem:
          - button "Cut the link"
    - button "Other failures…"
    - group:
      - button "Start over"
    - paragraph: One pod is lost. The others are a quorum.
  - region "Live state":
    - tabpanel "Overview":
      - list:
        - listitem: "demo-clustera: the shop returns 500 Error via testdb. The Service has no endpoint. Database: down for 3 s. 2 of 3 pods ready, quorum. Redis Enterprise cluster (rec): Running."
        - listitem: "demo-clusterb: the shop returns 200 OK via testdb, served by the database in demo-clusterb. The Service has 1 endpoint. Database: serving. 3 of 3 pods ready, quorum. Redis Enterprise cluster (rec): Running."
        - listitem: "Replication between demo-clustera and demo-clusterb: paused."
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
          - button "Repair" [disabled]
          - button "Break" [disabled]
      - paragraph: "$ kubectl get rec # the Redis Enterprise cluster in demo-clustera"
      - region "The rec of the outage's cluster":
        - table:
          - rowgroup:
            - row "NAME NODES VERSION STATE SPEC STATUS AGE":
          - rowgroup:
            - row "demo-clustera 3 7.22.0-28 Running Valid 3m47s":
      - paragraph: "$ kubectl get pods # only the database's pods"
      - region "The pods of the outage's cluster":
        - table:
          - rowgroup:
            - row "NAME READY STATUS RESTARTS AGE":
          - rowgroup:
            - row "demo-clustera-0 0/2 Terminating 0 3m30s":
            - row "demo-clustera-1 2/2 Running 0 3m15s":
            - row "demo-clustera-2 2/2 Running 0 3m14s":
      - list:
        - listitem: "Shop in demo-clustera: 200 for 1 min 59 s, then 500 for 1 s, then 200 for 1 s."
        - listitem: "Database in demo-clustera: silent for 2 min 14 s, then down for 0.7 s, then serving for 52 s, then down for 2 s, then serving for 0.8 s."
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
#   500 Error
#   for 3 s
#   Service
#   testdb
#   no endpoint
#   Database
#   down for 3 s
#   2 of 3 pods ready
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
#   paused
#   refused
# drawn:
#   demo-clustera
#   Shop
#   200
#   Database
#   silent · 2 min 14 s
#   serving
#   −2:00
#   −1:30
#   −1:00
#   −0:30
#   now
#   Reset
#   Pod kill
