# header: as in console/start
#   with - tab "Shop"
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
          - paragraph: "The shop timed out: the readiness probe and a TCP connect passed, but a PING got no reply."
          - paragraph: How long does a plain Redis client wait?
          - group:
            - button "Try a plain client"
          - group:
            - button "Fail over to the other clusters"
          - group: The same with kubectl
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
        - listitem: "demo-clustera: the shop returns 504 Timeout via testdb. The Service has 1 endpoint. Database: silent, needs repair. 3 of 3 pods ready, quorum. Redis Enterprise cluster (rec): Running. Replication: paused."
        - listitem: "demo-clusterb: the shop returns 200 OK via testdb, served by the database in demo-clusterb. The Service has 1 endpoint. Database: serving. 3 of 3 pods ready, quorum. Redis Enterprise cluster (rec): Running. Replication: active."
        - listitem: "demo-clusterc: the shop returns 200 OK via testdb, served by the database in demo-clusterc. The Service has 1 endpoint. Database: serving. 3 of 3 pods ready, quorum. Redis Enterprise cluster (rec): Running. Replication: active."
        - listitem: "demo-clusterd: the shop returns 200 OK via testdb, served by the database in demo-clusterd. The Service has 1 endpoint. Database: serving. 3 of 3 pods ready, quorum. Redis Enterprise cluster (rec): Running. Replication: active."
      - group "demo-clustera":
        - link "Open shop":
          - /url: /sites/demo-clustera
          - text: Shop
        - group:
          - button "Fail over"
          - button "Repair"
          - button "Break" [disabled]
      - group "demo-clusterb":
        - link "Open shop":
          - /url: /sites/demo-clusterb
          - text: Shop
        - group:
          - button "Fail over" [disabled]
          - button "Repair" [disabled]
          - button "Break"
      - group "demo-clusterc":
        - link "Open shop":
          - /url: /sites/demo-clusterc
          - text: Shop
        - group:
          - button "Fail over" [disabled]
          - button "Repair" [disabled]
          - button "Break"
      - group "demo-clusterd":
        - link "Open shop":
          - /url: /sites/demo-clusterd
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
            - row "demo-clustera 3 7.22.0-28 Running Valid 100s":
      - paragraph: "$ kubectl get pods # only the database's pods"
      - region "The pods of the outage's cluster":
        - table:
          - rowgroup:
            - row "NAME READY STATUS RESTARTS AGE":
          - rowgroup:
            - row "demo-clustera-0 2/2 Running 0 32s":
            - row "demo-clustera-1 2/2 Running 0 27s":
            - row "demo-clustera-2 2/2 Running 0 22s":
      - list:
        - listitem: "Shop in demo-clustera: 200 for at least 1 min 2 s, then 500 for 20 s, then 504 for 14 s."
        - listitem: "Database in demo-clustera: serving for at least 1 min 2 s, then down for 21 s, then silent for 13 s."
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
#   Cluster
#   Shop
#   Service (endpoints)
#   Database
#   Redis pods
#   Replication
#   demo-clustera
#   504
#   testdb (1)
#   needs repair
#   quorum
#   demo-clusterb
#   200 OK
#   testdb (1)
#   serving
#   quorum
#   demo-clusterc
#   200 OK
#   testdb (1)
#   serving
#   quorum
#   demo-clusterd
#   200 OK
#   testdb (1)
#   serving
#   quorum
#   paused
#   active
#   active
#   active
#   no reply
# drawn:
#   demo-clustera
#   Shop
#   200
#   500 · 20 s
#   504 · 14 s
#   Database
#   serving
#   down · 21 s
#   silent · 13 s
#   −2:00
#   −1:45
#   −1:30
#   −1:15
#   −1:00
#   −0:45
#   −0:30
#   −0:15
#   now
#   Break
