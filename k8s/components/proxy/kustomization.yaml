# Makes DemoApp trust a proxy's forwarded headers. The components gateway, gke and ingress include it.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
- path: deployment.yaml
