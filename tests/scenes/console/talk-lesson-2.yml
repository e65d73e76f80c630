# header: as in console/start
- main:
  - region "Guide":
    - group "The guide's text":
      - heading "Break it again, prepared" [level=2]
      - paragraph:
        - timer "Length of the talk": 2:38
        - text: skip this
      - paragraph:
        - text: Now I set up the failover first, and then I delete all pods again.
        - strong: Keep refreshing.
      - heading "The same break, with the failover in place." [level=2]
      - paragraph: All database pods are deleted again. Refresh the shop.
      - group:
        - button "Break it again, prepared …" [disabled]
      - paragraph: Press nothing. The lesson ends by itself.
      - list:
        - listitem: "demo-clustera: rec RecoveryReset · the operator is at work"
      - group:
        - button "Cancel"
      - group: Connect kubectl
      - group: Questions that audiences ask
      - group: Lessons, replay and report
    - button "Other failures…"
    - group:
      - button "Start over"
    - paragraph: Break it again, prepared. The same break, with the failover in place.
  - region "Live state":
    - tabpanel "Overview":
      - list:
        - listitem: "demo-clustera: the shop returns 200 OK via testdb-federated, served by the database in demo-clusterb. The Service has 1 endpoint. Database: down for 2 s. 0 of 3 pods ready, no quorum. Redis Enterprise cluster (rec): RecoveryReset."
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
            - row "demo-clustera 3 7.22.0-28 RecoveryReset Valid 7m54s":
      - paragraph: "$ kubectl get pods # only the database's pods"
      - region "The pods of the outage's cluster":
        - table:
          - rowgroup:
            - row "NAME READY STATUS RESTARTS AGE":
          - rowgroup:
            - row "demo-clustera-1 2/2 Terminating 0 116s":
            - row "demo-clustera-2 0/2 Terminating 0 115s":
      - list:
        - listitem: "Shop in demo-clustera: 500 for 19 s, then 504 for 47 s, then 200 for 49 s, then 500 for 1 s, then 200 for 12 s."
        - listitem: "Database in demo-clustera: down for 19 s, then silent for 1 min 15 s, then down for 0.3 s, then serving for 20 s, then down for 0.3 s, then serving for 12 s, then down for 2 s."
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
#   1 endpoint
#   Database
#   down for 2 s
#   0 of 3 pods
#   no quorum
#   rec deletes its pods
#   RecoveryReset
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
#   Redis cluster (rec)
#   Running
#   Active-
#   Active
#   replication
#   paused
#   failover
# drawn:
#   demo-clustera
#   Shop
#   500
#   504 · 47 s
#   200
#   200
#   Database
#   down
#   silent · 1 min 15 s
#   serving
#   serving
#   −2:00
#   −1:30
#   −1:00
#   −0:30
#   now
#   Fail over
#   Break
