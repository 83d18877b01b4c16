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
. "$(dirname "$0")/two-servers.sh"

# These tests need certificates, Kerberos or replicas, or they dial addresses that are not ours.
left_out='.*\.(ssl|gss|sspi|osgi|hostchooser)\..*|.*\.(ConnectTimeout|LoginTimeout|Driver)Test'

compile() {
  for artifact in org.postgresql:postgresql:$version org.junit.platform:junit-platform-console-standalone:1.14.4 \
    org.hamcrest:hamcrest:3.0 org.checkerframework:checker-qual:3.55.1 net.bytebuddy:byte-buddy:1.17.7 \
    net.bytebuddy:byte-buddy-agent:1.17.7 uk.org.webcompere:system-stubs-{core,jupiter}:2.1.8; do
    (cd "$work" && mvn -B -q -ntp org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy \
      -Dartifact="$artifact" -DoutputDirectory=lib)
  done
  find "$source/pgjdbc/src/test/java" "$source/testkit/src/main/java" -name '*.java' | grep -v /osgi/ >"$work/sources"
  javac -nowarn -proc:none -parameters -cp "$work/lib/*" -d "$work/classes" "@$work/sources"
}

# One line for each test: its outcome, a tab, its id, a tab, the first line of its error.
outcomes() { # REPORT
  awk '/^<testcase / { outcome = "passed"; why = "" }
    /^<skipped/ { outcome = "skipped" }
    /^<(failure|error)/ { outcome = "failed"; why = substr($0, 1, 300) }
    /^unique-id: / && outcome != "" { print outcome "\t" substr($0, 12) "\t" why; outcome = "" }' "$1"
}

run_on() { # SERVER
  local port=${ports[$1]}
  start "$1"
  psql -Xq -p "$port" -c "CREATE USER test PASSWORD 'test' REPLICATION" -c 'CREATE USER postgres SUPERUSER' \
    -c 'CREATE DATABASE test OWNER test' -c 'CREATE DATABASE test_2 OWNER test'
  psql -Xq -p "$port" -d test -c 'CREATE EXTENSION hstore' || true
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
[ $# -gt 0 ] || set -- postgresql massifdb
for name; do run_on "$name"; done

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
