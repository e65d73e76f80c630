# One real cluster: the one the pod runs in, by its own account. clusters.env names the rec and its database.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: redis
resources:
- ../../base
configMapGenerator:
- name: demoapp-clusters
  envs: [clusters.env]
  # Each change of clusters.env leaves the previous ConfigMap behind. The label lets you delete them all.
  options:
    labels:
      app.kubernetes.io/name: demoapp
patches:
- path: clusters-patch.yaml
# Only this rec may be patched, and only its first pod entered. Change both names with Clusters__0__Rec.
- target: {kind: Role, name: demoapp}
  patch: |
    - {op: test, path: /rules/4/resources, value: [redisenterpriseclusters]}
    - {op: add, path: /rules/4/resourceNames, value: [demo-clustera]}
    - {op: test, path: /rules/6/resources, value: [pods/exec]}
    - {op: add, path: /rules/6/resourceNames, value: [demo-clustera-0]}
