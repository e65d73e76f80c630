# header: as in console/start
- main:
  - region "Guide":
    - group "The guide's text":
      - paragraph: The outage
      - list "Outline":
        - listitem:
          - button "✓ Break"
        - listitem:
          - paragraph: Watch
          - heading "The pods are back. The database is not." [level=2]
          - paragraph: The database in demo-clustera waits for a repair. The shop times out with 504.
          - group:
            - button "Running a drill …" [disabled]
          - list:
            - listitem: wait until the shops serve and replicate
          - group:
            - button "Cancel"
          - group: Connect kubectl
        - listitem:
          - paragraph: Fail over
        - listitem:
          - paragraph: Repair
      - paragraph: Lessons
      - list "Lessons":
        - listitem:
          - button "Lose one pod"
        - listitem:
          - button "Break it again, prepared"
        - listitem:
          - button "Cut the link"
    - button "Other failures…"
    - group:
      - button "Start over"
    - paragraph: The pods are back. The database is not.
  - region "Live state":
    - tabpanel "Overview":
      - list:
        - listitem: "demo-clustera: the shop returns 504 Timeout via testdb. Database: silent, needs repair. 3 of 3 pods ready, quorum. Redis Enterprise cluster (rec): Running."
        - listitem: "demo-clusterb: the shop returns 200 OK via testdb, served by the database in demo-clusterb. Database: serving. 3 of 3 pods ready, quorum. Redis Enterprise cluster (rec): Running."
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
            - row "demo-clustera 3 7.22.0-28 Running Valid 6m15s":
      - paragraph: "$ kubectl get pods # only the database's pods"
      - region "The pods of the outage's cluster":
        - table:
          - rowgroup:
            - row "NAME READY STATUS RESTARTS AGE":
          - rowgroup:
            - row "demo-clustera-0 2/2 Running 0 25s":
            - row "demo-clustera-1 2/2 Running 0 18s":
            - row "demo-clustera-2 2/2 Running 0 13s":
      - list:
        - listitem: "Shop in demo-clustera: 200 for at least 40 s, then 200 for at least 46 s, then 500 for 26 s, then 504 for 5 s."
        - listitem: "Database in demo-clustera: serving for at least 40 s, then serving for at least 44 s, then down for 27 s, then silent for 6 s."
  - region "The shop's page":
    - combobox "The shop of":
      - option "demo-clustera" [selected]
      - option "demo-clusterb"
    - button "Refresh"
    - iframe
  - paragraph: No attendees yet
  - group:
    - text: Auto-refresh phones
    - combobox "Auto-refresh phones":
      - option "off" [selected]
      - option "every second"
      - option "every 2 s"
      - option "every 5 s"
      - option "every 10 s"
      - option "every 30 s"
# drawn:
#   A
#   demo-clustera
#   Shop
#   504 Timeout
#   for 6 s
#   Service
#   testdb
#   Database
#   silent, needs repair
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
#   no response
# drawn:
#   demo-clustera
#   Shop
#   200
#   200
#   500 · 26 s
#   504
#   Database
#   serving
#   serving
#   down · 27 s
#   −2:00
#   −1:30
#   −1:00
#   −0:30
#   now
#   Break
