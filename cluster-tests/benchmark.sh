#!/usr/bin/env bash
# Builds what is missing, measures Muster beside Kafka and prints the tables for docs/performance.md, for example:
# cluster-tests/benchmark.sh --short
# Needs a JDK 25 and Maven; --help lists the options.
set -euo pipefail
cd "$(dirname "$0")"
name=muster-$(awk -F '[<>]' '/<version>/ { print $3; exit }' ../pom.xml)
distribution=$(dirname "$PWD")/deploy/target/$name/$name
out=$PWD/target/benchmark

sources=(../{,raft-state-machine/messages/}pom.xml ../{storage,raft-state-machine{,/core,/link,/admin},wire-gateway,deploy}/{pom.xml,src/main} pom.xml src)
if [ ! -x "$distribution/bin/muster" ] || [ ! -f "$out/stamp" ] || [ -n "$(find "${sources[@]}" -newer "$out/stamp" -print -quit)" ]; then
  echo "Building Muster and the benchmark, which takes a few minutes the first time ..." >&2
  # The build only adds files, so those of an earlier one would stay on the class paths.
  rm -rf "$distribution" "$out"
  (cd .. && mvn -B -q -Dquick -Pbenchmark package >&2)
  touch "$out/stamp"
fi

exec "${JAVA_HOME:+$JAVA_HOME/bin/}java" -Xms1g -Xmx1g -XX:+UseParallelGC --enable-native-access=ALL-UNNAMED \
  -Dbenchmark.distribution="$distribution" -Dlogback.configurationFile=src/bench/logback.xml \
  -cp "$out/classes:$PWD/target/test-classes:$(cat "$out/classpath")" io.muster.bench.BenchmarkCommand "$@"
