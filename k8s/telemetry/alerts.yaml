# Alert rules for Prometheus; what each metric means: docs/metrics.md. Several replicas see the same database and the same clusters, so
# what is observed is taken together by max or min, and what is counted by sum.
groups:
  - name: demoapp
    rules:
      - alert: DemoAppDown
        expr: up{job="demoapp"} == 0
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} cannot be scraped"
          action: "Look at its pod: kubectl get pods, kubectl logs."
      - alert: TestdbDown
        expr: max by (site, status) (demoapp_testdb_status{service="testdb", status=~"refused|silent"}) == 1
        for: 5s
        labels: {severity: critical}
        annotations:
          summary: "testdb of {{ $labels.site }} is {{ $labels.status }}"
          action: "Bring the pages back by another route (federate, route); then repair: rladmin recover all."
      - alert: PagesFail
        expr: >-
          sum by (site) (rate(demoapp_requests_total{outcome=~"not_reachable|no_answer"}[1m]))
          / sum by (site) (rate(demoapp_requests_total{outcome!="left"}[1m])) > 0.05
        for: 15s
        labels: {severity: critical}
        annotations:
          summary: "{{ $value | humanizePercentage }} of the requests of {{ $labels.site }} get 500 or 504"
          action: "See TestdbDown and the route of the site."
      - alert: PagesSlow
        expr: >-
          histogram_quantile(0.99, sum by (site, le) (rate(demoapp_request_duration_seconds_bucket{outcome="ok"}[1m]))) > 0.25
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "one in a hundred good pages of {{ $labels.site }} takes {{ $value | humanizeDuration }}"
          action: "Look at demoapp_testdb_latency_seconds and at retries and hedges of demoapp_testdb_attempts_total."
      - alert: MistakesOfTheProgram
        expr: sum by (site) (increase(demoapp_requests_total{outcome="failed"}[5m])) > 0
        labels: {severity: warning}
        annotations:
          summary: "requests of {{ $labels.site }} failed by a mistake of the program"
          action: "The log has each under its trace id."
      - alert: TestdbEndpointDown
        expr: max by (site, endpoint) (demoapp_testdb_endpoint_up) == 0
        for: 30s
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.endpoint }} behind {{ $labels.site }} does not answer, and the service still leads there"
          action: "kubectl get endpoints testdb; kubectl get pods."
      - alert: RecNotRunning
        expr: max by (cluster) (demoapp_rec_running) == 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "the Redis Enterprise cluster of {{ $labels.cluster }} does not run"
          action: "kubectl describe rec; a recovery takes 3 to 5 minutes."
      - alert: NodesNotReady
        expr: max by (cluster) (demoapp_pods_ready) < max by (cluster) (demoapp_pods)
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "database nodes of {{ $labels.cluster }} are not ready"
          action: "kubectl get pods; kubectl describe the one that is not."
      - alert: ReplicationBehind
        expr: max by (site) (demoapp_replication_lag_seconds) > 5
        for: 15s
        labels: {severity: warning}
        annotations:
          summary: "a peer is {{ $value | humanizeDuration }} behind testdb of {{ $labels.site }}"
          action: "Who changes over now misses the latest writes. Look at the link between the clusters."
      - alert: WritesLost
        expr: sum(demoapp_audience_writes{state="lost"}) > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} acknowledged writes of attendees are gone"
          action: "The report (/api/v1/report) says whose and since when."
      - alert: ClusterNotWatched
        expr: min by (cluster) (demoapp_kubernetes_observation_age_seconds) > 30 or max by (cluster) (demoapp_kubernetes_connected) == 0
        for: 30s
        labels: {severity: warning}
        annotations:
          summary: "nothing new is known of {{ $labels.cluster }}"
          action: "/health says why: the API server, the way there, or the rights."
      - alert: OperationFailed
        expr: sum by (kind) (increase(demoapp_operations_ended_total{status="failed"}[5m])) > 0
        labels: {severity: warning}
        annotations:
          summary: "an operation {{ $labels.kind }} failed"
          action: "/api/v1/operations has its steps and its trace id."
