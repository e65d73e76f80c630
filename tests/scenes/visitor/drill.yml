# header: as in console/start
#   without - group:
#   without - button "Emergency stop"
#   with - link "Sign in":
#   with - /url: /admin/sign-in
- main:
  - region "Guide":
    - group "The guide's text":
      - heading "The database is out." [level=2]
      - paragraph: The database in demo-clusterb accepts connections but does not respond. The shop times out with 504.
      - heading "The cause is hidden" [level=2]
      - paragraph: Only the presenter sees what was done. When a shop fails, find the cause and submit it here.
      - form "Your finding":
        - group:
          - text: Team
          - textbox "Team" [required]
          - text: Cluster
          - combobox "Cluster" [required]:
            - option "Choose a cluster" [selected]
            - option "demo-clustera"
            - option "demo-clusterb"
          - text: Kind
          - combobox "Kind":
            - option "Not sure (counts as incomplete)" [selected]
            - option "An unfinished cluster recovery"
            - option "Deleted database pods"
            - option "A network fault between shop and database"
            - option "A cut replication link"
            - option "A missing federation label"
            - option "A database at its memory limit"
            - option "A Kubernetes node out of service"
            - option "A Service that selects no pod"
          - text: Cause
          - textbox "Cause" [required]
          - button "Submit finding"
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
    - paragraph: The database is out.
  - region "Live state":
    - tabpanel "Overview":
      - list:
        - listitem: "demo-clustera: the shop returns 200 OK via testdb, served by the database in demo-clustera. Database: serving. 3 of 3 pods ready, quorum. Redis Enterprise cluster (rec): Running."
        - listitem: "demo-clusterb: the shop returns 504 Timeout via testdb. Database: silent for 3 s. 3 of 3 pods ready, quorum. Redis Enterprise cluster (rec): Running."
        - listitem: "Replication between demo-clustera and demo-clusterb: unknown."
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
      - paragraph: "$ kubectl get rec # the Redis Enterprise cluster in demo-clusterb"
      - region "The rec of the outage's cluster":
        - table:
          - rowgroup:
            - row "NAME NODES VERSION STATE SPEC STATUS AGE":
          - rowgroup:
            - row "demo-clusterb 3 7.22.0-28 Running Valid 22s":
      - paragraph: "$ kubectl get pods # only the database's pods"
      - region "The pods of the outage's cluster":
        - table:
          - rowgroup:
            - row "NAME READY STATUS RESTARTS AGE":
          - rowgroup:
            - row "demo-clusterb-0 2/2 Running 0 8s":
            - row "demo-clusterb-1 2/2 Running 0 7s":
            - row "demo-clusterb-2 2/2 Running 0 6s":
      - list:
        - listitem: "Shop in demo-clusterb: 200 for at least 13 s, then 500 for 5 s, then 504 for 3 s."
        - listitem: "Database in demo-clusterb: serving for at least 13 s, then down for 5 s, then silent for 3 s."
  - region "The shop's page":
    - combobox "The shop of":
      - option "demo-clustera"
      - option "demo-clusterb" [selected]
    - button "Refresh"
    - iframe
# drawn:
#   A
#   demo-clustera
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
#   B
#   demo-clusterb
#   Shop
#   504 Timeout
#   for 3 s
#   Service
#   testdb
#   Database
#   silent for 3 s
#   3 of 3 pods ready
#   quorum
#   Redis Enterprise cluster (rec)
#   Running
#   Active-
#   Active
#   replication
#   unknown
#   no response
# drawn:
#   demo-clusterb
#   Shop
#   200
#   500
#   504
#   Database
#   serving
#   down
#   −1:00
#   −0:45
#   −0:30
#   −0:15
#   now
