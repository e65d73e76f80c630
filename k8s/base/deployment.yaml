apiVersion: apps/v1
kind: Deployment
metadata:
  name: demoapp
spec:
  replicas: 2
  strategy:
    type: RollingUpdate
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
  selector:
    matchLabels:
      app.kubernetes.io/name: demoapp
  template:
    metadata:
      labels:
        app.kubernetes.io/name: demoapp
    spec:
      serviceAccountName: demoapp
      enableServiceLinks: false
      # The drain below, then what a request or the lab's snapshots may take.
      terminationGracePeriodSeconds: 30
      securityContext:
        runAsNonRoot: true
        runAsUser: 1654
        runAsGroup: 1654
        fsGroup: 1654
        seccompProfile:
          type: RuntimeDefault
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: ScheduleAnyway
        labelSelector:
          matchLabels:
            app.kubernetes.io/name: demoapp
      containers:
      - name: demoapp
        image: demoapp:latest
        imagePullPolicy: IfNotPresent
        ports:
        - name: http
          containerPort: 8080
        env:
        - name: Urls
          value: http://+:8080
        # Asked to end, it goes on so long while /readyz says no and every answer ends its connection: the endpoints and the proxies
        # look elsewhere, and no request is lost. It needs no preStop hook, and no shell in the image for one.
        - name: Hosting__Drain
          value: "00:00:08"
        # Reports of runs, where they are not kept as ConfigMaps (Report__Keep: configmap).
        - name: Report__Directory
          value: /data/reports
        - name: Presenter__Passcode
          valueFrom:
            secretKeyRef:
              name: demoapp-presenter
              key: passcode
        # A sign-in at one replica is one at all of them, and survives a rollout.
        - name: DataProtection__Key
          valueFrom:
            secretKeyRef:
              name: demoapp-presenter
              key: cookie-key
        # The pages name it in the kubectl lines that are about this Deployment.
        - name: POD_NAMESPACE
          valueFrom:
            fieldRef:
              fieldPath: metadata.namespace
        # The image sets this too, and each start would warn that Urls overrides it.
        - name: ASPNETCORE_HTTP_PORTS
          value: ""
        # None of them asks testdb: an outage of the database restarts nothing.
        startupProbe:
          httpGet:
            path: /livez
            port: http
          periodSeconds: 1
          failureThreshold: 60
        livenessProbe:
          httpGet:
            path: /livez
            port: http
          periodSeconds: 10
          timeoutSeconds: 3
        readinessProbe:
          httpGet:
            path: /readyz
            port: http
          periodSeconds: 2
          timeoutSeconds: 2
          failureThreshold: 2
        resources:
          requests:
            cpu: 100m
            memory: 192Mi
          limits:
            memory: 512Mi
        securityContext:
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities:
            drop: [ALL]
        volumeMounts:
        - name: data
          mountPath: /data
        - name: tmp
          mountPath: /tmp
      volumes:
      - name: data
        emptyDir: {}
      - name: tmp
        emptyDir: {}
