# What a participant needs for "kubectl port-forward deployment/demoapp". Nobody has it until the instructor binds it.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: demoapp-port-forward
  namespace: redis
rules:
- apiGroups: [apps]
  resources: [deployments]
  resourceNames: [demoapp]
  verbs: [get]
- apiGroups: [""]
  resources: [pods]
  verbs: [get, list]
# A port-forward over WebSockets begins with a GET, and one over SPDY with a POST.
- apiGroups: [""]
  resources: [pods/portforward]
  verbs: [get, create]
