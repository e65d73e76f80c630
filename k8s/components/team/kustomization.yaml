# Limits a namespace to one lab under the restricted Pod Security Standard. "demoapp manifests --teams" adds it for each team.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources:
- quota.yaml
- role.yaml
patches:
# A team's lab is idle most of the time. Compiling its code early and without profiles lowers its CPU time then, and costs up to a
# fifth of the peak request rate. The runtime reads the threshold, 30 calls, as a hexadecimal number.
- target:
    kind: Deployment
    name: demoapp
  patch: |
    - {op: add, path: /spec/template/spec/containers/0/env/-, value: {name: DOTNET_TieredPGO, value: "0"}}
    - {op: add, path: /spec/template/spec/containers/0/env/-, value: {name: DOTNET_TC_CallCountThreshold, value: "1e"}}
# With these limits, whatever a team stores fits its pod's memory and its volume.
- target:
    kind: Deployment
    name: demoapp
  patch: |
    - {op: add, path: /spec/template/spec/containers/0/env/-, value: {name: Lab__TestdbMemory, value: 16MB}}
    - {op: add, path: /spec/template/spec/containers/0/env/-, value: {name: Lab__ObjectMemory, value: 32MB}}
- target:
    kind: Namespace
  patch: |
    - op: add
      path: /metadata/labels
      value:
        app.kubernetes.io/part-of: demoapp
        pod-security.kubernetes.io/enforce: restricted
        pod-security.kubernetes.io/enforce-version: latest
