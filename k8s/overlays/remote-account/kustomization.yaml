# For each cluster that DemoApp uses but does not run in: the ServiceAccount, its Role, its token and the route ConfigMap.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: redis
resources:
- ../../base
- token.yaml
patches:
- target: {kind: Deployment|Service|NetworkPolicy|PodDisruptionBudget}
  patch: |
    $patch: delete
    kind: Any
    metadata: {name: any}
# The Role's last two rules are only for the first cluster, where DemoApp stores its records and leases.
- target: {kind: Role, name: demoapp}
  patch: |
    - {op: test, path: /rules/-1/resources, value: [leases]}
    - {op: remove, path: /rules/-1}
    - {op: test, path: /rules/-1/resources, value: [configmaps]}
    - {op: remove, path: /rules/-1}
# Only this rec may be patched, and only its first pod entered. Change both names to those of your rec.
- target: {kind: Role, name: demoapp}
  patch: |
    - {op: test, path: /rules/4/resources, value: [redisenterpriseclusters]}
    - {op: add, path: /rules/4/resourceNames, value: [demo-clusterb]}
    - {op: test, path: /rules/6/resources, value: [pods/exec]}
    - {op: add, path: /rules/6/resourceNames, value: [demo-clusterb-0]}
