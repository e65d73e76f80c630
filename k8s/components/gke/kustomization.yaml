# Exposes DemoApp on GKE's Gateway. Add it instead of the component gateway, which it includes.
# Your overlay must also name the Gateway's address in ForwardedHeaders__KnownProxies: see docs/hosting.md.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources:
- healthcheckpolicy.yaml
- gcpbackendpolicy.yaml
components:
- ../gateway
patches:
- path: deployment.yaml
# GKE rejects a route that has timeouts. The GCPBackendPolicy keeps the live feed open instead.
- target: {kind: HTTPRoute, name: demoapp}
  patch: |
    - {op: remove, path: /spec/rules/0/timeouts}
