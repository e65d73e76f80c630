# Without a licence, the cluster starts as a trial.
apiVersion: app.redislabs.com/v1
kind: RedisEnterpriseCluster
metadata:
  name: demo-clusterb
  namespace: redis
spec:
  nodes: 3
  # A recovery needs the volumes. DemoApp refuses to break a cluster without them.
  persistentSpec:
    enabled: true
  redisEnterpriseNodeResources:
    requests: {cpu: "2", memory: 4Gi}
    limits: {cpu: "2", memory: 4Gi}
  # Only for Active-Active. The names must resolve to this cluster's ingress controller, which must pass TLS through.
  ingressOrRouteSpec:
    method: ingress
    apiFqdnUrl: api.demo-clusterb.example
    # With the leading dot, one wildcard DNS record covers all databases.
    dbFqdnSuffix: .db.demo-clusterb.example
    ingressAnnotations:
      kubernetes.io/ingress.class: haproxy
      haproxy-ingress.github.io/ssl-passthrough: "true"
