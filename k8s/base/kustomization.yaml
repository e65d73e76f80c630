# Deploys DemoApp; an overlay names its clusters. Resources that need a CRD are in ../components.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: redis
labels:
- pairs:
    app.kubernetes.io/name: demoapp
    app.kubernetes.io/part-of: demoapp
  includeSelectors: false
  includeTemplates: true
resources:
- deployment.yaml
- service.yaml
- route.yaml
- serviceaccount.yaml
- role.yaml
- rolebinding.yaml
- networkpolicy.yaml
- poddisruptionbudget.yaml
