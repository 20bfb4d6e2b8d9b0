# Three nodes in front of one Kafka 3.9 broker, for trying Muster on one machine (docs/install.md).
# Run it in the unpacked distribution: docker compose -f container/compose.yaml up --build --wait
# Clients on this machine use bootstrap.servers=localhost:18091,localhost:18191,localhost:18291
# The console is at http://localhost:9180/
name: muster

x-node: &node
  image: muster
  pull_policy: never
  depends_on:
    certs: {condition: service_completed_successfully}
    kafka: {condition: service_started}
  environment:
    MUSTER_HEAP: 512m
    MUSTER_ADMIN: muster1:7070,muster2:7070,muster3:7070
    MUSTER_TLS_DIRECTORY: /etc/muster/tls/operator
  healthcheck:
    test: [CMD, bash, -c, 'exec 3<>/dev/tcp/127.0.0.1/9190 && printf "GET /readyz HTTP/1.0\r\n\r\n" >&3 && grep -q "^HTTP/1.1 200" <&3']
    interval: 5s
    start_period: 2m
  read_only: true
  # RocksDB and Netty unpack native libraries there.
  tmpfs: ["/tmp:exec"]
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  stop_grace_period: 90s
  restart: on-failure

services:
  kafka:
    image: apache/kafka:3.9.2
    environment:
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@localhost:9093
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
      KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR: 1
      KAFKA_TRANSACTION_STATE_LOG_MIN_ISR: 1
      KAFKA_LOG_DIRS: /var/lib/kafka/data
    volumes: ["kafka:/var/lib/kafka/data"]

  # Runs once. All keys share one volume, including the CA's: that is for a trial only.
  certs:
    image: muster
    build: {context: .., dockerfile: container/Dockerfile}
    entrypoint: [bash, -c]
    command:
      - >-
        test -d /etc/muster/tls/ca || muster certs --out /etc/muster/tls --operator operator
        --node node1=muster1 --node node2=muster2 --node node3=muster3
    volumes: ["tls:/etc/muster/tls"]

  muster1:
    <<: *node
    ports: ["127.0.0.1:19093:19093", "127.0.0.1:18091:18091", "127.0.0.1:9180:9180"]
    volumes: ["./node1.yaml:/etc/muster/muster.yaml:ro", "tls:/etc/muster/tls:ro", "node1:/var/lib/muster"]

  muster2:
    <<: *node
    ports: ["127.0.0.1:19193:19193", "127.0.0.1:18191:18191", "127.0.0.1:9181:9180"]
    volumes: ["./node2.yaml:/etc/muster/muster.yaml:ro", "tls:/etc/muster/tls:ro", "node2:/var/lib/muster"]

  muster3:
    <<: *node
    ports: ["127.0.0.1:19293:19293", "127.0.0.1:18291:18291", "127.0.0.1:9182:9180"]
    volumes: ["./node3.yaml:/etc/muster/muster.yaml:ro", "tls:/etc/muster/tls:ro", "node3:/var/lib/muster"]

# They outlast docker compose down, unless it is given --volumes.
volumes:
  kafka:
  tls:
  node1:
  node2:
  node3:
