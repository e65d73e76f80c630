# The database for two clusters. Apply it in the first cluster only, after creating the three Secrets that it names in both.
apiVersion: app.redislabs.com/v1alpha1
kind: RedisEnterpriseRemoteCluster
metadata:
  name: demo-clustera
  namespace: redis
spec:
  recName: demo-clustera
  recNamespace: redis
  apiFqdnUrl: api.demo-clustera.example
  dbFqdnSuffix: .db.demo-clustera.example
  secretName: redis-enterprise-demo-clustera
---
apiVersion: app.redislabs.com/v1alpha1
kind: RedisEnterpriseRemoteCluster
metadata:
  name: demo-clusterb
  namespace: redis
spec:
  recName: demo-clusterb
  recNamespace: redis
  apiFqdnUrl: api.demo-clusterb.example
  dbFqdnSuffix: .db.demo-clusterb.example
  secretName: redis-enterprise-demo-clusterb
---
apiVersion: app.redislabs.com/v1alpha1
kind: RedisEnterpriseActiveActiveDatabase
metadata:
  name: testdb
  namespace: redis
spec:
  participatingClusters:
  - name: demo-clustera
  - name: demo-clusterb
  globalConfigurations:
    databasePort: 11069
    databaseSecretName: redb-testdb
    memorySize: 256MB
    replication: true
    persistence: aofEverySecond
