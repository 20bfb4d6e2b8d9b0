cluster:
  name: muster # cannot be changed later
  tlsDirectory: /etc/muster/tls # this node's files from "muster certs"
node:
  id: node1
  dataDirectory: /var/lib/muster
  listenHost: 0.0.0.0
nodes:
  - {id: node1, raft: "muster1:7071", rpc: "muster1:7070"}
  - {id: node2, raft: "muster2:7071", rpc: "muster2:7070"}
  - {id: node3, raft: "muster3:7071", rpc: "muster3:7070"}
gateway:
  advertisedHost: muster1 # clients bootstrap from muster1:18091, and reach broker n on port 19092 + n
upstream:
  bootstrapServers: kafka1:9092,kafka2:9092
monitoring: {port: 9190, listenHost: 0.0.0.0} # /metrics, /livez and /readyz
