apiVersion: v1
kind: Service
metadata:
  name: demoapp
spec:
  type: LoadBalancer
  # Clients keep their addresses, so one client's wrong passcodes make nobody else wait. The load balancer then also asks each node whether
  # it has a ready pod, and never probes the shop, which answers 500 on purpose.
  externalTrafficPolicy: Local
