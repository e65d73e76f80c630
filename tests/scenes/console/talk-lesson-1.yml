# header: as in console/start
- main:
  - region "Guide":
    - group "The guide's text":
      - heading "Lose one pod" [level=2]
      - paragraph:
        - timer "Length of the talk": 2:26
        - text: skip this
      - paragraph:
        - text: This time I delete only one pod.
        - strong: The others are still a majority
        - text: ", so they take over."
      - heading "One pod is lost. The others are a quorum." [level=2]
      - paragraph: They take over, and the pod returns without a person.
      - group:
        - button "Lose one pod …" [disabled]
      - paragraph: Press nothing. The lesson ends by itself.
      - list:
        - listitem: "demo-clustera: wait for the new pod · 0 of 1 ready"
      - group:
        - button "Cancel"
      - group: Connect kubectl
      - group: Questions that audiences ask
      - group: Lessons, replay and report
    - button "Other failures…"
    - group:
      - button "Start over"
    - paragraph: Lose one pod. One pod is lost. The others are a quorum.
  - region "Live state":
    - tabpanel "Overview":
      - list:
        - listitem: "demo-clustera: the shop returns 200 OK via testdb, served by the database in demo-clustera. The Service has 1 endpoint. Database: serving. 2 of 3 pods ready, quorum. Redis Enterprise cluster (rec): Running."
        - listitem: "demo-clusterb: the shop returns 200 OK via testdb, served by the database in demo-clusterb. The Service has 1 endpoint. Database: serving. 3 of 3 pods ready, quorum. Redis Enterprise cluster (rec): Running."
        - listitem: "Replication between demo-clustera and demo-clusterb: active."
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
            - row "demo-clustera 3 7.22.0-28 Running Valid 7m42s":
      - paragraph: "$ kubectl get pods # only the database's pods"
      - region "The pods of the outage's cluster":
        - table:
          - rowgroup:
            - row "NAME READY STATUS RESTARTS AGE":
          - rowgroup:
            - row "demo-clustera-1 2/2 Running 0 104s":
            - row "demo-clustera-2 2/2 Running 0 103s":
      - list:
        - listitem: "Shop in demo-clustera: 200 for 1 min 17 s, then 500 for 19 s, then 504 for 47 s, then 200 for 49 s, then 500 for 1 s, then 200 for 0.7 s."
        - listitem: "Database in demo-clustera: serving for 1 min 8 s, then down for 19 s, then silent for 1 min 15 s, then down for 0.3 s, then serving for 20 s, then down for 0.3 s, then serving for 2 s."
  - region "The shop's page":
    - combobox "The shop of":
      - option "demo-clustera" [selected]
      - option "demo-clusterb"
    - button "Refresh"
    - iframe
  - paragraph: 1 has not refreshed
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
#   serving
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
#   active
# drawn:
#   demo-clustera
#   Shop
#   500 · 19 s
#   504 · 47 s
#   200
#   Database
#   down · 19 s
#   silent · 1 min 15 s
#   serving
#   −2:00
#   −1:30
#   −1:00
#   −0:30
#   now
#   Pod kill
