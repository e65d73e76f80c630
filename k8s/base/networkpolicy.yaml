# Denies all traffic to and from DemoApp's pods except what is listed. Other pods, such as the database's, are not affected.
# Rules without "to" allow any address, because these differ between clusters. Narrow them if you know the addresses.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: demoapp
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: demoapp
  policyTypes: [Ingress, Egress]
  ingress:
  # The ingress controller, Prometheus and the kubelet's probes.
  - ports:
    - port: http
      protocol: TCP
  egress:
  # DNS. NodeLocal DNSCache and GKE's Cloud DNS listen on the node, where no pod selector matches.
  - ports:
    - port: 53
      protocol: UDP
    - port: 53
      protocol: TCP
  # The API server, an OpenID Connect issuer and an OpenTelemetry collector.
  - ports:
    - port: 443
      protocol: TCP
    - port: 6443
      protocol: TCP
    - port: 8443
      protocol: TCP
    - port: 4317
      protocol: TCP
    - port: 4318
      protocol: TCP
  # The local database, on 6379 or a port that Redis Enterprise assigns. components/external-database allows other databases.
  - to:
    - podSelector:
        matchLabels:
          redis.io/role: node
    ports:
    - port: 6379
      protocol: TCP
    - port: 10000
      endPort: 19999
      protocol: TCP
