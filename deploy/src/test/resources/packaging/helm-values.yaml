# Every value of the chart, for HelmChartIT.
replicas: 5
image: {repository: images.example.com/muster, tag: "1.0", pullPolicy: Always, pullSecrets: [pull]}
tlsSecret: muster-tls
clusterDomain: example.internal
config:
  cluster: {name: orders, shards: 4}
  gateway: {advertisedHost: "{pod}.example.com", maxRequestBytes: 10485760}
  upstream:
    bootstrapServers: ["kafka1:9092", "kafka2:9092"]
    properties: {client.rack: a}
heap: 4g
jvmOptions: -Dmuster.loglevel=DEBUG
resources: {requests: {cpu: "2", memory: 6Gi}, limits: {memory: 6Gi}}
storage: {size: 50Gi, className: fast}
terminationGracePeriodSeconds: 120
updateGuard: false
podSecurityContext: {runAsUser: 1234, supplementalGroups: [5]}
openShift: true
priorityClassName: high
affinity:
  nodeAffinity:
    requiredDuringSchedulingIgnoredDuringExecution:
      nodeSelectorTerms: [{matchExpressions: [{key: disk, operator: Exists}]}]
nodeSelector: {pool: kafka}
tolerations: [{key: kafka, operator: Exists}]
topologySpreadConstraints:
  - {maxSkew: 1, topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {tier: data}}}
podAnnotations: {team: streams}
podLabels: {tier: data}
extraEnv: [{name: KAFKA_PASSWORD, valueFrom: {secretKeyRef: {name: muster-user, key: password}}}]
extraVolumes: [{name: listener, secret: {secretName: listener}}, {name: plugins, emptyDir: {}}]
extraVolumeMounts: [{name: listener, mountPath: /etc/muster/listener}, {name: plugins, mountPath: /opt/muster/plugins}]
extraInitContainers: [{name: login, image: images.example.com/login, volumeMounts: [{name: plugins, mountPath: /plugins}]}]
serviceAccountName: muster
serviceMonitor: {enabled: true, interval: 30s, labels: {release: prometheus}}
prometheusRule: {enabled: true, labels: {release: prometheus}}
