- banner:
  - heading "Drill" [level=1]
  - navigation "Pages":
    - link "Shop in demo-clustera":
      - /url: /sites/demo-clustera
    - link "Shop in demo-clusterb":
      - /url: /sites/demo-clusterb
    - link "Console":
      - /url: /admin
  - timer "Time": 0:00
- main:
  - heading "The shop in demo-clustera times out with 504." [level=2]
  - paragraph: Find the fault with kubectl, and fix it.
  - list:
    - listitem: "demo-clustera: the shop returns 504 Timeout via testdb. Database: silent. 3 of 3 pods ready, quorum. Redis Enterprise cluster (rec): Running."
    - listitem: "demo-clusterb: the shop returns 200 OK via testdb, served by the database in demo-clusterb. Database: serving. 3 of 3 pods ready, quorum. Redis Enterprise cluster (rec): Running."
    - listitem: "Replication between demo-clustera and demo-clusterb: paused."
  - heading "Solved once every check passes" [level=3]
  - code: demo-clustera
  - list:
    - listitem:
      - img "Met:": ✓
      - text: the shop has a pod
    - listitem:
      - img "Not met:": ✗
      - text: the shop fails
    - listitem:
      - img "Not checked:": –
      - text: no write to replicate
  - code: demo-clusterb
  - list:
    - listitem:
      - img "Met:": ✓
      - text: the shop has a pod
    - listitem:
      - img "Met:": ✓
      - text: the shop writes
    - listitem:
      - img "Met:": ✓
      - text: no second database to check
  - region "Hints":
    - paragraph: "In your terminal:"
    - code: export KUBECONFIG=…
    - button "Copy the command": Copy
    - status
    - list:
      - listitem:
        - paragraph: The pods are ready. Does that mean that the database is?
      - listitem:
        - paragraph: Compare the state of the cluster with that of its database.
        - code: kubectl --context demo-clustera -n redis get rec,redb
        - button "Copy the command": Copy
        - status
        - code: kubectl --context demo-clustera -n redis exec demo-clustera-0 -- rladmin status
        - button "Copy the command": Copy
        - status
      - listitem:
        - paragraph: The database is waiting to be recovered.
        - code: kubectl --context demo-clustera -n redis exec demo-clustera-0 -- rladmin recover all
        - button "Copy the command": Copy
        - status
    - button "Give up"
  - group: "In a class: submit your team's finding"
# drawn:
#   A
#   demo-clustera
#   Shop
#   504 Timeout
#   for 2 s
#   Service
#   testdb
#   Database
#   silent
#   3 of 3 pods
#   quorum
#   Redis cluster (rec)
#   Running
#   B
#   demo-clusterb
#   Shop
#   200 OK
#   Service
#   testdb
#   Database
#   serving
#   3 of 3 pods
#   quorum
#   Redis cluster (rec)
#   Running
#   Active-
#   Active
#   replication
#   paused
#   no response
