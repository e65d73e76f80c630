# The live feed is a response without an end. GKE's timeout is 30 seconds by default, and cannot be turned off, so this allows a day.
apiVersion: networking.gke.io/v1
kind: GCPBackendPolicy
metadata:
  name: demoapp
  namespace: redis
spec:
  targetRef: {group: "", kind: Service, name: demoapp}
  default:
    timeoutSec: 86400
    # Requests in flight may finish when a pod leaves the load balancer.
    connectionDraining:
      drainingTimeoutSec: 10
