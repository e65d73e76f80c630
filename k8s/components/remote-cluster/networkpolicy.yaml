# testdb of the other clusters is outside: the port of its database or of its load balancer.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: demoapp-remote-testdb
  namespace: redis
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: demoapp
  policyTypes: [Egress]
  egress:
  - ports:
    - port: 6379
      protocol: TCP
    - port: 10000
      endPort: 19999
      protocol: TCP
