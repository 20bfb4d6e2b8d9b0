# Muster: configuration of one node. This example is node 1 of a cluster of three, each a coordinator and a gateway.
# On the other nodes change node.id, node.dataDirectory and gateway.advertisedHost; all else is the same on every node.
#
# Durations carry a unit: ms, s, m, h or d. A key that is not listed here is refused.

cluster:
  # Names the cluster, and its claims on the brokers. Letters, digits, '.', '_', '-'; at most 64. Required. Fixed when the cluster is
  # created: a node with another name does not start.
  name: muster
  # Number of shards: independent Raft groups over which the groups are spread. 1 to 64, default 1.
  # Fixed when the cluster is created.
  shards: 1
  # Whether this cluster takes over the claims of another cluster with the same name, after cloning or recreation. muster restore does not
  # need it. true or false, default false: such groups are reported as owned elsewhere. Stop the other cluster for good, then set this on all
  # nodes of the cluster that should own the groups. Never set it on both.
  takeOverClaims: false
  # This process's directory from muster certs (ca.crt, tls.crt, tls.key). It turns on mutual TLS and roles on the raft and rpc ports; see
  # docs/security.md. Read at the start. Default: none, which needs allowPlaintext unless all addresses under nodes, and
  # node.listenHost, are loopback ones.
  tlsDirectory: /etc/muster/tls
  # Whether the raft and rpc ports may be open to other machines without TLS. They then need secretFile. true or false, default false.
  allowPlaintext: false
  # Instead of tlsDirectory: a file with one line of 16 characters or more that all nodes, gateways and operators share, and that only its
  # owner can read (head -c 32 /dev/urandom | base64; chmod 600). The raft and rpc ports refuse callers without the secret, except for
  # health checks. It gives neither encryption nor roles. Default: none.
  # secretFile: /etc/muster/secret

node:
  # This node's id; one of the ids under nodes if it is a coordinator. Required.
  id: node1
  # What this process does: coordinator, gateway, or both. Default: both.
  roles: [coordinator, gateway]
  # The directory for the Raft log, the stores, the known brokers and muster.pid. Must exist. Required.
  dataDirectory: /var/lib/muster
  # The address on which a coordinator listens. Use 0.0.0.0 if other machines reach it through a translated address. Default: the hosts of
  # its own entry under nodes.
  listenHost: 0.0.0.0

# The coordinator nodes. A new cluster needs the same list everywhere; three or five entries in production. After the first change by
# "muster nodes", a node needs only its own entry and one live node. Only that command changes ids and raft addresses. Required.
nodes:
  # raft: host:port among the nodes. rpc: host:port for gateways and for the admin commands.
  - {id: node1, raft: "muster1:7071", rpc: "muster1:7070"}
  - {id: node2, raft: "muster2:7071", rpc: "muster2:7070"}
  - {id: node3, raft: "muster3:7071", rpc: "muster3:7070"}

# The gateway's listeners; of no effect without the role gateway.
gateway:
  # Address that it binds. Default 0.0.0.0.
  listenHost: 0.0.0.0
  # The port that stands for the broker with id 0; broker n has basePort + n. 1 to 65535, default 19092.
  # Clients use any of these ports as their bootstrap server.
  basePort: 19092
  # The host name that clients are told. Default: listenHost, or localhost if that is 0.0.0.0.
  # With {id} in it, as in "b-{id}.muster1.example.com", all brokers share basePort and each has a name of its own. That needs tls. Clients
  # bootstrap from b-bootstrap.muster1.example.com (docs/security.md).
  advertisedHost: muster1
  # Which gateways clients are sent to. all: the brokers are spread over the live gateways that say all, so clients must be able to reach
  # each of them. self: this gateway names itself for every broker, and no other gateway names it; for a sidecar, a load balancer or a
  # gateway per zone. Default all, but self if advertisedHost is a loopback address and an address under nodes is not.
  # advertise: all
  # Largest request, bytes; a larger one ends its connection. 1024 to 1073741823, default 104857600 as Kafka's
  # socket.request.max.bytes.
  maxRequestBytes: 104857600
  # The same for requests about groups, which go to Muster's nodes. JoinGroup and SyncGroup of the brokers' groups are exempt.
  # 1024 to 4194304, default 4194304.
  maxGroupRequestBytes: 4194304
  # Unanswered requests at which the gateway stops reading from a connection. 1 to 10000, default 200.
  maxRequestsInFlight: 200
  # Memory for incomplete requests, and for large ones not yet sent to the broker, over all connections. While it is full, large requests
  # wait, and the smallest is read first. The gateway then closes connections whose request has stalled for a second. After five seconds
  # without room it closes others too, starting with those that hold the most memory. MB, 1 to 1048576, at least maxRequestBytes. Default:
  # an eighth of the heap, but at least 100 and at least maxRequestBytes.
  # requestMemoryMegabytes: 100
  # Memory for replies that clients have not read, over all connections. While it is full, clients that read nothing for two seconds are
  # disconnected, and large replies that must be rewritten wait. Allow 128 kB for each consumer that reads slowly. One connection may use a
  # quarter of it. MB, 1 to 1048576. Default: an eighth of the heap, but at least 16.
  # replyMemoryMegabytes: 64
  # A new connection is closed unless it completes its first request within this time. 1s to 10m, default 30s.
  firstRequestTimeout: 30s
  # A connection is closed if a request stays incomplete for this long. Time in which the gateway does not read is not counted. 1s to 1h,
  # default 30s.
  requestTimeout: 30s
  # A connection without a request or a reply for this long is closed, unless it waits for an answer. 10s to 7d, default 10m as Kafka's
  # connections.max.idle.ms.
  idleTimeout: 10m
  # On SIGTERM the gateway ends its connections one by one, each between two requests, within half of this time. Connections that still
  # wait for a reply after the whole time are closed. 100ms to 10m, default 6s.
  drainTimeout: 6s
  # Client connections over all ports, and from one IP address; further ones are closed at once. Each takes two file descriptors. Behind a
  # load balancer all clients may have one address. 1 to 2147483647, defaults 20000 and 15000.
  maxConnections: 20000
  maxConnectionsPerAddress: 15000
  # How long the gateway retries a commit after a transient error (no leader, a fence, a pending claim), and how long a request waits for
  # earlier ones of its connection. Keep it a little below the clients' request.timeout.ms (30s). It is capped at the smallest
  # minSessionTimeout minus 8s, or at a third of that timeout if that is more. 1s to 29s, default 25s.
  requestPatience: 25s
  # If the gateway stands still for longer than this, it resets the connections whose requests waited meanwhile: their clients may have
  # repeated them through another gateway. The requests of a client that has disconnected are carried out only up to this age. Keep it well
  # below the clients' request.timeout.ms, and above the longest garbage collection. 1500ms to 10m, default 2s.
  staleAfter: 2s
  # How long a connection caches a permission that the brokers granted: for a group's heartbeats and commits, and for the topics in a
  # heartbeat. A revoked permission can still be used for this long. The gateway refreshes it in the background, up to a quarter sooner.
  # Refusals are not cached. Every join, and every heartbeat that names topics, checks READ on the group again.
  # 1s to 1h, default 1m.
  permissionRefresh: 1m
  # TLS on all ports of this gateway (docs/security.md). Default: none. Gateways that name each other must all have it, or none.
  # tls:
  #   # PEM files: the certificate for advertisedHost, followed by any intermediate ones, and its private key (PKCS#8).
  #   certificateFile: /etc/muster/tls/listener.crt
  #   keyFile: /etc/muster/tls/listener.key
  #   # A PKCS12 file instead of those two.
  #   # keyStoreFile: /etc/muster/gateway.p12
  #   # A file whose first line is the password of the key or the key store. Default: no password.
  #   # passwordFile: /etc/muster/gateway.password
  #   # Mutual TLS: clients must show a certificate from one of the authorities in this PEM file. Default: they show none.
  #   # clientCaFile: /etc/muster/clients-ca.crt
  #   # With clientCaFile: the SCRAM user or delegation token for each certificate, as *.properties files. Other certificates are
  #   # refused. Default: none, and clients authenticate by SASL themselves.
  #   # credentialsDirectory: /etc/muster/clients
  #   # A connection is closed unless its handshake ends within this time. 1s to 10m, default 10s.
  #   handshakeTimeout: 10s
  #   # How often the files of this section are checked for changes. 1s to 1d, default 10s.
  #   reloadInterval: 10s

# The Kafka cluster behind the gateway.
upstream:
  # host:port of several brokers: while all of these are down, no new group starts. Required with the role gateway.
  bootstrapServers: ["kafka1:9092", "kafka2:9092"]
  # Kafka client properties for Muster's own principal, for example security.protocol and sasl.jaas.config. Default: none.
  # It needs READ on the groups that Muster owns and DESCRIBE on topics. bootstrap.servers is refused here.
  # security.protocol and the ssl.* properties also apply to the clients' connections to the brokers; the sasl.* properties never do.
  properties: {}
  # With security.protocol SSL and a key store, the brokers see every client as Muster. The node then starts only if this is true
  # (docs/security.md). Default false.
  shareCertificate: false
  # Whether Muster's principal creates the internal topics of Streams groups, instead of the client's. It then needs CREATE on them, and
  # any member of a group can have topics created that it may DESCRIBE. Default false.
  createInternalTopics: false
  # How often the gateway polls the metadata of the topics that groups need. 100ms to 10m, default 2s.
  topicPollInterval: 2s
  # How long a broker keeps its gateway port while the cluster does not list it. Keep it above the time of a broker's restart. A broker that
  # returns later gets its port again. 10s to 7d, default 15m.
  brokerRetention: 15m
  # The most connections that this gateway opens to one broker to claim new groups. A claim blocks one for the broker's
  # group.initial.rebalance.delay.ms (3s), so the default claims 10,000 groups a minute per gateway and broker. Claims that nobody waits
  # for use half of them. They are opened as needed and closed within a minute when idle. Lower it if the brokers limit connections.
  # 1 to 10000, default 500.
  claimConnections: 500

# Defaults and limits of groups; group configs (kafka-configs.sh --entity-type groups) override the defaults. These are Kafka's, except for
# the assignment interval.
coordinator:
  consumer:
    # Time without a heartbeat after which a member is removed, and the bounds of the group config. 1s to 1h.
    # Defaults 45s, 45s, 60s.
    sessionTimeout: 45s
    minSessionTimeout: 45s
    maxSessionTimeout: 60s
    # How often members are told to heartbeat, and the bounds of the group config. 100ms to 10m. Defaults 5s, 5s, 15s.
    heartbeatInterval: 5s
    minHeartbeatInterval: 5s
    maxHeartbeatInterval: 15s
    # Minimum time between two target assignments of a group. 0ms to 10m, default 0ms: joins that arrive together are decided together
    # anyway.
    assignmentInterval: 0ms
    # Maximum number of members in a group. 1 to 2147483647, default 2147483647.
    maxSize: 2147483647
    # Which way a group with live members may change its protocol (docs/migration.md), unless its group config consumer.migration.policy
    # says otherwise. bidirectional, upgrade, downgrade or disabled; default bidirectional.
    migrationPolicy: bidirectional
  streams:
    # As above, for Streams groups.
    sessionTimeout: 45s
    minSessionTimeout: 45s
    maxSessionTimeout: 60s
    heartbeatInterval: 5s
    minHeartbeatInterval: 5s
    maxHeartbeatInterval: 15s
    assignmentInterval: 0ms
    maxSize: 2147483647
    # How long the first member of an empty group waits for others before tasks are assigned. 0ms to 10m, default 3s.
    initialRebalanceDelay: 3s
    # Standby tasks of each stateful task. 0 to maxStandbyReplicas, default 0.
    numStandbyReplicas: 0
    # Upper bound of the group config streams.num.standby.replicas. 0 to 100, default 2.
    maxStandbyReplicas: 2
    # How often members report their task offsets. 1s to 1h, default 60s.
    taskOffsetInterval: 60s
    # Records that a task may lag behind and count as caught up. 0 to 2147483647, default 10000.
    acceptableRecoveryLag: 10000
  # Session timeout of each claim on the brokers; lowered where the broker allows less. 30s to 30m,
  # default 30m: a restart within it claims nothing again.
  claimSessionTimeout: 30m
  # How long a group is empty before Muster gives its claim up, after which Kafka's own offset retention runs.
  # A group without members and claim leaves the leader's memory once nobody has asked for it for this long.
  # 1s to 20d, default 10m.
  emptyGroupRelease: 10m
  # How often Muster checks whether the brokers still have an empty group whose claim it released. Muster deletes the group once its offsets
  # have expired there. 1s to 20d, default 10m.
  emptyGroupLook: 10m
  # How long the history of a deleted group is kept. 1m to 20d, default 7d.
  historyRetention: 7d
  # How often the topics that match the patterns of a consumer group are looked up again. A CreateTopics through a gateway triggers a
  # look-up at the next heartbeat. 10s to 1h, default 10s.
  patternRefresh: 10s
  # How long a request may wait for topics or for the claim before it is answered without them. 100ms to 30s, default 3s. The first joins of
  # a group wait at least 8s for the brokers to say whether the group is in use.
  patience: 3s
  # Members times partitions (or tasks) of a group above which its assignment is computed on a thread of its own, so that no other
  # group waits for it. A group counts as at least 100 members; standbys, tags and reported offsets add to its tasks.
  # 0 to 2147483647, default 5000000.
  largeTargetSize: 5000000

raft:
  # A follower that hears nothing for a random time between these starts an election. The minimum is 100ms to 30s. The maximum is 200ms to
  # 60s, and must be above the minimum. Defaults 1s and 2s: a leader that falls silent (a dead machine, a cut network) is replaced after
  # about two seconds, and a busy one keeps its place. Each change of a leader is logged and counted in cluster status.
  electionTimeoutMin: 1s
  electionTimeoutMax: 2s
  # Whether a leader whose process has died is replaced at once, without the election timeout. The followers consider it dead when its
  # connections to them end and its raft port refuses new ones. Turn it off where a firewall or proxy between the nodes does both to a live
  # node. Default true.
  fastFailover: true
  # With several shards: whether their leaders are spread over the nodes. Each shard has a preferred node, and returns to it once that node
  # has kept up with the log for five seconds. This also undoes a manual transfer. Default true.
  spreadLeaders: true
  # Whether the node rehearses a fail-over after its start, so that the first real one does not wait for code to be loaded and compiled.
  # The log shows a leader's part as shard -1. For the gateway's part, one broker sees 300 short connections of client muster-warm-up,
  # one after the other (30 with gateway.tls, none with clientCaFile); they change nothing. Default true.
  warmUp: true
  # Log entries after which a shard takes a snapshot, or sooner if its share of the heap is small. 100 to 100000000, default 100000.
  snapshotThreshold: 100000

# The disk of node.dataDirectory; of no effect without the role coordinator. See docs/operations.md. The first three keys are free space. They must
# descend, a default gives way to those that are set, and 0 turns one off.
disk:
  # Below this the node warns in its log, in cluster status and in its metrics. MB, 0 to 16777216. Default: 1024, at most a fifth of the disk.
  # warnBelowMegabytes: 1024
  # Below this the shards that the node leads refuse new groups. MB, 0 to 16777216. Default: 256, at most a tenth of the disk.
  # refuseBelowMegabytes: 256
  # Below this the coordinator hands its shards over and stops until there is room again; the gateway goes on. MB, 0 to 16777216.
  # Default: 64, at most a twentieth of the disk.
  # stopBelowMegabytes: 64
  # The size at which a shard takes a snapshot and cuts its log down to half. MB, 32 to 16777216. Default: 256, or less so that all logs
  # fit into a quarter of the disk.
  # logMegabytes: 256

# See docs/monitoring.md.
monitoring:
  # The HTTP port of /metrics, /livez and /readyz. 1 to 65535. Default: none, and nothing is measured.
  port: 9190
  # The address that this port binds. It has neither TLS nor authentication, and shows no name of a group, topic or client.
  # Default 127.0.0.1.
  listenHost: 0.0.0.0
  # The format of the log on stdout: text, or json for one object per line. Default text.
  logFormat: text

# The read-only web console. See docs/monitoring.md.
console:
  # Its HTTP port; HTTPS with cluster.tlsDirectory. Only on a coordinator. 1 to 65535. Default: none, and there is no console.
  # port: 9180
  # The address that this port binds. Default 127.0.0.1.
  listenHost: 127.0.0.1
  # Without TLS, the console asks for no credentials. This allows a listenHost other than loopback all the same. Default false.
  allowPlaintext: false
  # Without TLS, the host names under which the console answers, besides localhost and IP addresses. Default: none.
  # hostNames: [muster1]
