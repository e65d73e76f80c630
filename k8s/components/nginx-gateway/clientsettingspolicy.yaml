# NGINX refuses a body of more than 1 MiB, and an API server takes 3 MiB from kubectl.
apiVersion: gateway.nginx.org/v1alpha1
kind: ClientSettingsPolicy
metadata:
  name: demoapp
  namespace: redis
spec:
  targetRef: {group: gateway.networking.k8s.io, kind: HTTPRoute, name: demoapp}
  body:
    maxSize: 3m
