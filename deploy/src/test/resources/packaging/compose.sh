#!/usr/bin/env bash
# Builds the image and runs the Compose example under a Podman of its own. It runs in new network, mount and pid namespaces, so it reaches
# nothing outside and leaves nothing behind. Arguments: an empty directory, and the unpacked distribution.
# No image is pulled. CONTAINER_BASE, a Debian with Java, stands in for the Dockerfile's base, and with Kafka's jars for Kafka's image.
set -euo pipefail
scratch=$1 distribution=$2
example=$distribution/container/compose.yaml
base_image=$(sed -n 's/^ARG BASE=//p' "$distribution/container/Dockerfile")
kafka_image=$(grep -o 'apache/kafka:.*' "$example")

if [ $$ -ne 1 ]; then
  cp src/main/resources/io/muster/quickstart/kafka-jars.xml "$scratch"
  mvn -B -q -f "$scratch/kafka-jars.xml" "-Dkafka.version=${kafka_image#*:}"
  exec timeout -s KILL 540 unshare --net --mount --pid --fork --kill-child --mount-proc bash "$0" "$@"
fi

start_podman() {
  ip link set lo up
  mount -t tmpfs none /run
  mount -t cgroup2 -o ro none /sys/fs/cgroup # crun refuses a hybrid layout, even without cgroups
  export BUILDAH_ISOLATION=chroot CONTAINERS_CONF=/run/containers.conf CONTAINERS_STORAGE_CONF=/run/storage.conf
  export DOCKER_HOST=unix:///run/podman.sock DOCKER_CONFIG=/run/docker TMPDIR=/run
  printf '%s\n' '[containers]' 'cgroups = "disabled"' 'default_ulimits = []' 'log_driver = "k8s-file"' \
    '[engine]' 'cgroup_manager = "cgroupfs"' 'events_logger = "file"' \
    '[network]' 'network_backend = "netavark"' 'network_config_dir = "/run/networks"' >$CONTAINERS_CONF
  printf '%s\n' '[storage]' 'driver = "overlay"' 'graphroot = "/run/images"' 'runroot = "/run/containers"' >$CONTAINERS_STORAGE_CONF
  podman import -q --change 'ENV PATH=/usr/sbin:/usr/bin:/sbin:/bin' "$CONTAINER_BASE" "docker.io/library/$base_image"
  podman system service --time 0 $DOCKER_HOST >/run/podman.log 2>&1 &
  await test -S /run/podman.sock
}

# Like Kafka's own image, it takes the broker's configuration from the variables KAFKA_*.
build_kafka() {
  mkdir "$scratch/kafka"
  tr : '\n' <"$scratch/classpath" | grep '\.jar$' | xargs -d '\n' cp -t "$scratch/kafka"
  cat >"$scratch/kafka/start" <<'END'
env | sed -n 's/^KAFKA_//p' | while IFS='=' read -r key value; do key=${key,,}; echo "${key//_/.}=$value"; done >/tmp/server.properties
java -cp '/kafka/*' kafka.tools.StorageTool format --ignore-formatted -t 5L6g3nShT-eMCtK--X86sw -c /tmp/server.properties
exec java -Xmx512m -XX:TieredStopAtLevel=1 -cp '/kafka/*' kafka.Kafka /tmp/server.properties
END
  printf '%s\n' "FROM docker.io/library/$base_image" 'COPY . /kafka' 'CMD ["bash", "/kafka/start"]' >"$scratch/kafka/Dockerfile"
  podman build -q --pull-never -t "docker.io/$kafka_image" "$scratch/kafka"
}

await() {
  local deadline=$((SECONDS + 180))
  until "$@" >/dev/null 2>&1; do
    [ $SECONDS -lt $deadline ] || { echo "Timed out: $*" && return 1; }
    sleep 1
  done
}

compose() {
  docker-compose --progress quiet -f "$example" "$@"
}

# Podman 4.3 splits a health check at its spaces, and it then always passes. So this runs the file's check in place of up --wait.
up() {
  local check node
  check=$(sed -n "s/.*test: \[CMD, bash, -c, '\(.*\)'\]/\1/p" "$example")
  compose up --detach --no-build --pull never
  for node in muster1 muster2 muster3; do
    await compose exec -T $node bash -c "${check:?}"
  done
}

# Kafka's own tools are the clients on the host.
tool() {
  java -XX:TieredStopAtLevel=1 -cp "$distribution/lib/*:$distribution/lib-quickstart/*" "org.apache.kafka.tools.$1" "${@:2}" \
    --bootstrap-server localhost:18091,localhost:18191,localhost:18291 --topic records
}

# Kafka 3.9 does not offer this protocol by itself.
read_two_records() {
  tool consumer.ConsoleConsumer --group compose-readers --command-property group.protocol=consumer --from-beginning --max-messages 2 --timeout-ms 120000
}

start_podman
build_kafka
cd "$distribution"
podman build -q --pull-never -f container/Dockerfile -t docker.io/library/muster .
trap '[ $? -eq 0 ] || compose logs --tail 40' EXIT

up
compose exec -T muster1 test -s /opt/muster/NOTICE -a -s /opt/muster/licenses/README.txt
compose exec -T muster1 muster cluster status
curl --silent --show-error --fail --noproxy '*' http://localhost:9180/
tool TopicCommand --create --partitions 1
printf 'record-%s\n' 1 2 3 4 | tool ConsoleProducer
read_two_records

compose down
up
compose exec -T muster2 muster groups list
read_two_records
