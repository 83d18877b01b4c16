#!/usr/bin/env bash
# PgJDBC's own tests on PostgreSQL 15 and on MassifDB, and the share of those that pass there which pass here.
#
#   pgjdbc.sh CHECKOUT [postgresql] [massifdb]
#
# CHECKOUT is PgJDBC's source at the tag REL$version. Without a server's name both run. CLASSES is a
# regular expression for the test classes, and WORK a folder that keeps the results between runs.
set -euo pipefail
version=42.7.13
source=$(cd "${1:?usage: pgjdbc.sh CHECKOUT [postgresql] [massifdb]}" && pwd)
shift
massif=${MASSIF:-$(cd "$(dirname "$0")/../../../.." && pwd)/massif}
work=${WORK:-$(mktemp -d)}
port=${PORT:-26480}
bin=/usr/lib/postgresql/15/bin
mkdir -p "$work" && chmod 755 "$work"

# These tests need certificates, Kerberos or replicas, or they dial addresses that are not ours.
left_out='.*\.(ssl|gss|sspi|osgi|hostchooser)\..*|.*\.(ConnectTimeout|LoginTimeout|Driver)Test'

compile() {
  for artifact in org.postgresql:postgresql:$version org.junit.platform:junit-platform-console-standalone:1.14.4 \
    org.hamcrest:hamcrest:3.0 org.checkerframework:checker-qual:3.55.1 net.bytebuddy:byte-buddy:1.17.7 \
    net.bytebuddy:byte-buddy-agent:1.17.7 uk.org.webcompere:system-stubs-{core,jupiter}:2.1.8; do
    (cd "$work" && mvn -B -q -ntp org.apache.maven.plugins:maven-dependency-plugin:3.8.1:copy \
      -Dartifact="$artifact" -DoutputDirectory=lib)
  done
  find "$source/pgjdbc/src/test/java" "$source/testkit/src/main/java" -name '*.java' | grep -v /osgi/ >"$work/sources"
  javac -nowarn -proc:none -parameters -cp "$work/lib/*" -d "$work/classes" "@$work/sources"
}

start_postgresql() {
  local as=()
  mkdir "$work/data"
  if [ "$(id -u)" = 0 ]; then
    as=(runuser -u postgres --)
    chown postgres "$work/data"
  fi
  cd /
  "${as[@]}" $bin/initdb -N -U massif -A trust --locale=C.UTF-8 -D "$work/data" >/dev/null
  "${as[@]}" $bin/postgres -D "$work/data" -p "$port" -c listen_addresses=127.0.0.1 -c fsync=off \
    -c wal_level=logical -c max_prepared_transactions=64 >"$work/postgresql.log" 2>&1 &
}

start_massifdb() {
  "$massif" demo --nodes 1 --no-shell --data "$work/data" --sql-port "$port" --http-port $((port + 1)) \
    >"$work/massifdb.log" 2>&1 &
}

stop() {
  [ -z "${server:-}" ] || { kill "$server" && wait "$server"; } 2>/dev/null || true
  server=
  rm -rf "$work/data"
}
trap stop EXIT

# One line for each test: its outcome, a tab, its id, a tab, the first line of its error.
outcomes() { # REPORT
  awk '/^<testcase / { outcome = "passed"; why = "" }
    /^<skipped/ { outcome = "skipped" }
    /^<(failure|error)/ { outcome = "failed"; why = substr($0, 1, 300) }
    /^unique-id: / && outcome != "" { print outcome "\t" substr($0, 12) "\t" why; outcome = "" }' "$1"
}

run_on() { # SERVER
  "start_$1"
  server=$!
  local sql=(psql -Xq -h 127.0.0.1 -p "$port" -U massif -d postgres)
  until "${sql[@]}" -c 'SELECT 1' >/dev/null 2>&1; do kill -0 "$server" && sleep 0.5; done
  "${sql[@]}" -c "CREATE USER test PASSWORD 'test' REPLICATION" -c 'CREATE USER postgres SUPERUSER' \
    -c 'CREATE DATABASE test OWNER test' -c 'CREATE DATABASE test_2 OWNER test' -c '\c test' -c 'CREATE EXTENSION hstore'
  (cd "$source/pgjdbc" && java -XX:TieredStopAtLevel=1 -Dtest.url.PGHOST=127.0.0.1 -Dtest.url.PGPORT="$port" \
    -Dbuild.properties.relative.path=.. -cp "$work/classes:src/test/resources:$work/lib/*" \
    org.junit.platform.console.ConsoleLauncher execute --scan-class-path "$work/classes" \
    --include-classname "${CLASSES:-.*}" --exclude-classname "$left_out" --details "${DETAILS:-summary}" --reports-dir "$work/$1" \
    --config junit.jupiter.execution.timeout.default=60s \
    --config junit.jupiter.execution.timeout.thread.mode.default=SEPARATE_THREAD) >"$work/$1.out" 2>&1 || true
  outcomes "$work/$1/TEST-junit-jupiter.xml" >"$work/$1.outcomes"
  stop
}

[ -d "$work/classes" ] || compile
for name in ${*:-postgresql massifdb}; do run_on "$name"; done

[ -f "$work/postgresql.outcomes" ] && [ -f "$work/massifdb.outcomes" ] || exit 0
# A test with a thousand parameter sets would outweigh the others, so methods are counted too.
awk -F'\t' -v missed="$work/missed" '
  NR == FNR { here[$2] = $1; why[$2] = $3; next }
  $1 == "passed" {
    method = $2
    gsub(/\/\[[a-z-]*invocation:#[0-9]+\]/, "", method)
    tests++
    methods[method]
    if (here[$2] == "passed") { passed++ } else { failed[method]; print $2 "\t" here[$2] "\t" why[$2] >missed }
  }
  END {
    for (method in methods) { all++; whole += !(method in failed) }
    printf "%d of %d tests that pass on PostgreSQL pass on MassifDB: %.1f %%\n", passed, tests, 100 * passed / tests
    printf "%d of %d test methods pass with every parameter set: %.1f %%\n", whole, all, 100 * whole / all
    print "The others are listed in " missed
  }' "$work/massifdb.outcomes" "$work/postgresql.outcomes"
