# Exposes DemoApp by an HTTPRoute on the Gateway named demo. It needs the Gateway API 1.2 or newer, for the timeouts of the live feed.
# On GKE, add the component gke instead. Any other Gateway that has its own health check must probe /readyz: see docs/hosting.md.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources:
- httproute.yaml
components:
- ../proxy
