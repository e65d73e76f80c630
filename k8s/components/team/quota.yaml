apiVersion: v1
kind: ResourceQuota
metadata:
  name: room
  namespace: redis
spec:
  hard:
    pods: "3"
    requests.cpu: "1"
    requests.memory: 1Gi
    limits.memory: 3Gi
    persistentvolumeclaims: "1"
