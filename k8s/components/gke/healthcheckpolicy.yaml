# GKE's Gateway ignores the readiness probe, and checks / by default. That is the shop, which fails on purpose during a break, so the load
# balancer would take every replica out, and the console with them.
apiVersion: networking.gke.io/v1
kind: HealthCheckPolicy
metadata:
  name: demoapp
  namespace: redis
spec:
  targetRef: {group: "", kind: Service, name: demoapp}
  default:
    checkIntervalSec: 2
    timeoutSec: 2
    unhealthyThreshold: 2
    config:
      type: HTTP
      httpHealthCheck:
        portSpecification: USE_SERVING_PORT
        requestPath: /readyz
