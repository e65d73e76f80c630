# header: as in console/start
- main:
  - region "Guide":
    - group "The guide's text":
      - paragraph: The outage
      - list "Outline":
        - listitem:
          - button "✓ Break"
        - listitem:
          - button "✓ Watch" [expanded]
          - paragraph: Kubernetes recreates the pods, and soon every check is green. But the operator recovers only the cluster. The database stays down until it is repaired, which only auto_recovery does without a person. You predicted “works”. The shop timed out, although all 3 pods were ready. A TCP connect worked, but a PING got no reply, which the readiness probe misses. With the defaults, your request waits 5.8 s for an error. With a short timeout, your request waits 424 ms for an error.
        - listitem:
          - paragraph: Fail over
          - heading "The shop is back. Is every client?" [level=2]
          - paragraph: The shop now uses testdb-federated, which leads to both databases. One is still silent.
          - paragraph: Does every connection to it get a reply?
          - group:
            - button "Open ten connections"
          - group:
            - button "Repair demo-clustera"
          - group: The same with kubectl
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
    - paragraph: The shop is back. Is every client?
  - region "Live state":
    - tabpanel "Overview":
      - list:
        - listitem: "demo-clustera: the shop returns 200 OK via testdb-federated, served by the database in demo-clusterb. The Service has 2 endpoints. It still leads to the silent database. Database: silent, needs repair. 3 of 3 pods ready, quorum. Redis Enterprise cluster (rec): Running."
        - listitem: "demo-clusterb: the shop returns 200 OK via testdb, served by the database in demo-clusterb. The Service has 1 endpoint. Database: serving. 3 of 3 pods ready, quorum. Redis Enterprise cluster (rec): Running."
        - listitem: "Replication between demo-clustera and demo-clusterb: paused."
      - group "demo-clustera":
        - link "Open shop":
          - /url: /sites/demo-clustera
          - text: Shop
        - group:
          - button "Fail over" [disabled]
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
      - paragraph: "$ kubectl get rec # the Redis Enterprise cluster in demo-clustera"
      - region "The rec of the outage's cluster":
        - table:
          - rowgroup:
            - row "NAME NODES VERSION STATE SPEC STATUS AGE":
          - rowgroup:
            - row "demo-clustera 3 7.22.0-28 Running Valid 108s":
      - paragraph: "$ kubectl get pods # only the database's pods"
      - region "The pods of the outage's cluster":
        - table:
          - rowgroup:
            - row "NAME READY STATUS RESTARTS AGE":
          - rowgroup:
            - row "demo-clustera-0 2/2 Running 0 91s":
            - row "demo-clustera-1 2/2 Running 0 76s":
            - row "demo-clustera-2 2/2 Running 0 75s":
      - heading "testdb-federated endpoints" [level=3]
      - list:
        - listitem:
          - text: local
          - code: 10.244.0.8
          - text: Silent
        - listitem:
          - text: remote
          - code: 10.244.1.2
          - text: Serving
      - list:
        - listitem: "Shop in demo-clustera: 200 for at least 15 s, then 500 for 21 s, then 504 for 1 min 8 s, then 200 for 3 s."
        - listitem: "Database in demo-clustera: serving for at least 15 s, then down for 21 s, then silent for 1 min 11 s."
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
#   via demo-clusterb
#   Service
#   testdb-federated
#   2 endpoints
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
#   failover
#   still an endpoint
# drawn:
#   demo-clustera
#   Shop
#   200
#   500 · 21 s
#   504 · 1 min 8 s
#   Database
#   serving
#   down · 21 s
#   silent · 1 min 11 s
#   −2:00
#   −1:30
#   −1:00
#   −0:30
#   now
#   Break
#   Fail over
