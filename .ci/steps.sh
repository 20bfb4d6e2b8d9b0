# What .ci/run and .ci/soak are made of. A step that fails does not end the run, and `finish` lists what went wrong.
# Source it in the directory of the pom. The logs of the steps stay in target/ci.

logs=$PWD/target/ci
rm -rf "$logs"
mkdir -p "$logs"
touch "$logs/times" "$logs/flaky" "$logs/failures"

# step NAME COMMAND...
step() {
  local name=$1 start=$SECONDS
  shift
  echo "==== $name: $*"
  "$@" 2>&1 | tee "$logs/$name.log"
  if [ "${PIPESTATUS[0]}" -ne 0 ]; then
    echo "FAILED the step $name; its log is $logs/$name.log"
    grep -m 5 '^\[ERROR\] .' "$logs/$name.log" | cut -c 1-300 | sed 's/^/    /'
  fi >>"$logs/failures"
  echo # Maven does not end its last line
  printf '%4d:%02d  %s\n' $(((SECONDS - start) / 60)) $(((SECONDS - start) % 60)) "$name" >>"$logs/times"
}

# A step in which Maven goes on after a failing test, and OutcomeFile says how each ended.
maven_step() {
  local name=$1 outcomes=$logs/$1.outcomes
  shift
  touch "$outcomes"
  TEST_OUTCOMES=$outcomes step "$name" mvn -B "$@" -Dmaven.test.failure.ignore
  # Maven's exit code no longer tells, so nothing that it reports may be missing from the list.
  if grep -qE '^\[ERROR\] There was a timeout' "$logs/$name.log"; then
    echo "FAILED a JVM of the step $name did not end in time" >>"$logs/failures"
  elif grep -qE '^\[ERROR\] Tests run: ' "$logs/$name.log" && ! grep -qv '^passed ' "$outcomes"; then
    echo "FAILED tests of the step $name; its log is $logs/$name.log" >>"$logs/failures"
  elif ! grep -q . "$outcomes"; then
    echo "FAILED the step $name ran no test" >>"$logs/failures"
  fi
}

# tests NAME GOAL OPTIONS...
# Runs a tier, and then once more each test that failed only because a wait ran out (Timeouts).
tests() {
  local name=$1 goal=$2 first=$logs/$1.outcomes second=$logs/$1-again.outcomes repeated outcome test message
  shift 2
  maven_step "$name" "$goal" "$@"
  # A method or class that also has a failed assertion is not repeated, because that would repeat the assertion.
  repeated=$(awk '$1 == "timed-out" { waited[$2] } $1 == "failed" { wrong[$2]; sub(/#.*/, "", $2); wrong[$2] }
    END { for (test in waited) if (!(test in wrong) && test !~ /^\[/) print test }' "$first" | sort | paste -s -d , -)
  if [ -n "$repeated" ]; then
    # The second run would overwrite the output that shows why.
    find . -path ./target/ci -prune -o -path '*/target/surefire-reports/*' -type f -print | tar -cf "$logs/$name-reports.tar" -T -
    maven_step "$name-again" "$goal" "$@" '-P!named-tests' -DskipPackages -Dtest="$repeated" -Dsurefire.failIfNoSpecifiedTests=false
    sed -nE 's/^(failed|timed-out) /FAILED again /p' "$second" >>"$logs/failures"
  fi
  grep -v '^passed ' "$first" | while read -r outcome test message; do
    if [[ $outcome == timed-out && ,$repeated, == *,"$test",* ]] && has_passed "$test" "$second"; then
      echo "FLAKY $test $message" >>"$logs/flaky"
    else
      echo "FAILED $test $message" >>"$logs/failures"
    fi
  done
}

# has_passed TEST OUTCOMES: it ran, and neither it nor a test in it failed.
has_passed() {
  awk -v test="$1" '$2 == test || index($2, test "#") == 1 { ran = 1; if ($1 != "passed") failed = 1 } END { exit !ran || failed }' "$2"
}

# Classes run side by side, so their times add up to more than that of their step.
slowest_classes() {
  echo "==== The slowest classes, in seconds"
  awk '/Tests run: .* -- in / && match($0, /elapsed: [0-9,.]+/) {
    seconds = substr($0, RSTART + 9, RLENGTH - 9); gsub(/,/, "", seconds); printf "%7.0f  %s\n", seconds, $NF
  }' "$logs"/*.log | sort -rn | sed -n 1,20p
}

finish() {
  slowest_classes
  echo "==== The run took $((SECONDS / 60)) minutes and $((SECONDS % 60)) seconds."
  cat "$logs/times" "$logs/flaky" "$logs/failures"
  if [ -s "$logs/failures" ]; then
    exit 1
  elif [ -s "$logs/flaky" ]; then
    echo "Passed, but each flaky test is a bug to find."
  else
    echo "Passed."
  fi
}
