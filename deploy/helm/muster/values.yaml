# The number of nodes: 3 or 5, or 1 for a trial. Changing it alone does not change the members of a running cluster (docs/install.md).
replicas: 3

image:
  # Where you pushed the image of container/Dockerfile.
  repository: muster
  # Default: the chart's version.
  tag: ""
  pullPolicy: IfNotPresent
  pullSecrets: []

# A secret with ca.crt, tls.crt and tls.key. The certificate needs the role node and the host *.NAME.NAMESPACE.svc.CLUSTER_DOMAIN, where
# NAME is that of the service. Required.
tlsSecret: ""
clusterDomain: cluster.local

# Any keys of muster.yaml. The chart sets node, nodes, cluster.tlsDirectory, monitoring.port and monitoring.listenHost itself.
# cluster.name defaults to the release's name, and gateway.advertisedHost to the pod's host name; {pod} in it stands for the pod's name.
# Brokers with TLS need gateway.tls or gateway.allowPlaintext. A gateway that advertises localhost is open only to kubectl port-forward,
# unless gateway.listenHost is 0.0.0.0.
config:
  upstream:
    # Required.
    bootstrapServers: []
  monitoring:
    logFormat: json
    # A pattern of the groups that get metrics and alerts of their own (docs/monitoring.md). Default: none.
    # groups: ".*"

# gateway.rack of pod 0, pod 1 and so on: the zones that their volumes keep them in. If your cluster gives pods the label
# topology.kubernetes.io/zone, you can instead set config.gateway.rack to ${env:ZONE}, and add this to extraEnv:
#   - {name: ZONE, valueFrom: {fieldRef: {fieldPath: "metadata.labels['topology.kubernetes.io/zone']"}}}
racks: []

heap: 1g
# For the server only. Commands in kubectl exec do not get them, so an agent or a JMX port is safe here.
jvmOptions: ""
# RocksDB and the network buffers are outside the heap, so the memory auto is 1.5 times the heap plus 512Mi, and at least 2Gi. By default
# the request is 2Gi and the limit is auto, and an upgrade keeps what the running pods have (docs/kubernetes.md). Set the request to auto
# with a larger heap.
resources:
  requests: {cpu: "1", memory: ""}
  limits: {memory: ""}

storage:
  # If you raise it later, helm upgrade prints the steps.
  size: 10Gi
  # Default: the cluster's default class.
  className: ""

# Raise it together with gateway.drainTimeout.
terminationGracePeriodSeconds: 90

# The pods keep their volumes and run no node, so that kubectl exec can run muster restore or muster nodes recover. This stops the whole
# cluster. Helm prints the steps.
maintenance: false

# Admission policies keep an update from stopping a ready pod while another is not ready. They need Kubernetes 1.30, and belong to no
# namespace. Set this to true if you may create them. With keep, a release has them only if it had them before (docs/kubernetes.md).
updateGuard: keep

# Replaces single keys of the pods' securityContext, in which runAsUser, runAsGroup and fsGroup are 10001.
podSecurityContext: {}
# Leaves those three ids to the cluster, as OpenShift requires.
openShift: false
priorityClassName: ""

# Lets nodes share a machine, for a trial. On a small machine, lower their requests too:
#   --set shareMachines=true,heap=512m,resources.requests.cpu=200m,resources.requests.memory=512Mi
shareMachines: false
# Replaces the rule that no two nodes share a machine.
affinity: {}
nodeSelector: {}
tolerations: []
topologySpreadConstraints: []
podAnnotations: {}
podLabels: {}

# For ${env:NAME} in config, which keeps a password out of these values. For example:
#   - {name: KAFKA_PASSWORD, valueFrom: {secretKeyRef: {name: muster-user, key: password}}}
extraEnv: []

# For files that config names, such as those of gateway.tls, ${file:PATH} or a client.properties.
extraVolumes: []
extraVolumeMounts: []

# For further jars, such as a login module or an assignor: mount a volume at /opt/muster/plugins, and let one of these fill it.
extraInitContainers: []
# An existing service account, for a login module that uses the pod's identity in a cloud.
serviceAccountName: ""

# Both need the Prometheus operator. Its selectors may ask for labels.
serviceMonitor:
  enabled: false
  interval: 15s
  labels: {}
prometheusRule:
  enabled: false
  labels: {}
