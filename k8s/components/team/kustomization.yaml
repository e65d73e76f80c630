# Limits a namespace to one lab under the restricted Pod Security Standard. "demoapp manifests --teams" adds it for each team.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources:
- quota.yaml
- role.yaml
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
