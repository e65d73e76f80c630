# Each team's namespace enforces the restricted Pod Security Standard, and has a quota for one lab.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources:
- quota.yaml
patches:
- target:
    kind: Namespace
  patch: |
    - op: add
      path: /metadata/labels
      value:
        app.kubernetes.io/part-of: demoapp
        pod-security.kubernetes.io/enforce: restricted
        pod-security.kubernetes.io/enforce-version: latest
