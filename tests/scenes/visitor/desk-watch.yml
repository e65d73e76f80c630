# header: as in console/start
#   without - group:
#   without - button "Emergency stop"
#   with - link "Sign in":
#   with - /url: /admin/sign-in
- main:
  - region "Guide":
    - group "The guide's text":
      - paragraph: The outage
      - list "Outline":
        - listitem:
          - paragraph: ✓ Break
        - listitem:
          - paragraph: Watch
          - heading "The pods are back. The database is not." [level=2]
          - paragraph: "The database in demo-clustera waits for a repair. The Service has an endpoint, but nothing replies: 504."
        - listitem:
          - paragraph: Fail over
        - listitem:
          - paragraph: Repair
      - heading "Sign in as the presenter" [level=2]
      - text: Passcode
      - textbox "Passcode" [required]
      - button "Sign in"
      - paragraph:
        - text: Look for the line
        - code: Passcode
        - text: in the terminal where DemoApp started. If you set
        - code: Presenter:Passcode
        - text: ", use that."
      - region "Operations":
        - heading "Operations" [level=2]
        - list:
          - listitem:
            - group:
              - text: ▸
              - time: 14:26:23
              - text: Break demo-clustera The cluster is back after 41 s. Repair its database if that has not returned with it. by presenter
    - paragraph: The pods are back. The database is not.
  - region "Live state":
    - tabpanel "Overview":
      - list:
        - listitem: "demo-clustera: the shop returns 504 Timeout via testdb. The Service has 1 endpoint. Database: silent, needs repair. 3 of 3 pods ready, quorum. Redis Enterprise cluster (rec): Running."
        - listitem: "demo-clusterb: the shop returns 200 OK via testdb, served by the database in demo-clusterb. The Service has 1 endpoint. Database: serving. 3 of 3 pods ready, quorum. Redis Enterprise cluster (rec): Running."
        - listitem: "Replication between demo-clustera and demo-clusterb: paused."
      - group "demo-clustera":
        - link "Open shop":
          - /url: /sites/demo-clustera
          - text: Shop
        - group
      - group "demo-clusterb":
        - link "Open shop":
          - /url: /sites/demo-clusterb
          - text: Shop
        - group
      - paragraph: "$ kubectl get rec # the Redis Enterprise cluster in demo-clustera"
      - region "The rec of the outage's cluster":
        - table:
          - rowgroup:
            - row "NAME NODES VERSION STATE SPEC STATUS AGE":
          - rowgroup:
            - row "demo-clustera 3 7.22.0-28 Running Valid 72s":
      - paragraph: "$ kubectl get pods # only the database's pods"
      - region "The pods of the outage's cluster":
        - table:
          - rowgroup:
            - row "NAME READY STATUS RESTARTS AGE":
          - rowgroup:
            - row "demo-clustera-0 2/2 Running 0 44s":
            - row "demo-clustera-1 2/2 Running 0 16s":
            - row "demo-clustera-2 2/2 Running 0 11s":
      - list:
        - listitem: "Shop in demo-clustera: 200 for at least 24 s, then 500 for 43 s, then 504 for 3 s."
        - listitem: "Database in demo-clustera: serving for at least 23 s, then down for 42 s, then silent for 3 s."
  - region "The shop's page":
    - combobox "The shop of":
      - option "demo-clustera" [selected]
      - option "demo-clusterb"
    - button "Refresh"
    - iframe
# drawn:
#   A
#   demo-clustera
#   Shop
#   504 Timeout
#   for 3 s
#   Service
#   testdb
#   1 endpoint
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
#   no response
# drawn:
#   demo-clustera
#   Shop
#   200
#   500 · 43 s
#   Database
#   serving
#   down · 42 s
#   −2:00
#   −1:30
#   −1:00
#   −0:30
#   now
#   Break
