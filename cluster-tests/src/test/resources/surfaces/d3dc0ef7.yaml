cluster:
  name: muster
  shards: 1
  takeOverClaims: false
  tlsDirectory: /etc/muster/tls
  allowPlaintext: false
node:
  id: node1
  roles: [coordinator, gateway]
  dataDirectory: /var/lib/muster
  listenHost: 0.0.0.0
nodes:
  - {id: node1, raft: "muster1:7071", rpc: "muster1:7070"}
  - {id: node2, raft: "muster2:7071", rpc: "muster2:7070"}
  - {id: node3, raft: "muster3:7071", rpc: "muster3:7070"}
gateway:
  listenHost: 0.0.0.0
  basePort: 19092
  advertisedHost: muster1
  maxRequestBytes: 104857600
  maxGroupRequestBytes: 4194304
  maxRequestsInFlight: 200
  firstRequestTimeout: 30s
  requestTimeout: 30s
  idleTimeout: 10m
  drainTimeout: 6s
  maxConnections: 20000
  maxConnectionsPerAddress: 15000
  requestPatience: 25s
  permissionRefresh: 1m
upstream:
  bootstrapServers: ["kafka1:9092", "kafka2:9092"]
  properties: {}
  shareCertificate: false
  createInternalTopics: false
  topicPollInterval: 2s
  brokerRetention: 15m
  claimConnections: 500
coordinator:
  consumer:
    sessionTimeout: 45s
    minSessionTimeout: 45s
    maxSessionTimeout: 60s
    heartbeatInterval: 5s
    minHeartbeatInterval: 5s
    maxHeartbeatInterval: 15s
    assignmentInterval: 0ms
    maxSize: 2147483647
    migrationPolicy: bidirectional
  streams:
    sessionTimeout: 45s
    minSessionTimeout: 45s
    maxSessionTimeout: 60s
    heartbeatInterval: 5s
    minHeartbeatInterval: 5s
    maxHeartbeatInterval: 15s
    assignmentInterval: 0ms
    maxSize: 2147483647
    initialRebalanceDelay: 3s
    numStandbyReplicas: 0
    maxStandbyReplicas: 2
    taskOffsetInterval: 60s
    acceptableRecoveryLag: 10000
  claimSessionTimeout: 30m
  emptyGroupRelease: 10m
  emptyGroupLook: 10m
  historyRetention: 7d
  patternRefresh: 10s
  patience: 3s
  largeTargetSize: 5000000
raft:
  electionTimeoutMin: 1s
  electionTimeoutMax: 2s
  fastFailover: true
  spreadLeaders: true
  warmUp: true
  snapshotThreshold: 100000
disk:
monitoring:
  port: 9190
  listenHost: 0.0.0.0
  logFormat: text
console:
  listenHost: 127.0.0.1
  allowPlaintext: false
