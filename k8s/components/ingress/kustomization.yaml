# One host name for the shop and the console, by an Ingress. Set the host in your overlay, and ingressClassName unless the
# cluster has a default class (ingress-nginx is not the default unless configured so). Sticky sessions are not needed.
# Prefer the component gateway: the annotations here are for ingress-nginx, which was retired in March 2026.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources:
- ingress.yaml
components:
- ../proxy
