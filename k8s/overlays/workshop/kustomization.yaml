# Gives each team a namespace with its own lab. To add a team, copy the folder team-1, change the name in it, and list it below.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
- team-1
- team-2
