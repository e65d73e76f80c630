# Gives DemoApp a public address over plain HTTP, for clusters without a Gateway. The load balancer passes packets on and sets no header,
# so do not combine this with proxy, gateway, gke or ingress: these make DemoApp trust forwarded headers.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
- path: service.yaml
