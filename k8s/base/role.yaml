# All the program may do in the namespace of the rec: watch it, and do a presenter's operations. Where a rule is missing the plan says which
# ("not allowed: patch ... in namespace redis of demo-clustera"), the start is refused with 403, and everything else goes on.
# overlays/remote-account creates it in the other clusters, without the last two rules. For a database that is not called testdb, see
# docs/hosting.md.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: demoapp
rules:
# What the console shows.
- apiGroups: [app.redislabs.com]
  resources: [redisenterpriseclusters]
  verbs: [get, list, watch]
- apiGroups: [""]
  resources: [pods, endpoints, configmaps]
  verbs: [list, watch]
# What is behind testdb. Endpoints above are read where a service has no EndpointSlices.
- apiGroups: [discovery.k8s.io]
  resources: [endpointslices]
  verbs: [list, watch]
# Whether testdb keeps its data on disk, and with whom it replicates: break warns of what would be lost, repair takes the data from where it is.
- apiGroups: [app.redislabs.com]
  resources: [redisenterprisedatabases, redisenterpriseactiveactivedatabases]
  verbs: [list, watch]
# break and scale, and reset where the majority is lost. The overlays narrow this to their rec.
- apiGroups: [app.redislabs.com]
  resources: [redisenterpriseclusters]
  verbs: [patch]
# killPods
- apiGroups: [""]
  resources: [pods]
  verbs: [delete]
# repair: rladmin in the first pod. Exec by WebSocket is a get; newer API servers want create as well.
# Every database pod holds the cluster's administrator password, so this right administers the cluster. The overlays narrow it to one pod.
- apiGroups: [""]
  resources: [pods/exec]
  verbs: [get, create]
# route
- apiGroups: [""]
  resources: [configmaps]
  resourceNames: [demoapp-route]
  verbs: [patch]
# federate, unfederate: the label of testdb, and the federated service. It is watched to see who made it: what others made is not deleted.
- apiGroups: [""]
  resources: [services]
  resourceNames: [testdb]
  verbs: [get, patch]
- apiGroups: [""]
  resources: [services]
  resourceNames: [testdb-federated]
  verbs: [get, list, watch, delete]
# A name cannot be asked for where something is created.
- apiGroups: [""]
  resources: [services]
  verbs: [create]
# The same where the clusters have Multi-Cluster Services: testdb is exported, and its import is watched. GKE has them in a group of its own.
- apiGroups: [multicluster.x-k8s.io, net.gke.io]
  resources: [serviceexports]
  resourceNames: [testdb]
  verbs: [get, delete]
- apiGroups: [multicluster.x-k8s.io, net.gke.io]
  resources: [serviceexports]
  verbs: [create]
- apiGroups: [multicluster.x-k8s.io, net.gke.io]
  resources: [serviceimports]
  resourceNames: [testdb]
  verbs: [list, watch]
# reset and endFault delete faults.
- apiGroups: [chaos-mesh.org]
  resources: [networkchaos, podchaos]
  verbs: [list, delete]
# Active faults are shown, whoever started them. Starting one needs the component faults.
- apiGroups: [chaos-mesh.org]
  resources: [networkchaos]
  verbs: [watch]
# every operation is told as an Event on the rec
- apiGroups: [""]
  resources: [events]
  verbs: [create]
# Home cluster: demoapp-operation-ID, demoapp-stop, demoapp-refresh and demoapp-signed-out-ID, so that every replica and a restart know of
# them, and reports where Report:Keep is configmap. Without it operations and reports say that they are not kept.
- apiGroups: [""]
  resources: [configmaps]
  verbs: [get, create, patch, delete]
# Home cluster: one operation at a time in each cluster, across replicas, and another goes on when its replica is gone
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  verbs: [get, create, update]
