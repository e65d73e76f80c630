# Runs the simulated lab in one pod, with its databases on a volume. The pod never calls the API server, so it gets no service account
# token, no permissions and no egress.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: redis
resources:
- ../../base
- data.yaml
patches:
- path: deployment.yaml
- target:
    kind: Deployment
    name: demoapp
  patch: |
    - op: replace
      path: /spec/template/spec/volumes/0
      value: {name: data, persistentVolumeClaim: {claimName: demoapp-data}}
    - op: replace
      path: /spec/strategy
      value: {type: Recreate}
- patch: |
    $patch: delete
    apiVersion: rbac.authorization.k8s.io/v1
    kind: Role
    metadata: {name: demoapp}
- patch: |
    $patch: delete
    apiVersion: rbac.authorization.k8s.io/v1
    kind: RoleBinding
    metadata: {name: demoapp}
- patch: |
    $patch: delete
    apiVersion: v1
    kind: ConfigMap
    metadata: {name: demoapp-route}
- target:
    kind: NetworkPolicy
    name: demoapp
  patch: |
    # A policy without egress rules denies all egress. An empty list does too, but the API server drops it, so every apply would be a
    # change.
    - op: remove
      path: /spec/egress
