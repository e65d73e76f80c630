# NGINX Gateway Fabric ignores a route's timeouts, and would end a quiet watch or a waiting call after 60 seconds.
apiVersion: gateway.nginx.org/v1alpha1
kind: ProxySettingsPolicy
metadata:
  name: demoapp
  namespace: redis
spec:
  targetRefs:
  - {group: gateway.networking.k8s.io, kind: HTTPRoute, name: demoapp}
  timeout:
    read: 24h
  # A watch's events must reach kubectl as they happen.
  buffering:
    disable: true
