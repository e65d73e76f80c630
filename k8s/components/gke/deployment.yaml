apiVersion: apps/v1
kind: Deployment
metadata:
  name: demoapp
spec:
  template:
    spec:
      terminationGracePeriodSeconds: 95
      containers:
      - name: demoapp
        env:
        # Google advises allowing a minute for a pod to leave the load balancer. The GCPBackendPolicy's draining comes on top of that.
        - name: Hosting__Drain
          value: "00:01:10"
        # These are the private networks of components/proxy, and the two from which Google's global load balancers connect.
        - name: ForwardedHeaders__KnownNetworks
          value: 10.0.0.0/8,172.16.0.0/12,192.168.0.0/16,100.64.0.0/10,fc00::/7,35.191.0.0/16,130.211.0.0/22
