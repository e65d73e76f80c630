apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: demoapp
  namespace: redis
spec:
  parentRefs:
  - name: demo
  hostnames: [demoapp.example]
  rules:
  # The live feed and kubectl's watches never end, and a call with "Prefer: wait" may take an hour, so these get no timeout.
  - matches:
    - path: {type: PathPrefix, value: /hubs/live}
    - path: {type: PathPrefix, value: /api/v1}
    - path: {type: PathPrefix, value: /k8s}
    timeouts: {request: 0s, backendRequest: 0s}
    backendRefs:
    - {name: demoapp, port: 80}
  - matches:
    - path: {type: PathPrefix, value: /}
    backendRefs:
    - {name: demoapp, port: 80}
