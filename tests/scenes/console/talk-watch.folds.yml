# header: as in console/start
- main:
  - region "Guide":
    - group "The guide's text":
      - heading "Watch, act 3 of 6" [level=2]
      - paragraph:
        - timer "Length of the talk": 0:50
        - text: until 3:15
      - paragraph: Every pod is green. Only one has the database's proxy, so the Service has one endpoint.
      - paragraph:
        - strong: The pods are back, but the database is not.
      - paragraph:
        - text: The shop's probe times out, so its
        - strong: circuit breaker
        - text: is open, and nobody waits.
      - heading "The pods are back. The database is not." [level=2]
      - paragraph: "The database in demo-clustera waits for a repair. The Service has an endpoint, but nothing replies: 504."
      - group:
        - button "Back one slide" [disabled]: Back
        - button "Next slide"
        - button "Next act"
      - paragraph: Press forward (→) to show the first result.
      - group:
        - text: The same with kubectl
        - paragraph: "In your terminal:"
        - code: export KUBECONFIG=…
        - button "Copy the command": Copy
        - status
        - code: kubectl --context demo-clustera -n redis label svc testdb federation=yes
        - button "Copy the command": Copy
        - status
        - code: "echo '{\"apiVersion\":\"v1\",\"kind\":\"Service\",\"metadata\":{\"annotations\":{\"federation.tigera.io/serviceSelector\":\"federation == \\\"yes\\\"\"},\"labels\":{\"app.kubernetes.io/managed-by\":\"demoapp\"},\"name\":\"testdb-federated\",\"namespace\":\"redis\"},\"spec\":{\"ports\":[{\"name\":\"redis\",\"port\":11069,\"protocol\":\"TCP\"}],\"type\":\"ClusterIP\"}}' | kubectl --context demo-clustera -n redis apply -f -"
        - button "Copy the command": Copy
        - status
        - code: "kubectl --context demo-clustera -n redis patch configmap demoapp-route --type merge --patch 'data: {service: testdb-federated}'"
        - button "Copy the command": Copy
        - status
        - code: kubectl --context demo-clusterb -n redis label svc testdb federation=yes
        - button "Copy the command": Copy
        - status
        - code: "echo '{\"apiVersion\":\"v1\",\"kind\":\"Service\",\"metadata\":{\"annotations\":{\"federation.tigera.io/serviceSelector\":\"federation == \\\"yes\\\"\"},\"labels\":{\"app.kubernetes.io/managed-by\":\"demoapp\"},\"name\":\"testdb-federated\",\"namespace\":\"redis\"},\"spec\":{\"ports\":[{\"name\":\"redis\",\"port\":11069,\"protocol\":\"TCP\"}],\"type\":\"ClusterIP\"}}' | kubectl --context demo-clusterb -n redis apply -f -"
        - button "Copy the command": Copy
        - status
      - group:
        - text: Pause, stop, clock and notes
        - group:
          - button "Pause"
          - button "Stop the talk": Stop
          - button "Restart clock"
        - text: Running order
        - combobox "Running order":
          - option "5 minutes"
          - option "12 minutes" [selected]
          - option "20 minutes"
        - paragraph:
          - text: Keep
          - link "the replay":
            - /url: /replay
          - text: open as a fallback.
        - group:
          - text: The lines of all acts
          - paragraph:
            - strong: "Healthy:"
            - text: A silent database
            - strong: hangs every page that needs it
            - text: . You will learn how to survive that. Scan the code, and fill your cart. Redis stores it. Each of our 2 clusters has a copy. They are
            - strong: Active-Active
            - text: ": each takes writes, and shares them."
          - paragraph:
            - strong: "Break:"
            - text: This patch starts a cluster recovery, and the operator deletes every pod.
            - strong: No pod, no quorum, no database.
            - text: "Its Service has no endpoint: 500."
          - paragraph:
            - strong: "Watch:"
            - text: "The pods are coming back. A recovery is meant for a dead cluster, so it rebuilds the nodes, but starts no database on them. [While it refuses: The database refuses every connection, so the shop fails at once.] [While it is silent: The Service has an endpoint again, but nothing answers: 504.]"
          - paragraph:
            - strong: "Watch:"
            - text: Every pod is green. Only one has the database's proxy, so the Service has one endpoint.
            - strong: The pods are back, but the database is not.
            - text: "[While it is silent: The shop's probe times out, so its"
            - strong: circuit breaker
            - text: is open, and nobody waits.]
          - paragraph:
            - strong: "Fail over:"
            - strong: Another cluster has had the data all along.
            - text: "[With Calico: This selector puts the clusters' endpoints in"
            - strong: one federated Service
            - text: ", and the shop connects to that.] [With another federation: The shop connects to a federated Service, which is"
            - strong: one name for the clusters' databases
            - text: ".] [On the route group: The shop's"
            - strong: Redis client
            - text: knows each cluster's database, and fails over by itself.] Nobody restarted anything, and your cart is still there. The broken database is still out.
          - paragraph:
            - strong: "Repair:"
            - text: The operator restores the cluster, but
            - strong: the database needs its own recovery
            - text: . Its snapshot or log on disk ends at the break. It gets the newer writes from the other copies, and serves again.
          - paragraph:
            - strong: "Reset:"
            - strong: Ready pods are not a working database.
            - strong: Every call needs a short timeout.
            - strong: A failover needs a second copy, and a client that reconnects.
            - text: Your phone has a page to take home. Save it now.
      - group:
        - text: Questions that audiences ask
        - group: Is this real?
        - group: Was my data lost?
        - group: Why does the operator not repair the database?
        - group: Why does a recovery break the database?
        - group: Why 500 first, and then 504?
        - group: Why does a timeout come so fast?
        - group: The federated service has two endpoints, and one is silent. Why do half of the requests not hang?
        - group: Why not fail over from the start?
        - group: Why not remove the dead endpoint, or mend the probe?
        - group: Why not send users to the other shop?
        - group: How did the shop change its address without a restart?
        - group: How can the shop repeat a write safely?
        - group: Does this apply to Sentinel or a cloud's Redis?
    - button "Other failures…"
    - group:
      - button "Start over"
    - paragraph: Watch, act 3 of 6. The pods are back. The database is not.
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
      - paragraph: "$ kubectl get rec # the Redis Enterprise cluster in demo-clustera"
      - region "The rec of the outage's cluster":
        - table:
          - rowgroup:
            - row "NAME NODES VERSION STATE SPEC STATUS AGE":
          - rowgroup:
            - row "demo-clustera 3 7.22.0-28 Running Valid 6m7s":
      - paragraph: "$ kubectl get pods # only the database's pods"
      - region "The pods of the outage's cluster":
        - table:
          - rowgroup:
            - row "NAME READY STATUS RESTARTS AGE":
          - rowgroup:
            - row "demo-clustera-0 2/2 Running 0 21s":
            - row "demo-clustera-1 2/2 Running 0 9s":
            - row "demo-clustera-2 2/2 Running 0 8s":
      - list:
        - listitem: "Shop in demo-clustera: 200 for 1 min 17 s, then 500 for 19 s, then 504 for 2 s."
        - listitem: "Database in demo-clustera: serving for 1 min 8 s, then down for 19 s, then silent for 2 s."
  - region "The shop's page":
    - combobox "The shop of":
      - option "demo-clustera" [selected]
      - option "demo-clusterb"
    - button "Refresh"
    - iframe
  - paragraph: 1 attendee sees 504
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
#   504 Timeout
#   for 2 s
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
#   500 · 19 s
#   Database
#   serving
#   down · 19 s
#   −2:00
#   −1:30
#   −1:00
#   −0:30
#   now
#   Break
