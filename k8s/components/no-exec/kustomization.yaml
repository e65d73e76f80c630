# Takes pods/exec out of the Role. A repair is then refused, and prints the rladmin line for a person to run.
# Add it to an overlay of your own whose resource is one of overlays/, in every cluster.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
- target: {kind: Role, name: demoapp}
  patch: |
    - {op: test, path: /rules/6/resources, value: [pods/exec]}
    - {op: remove, path: /rules/6}
