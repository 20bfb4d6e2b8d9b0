cluster:
  name: muster
  shards: 1
node:
  id: node1
  roles: [coordinator, gateway]
  dataDirectory: /var/lib/muster
nodes:
  - {id: node1, raft: "muster1:7071", rpc: "muster1:7070"}
  - {id: node2, raft: "muster2:7071", rpc: "muster2:7070"}
  - {id: node3, raft: "muster3:7071", rpc: "muster3:7070"}
gateway:
  listenHost: 0.0.0.0
  basePort: 19092
  advertisedHost: muster1
upstream:
  bootstrapServers: ["kafka1:9092", "kafka2:9092"]
  properties: {}
  topicPollInterval: 2s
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
  patternRefresh: 30s
  patience: 3s
  largeTargetSize: 5000000
raft:
  electionTimeoutMin: 300ms
  electionTimeoutMax: 600ms
  snapshotThreshold: 100000
