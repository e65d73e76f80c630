# Scales the replicas with the load. It removes the Deployment's replica count, because each apply would undo the autoscaler's choice.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources:
- horizontalpodautoscaler.yaml
patches:
- target:
    kind: Deployment
    name: demoapp
  patch: |
    - op: remove
      path: /spec/replicas
