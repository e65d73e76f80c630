# Accepts bearer tokens of the pod's own cluster. Their owners may start what they could do with kubectl.
#   kubectl -n redis create token anna --audience demoapp
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources:
- tokenreviews.yaml
- accessreviews.yaml
patches:
- target:
    kind: Deployment
    name: demoapp
  patch: |
    - op: add
      path: /spec/template/spec/containers/0/env/-
      value: {name: Presenter__ClusterTokens, value: "true"}
