apiVersion: apps/v1
kind: Deployment
metadata:
  name: demoapp
spec:
  replicas: 1
  template:
    spec:
      automountServiceAccountToken: false
      containers:
      - name: demoapp
        env:
        - name: Lab__DataDirectory
          value: /data
        # A single pod has no other replica to drain to.
        - name: Hosting__Drain
          value: "00:00:02"
        resources:
          limits:
            memory: 1Gi
