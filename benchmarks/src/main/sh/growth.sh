#!/usr/bin/env bash
# Processor time of the servers for a read and an update by key, as nodes, rows and connections grow. Writes a table.
# Needs Linux, psql, pgbench 15 or later and 20 GiB of memory.
#
#   benchmarks/src/main/sh/growth.sh [FILE]
#
# Nine JVMs on few cores take many minutes to compile their hot code, and until then a comparison measures how far they
# have got. So all nodes run with the JVM's quick compiler alone, and only three nodes get the large table. FULL=1 lifts
# both. A short look: ROWS=20000 NODES=3 CONNECTIONS=100 WINDOW=2 WARM_UP=1.
set -euo pipefail
# shellcheck source=servers.sh
. "$(dirname "${BASH_SOURCE[0]}")/servers.sh"
out=${1:-$root/benchmarks/target/growth.md}
rows=${ROWS:-1000000}
sizes=${NODES:-3 9}
many_connections=${CONNECTIONS:-1000}
window=${WINDOW:-5}
ranges=27
# Statements a second at each node, low enough for nine nodes to share two cores.
declare -A pace=([read]=120 [update]=40)
export MASSIF_MEMORY=2GiB
export MASSIF_JAVA_OPTS="${MASSIF_JAVA_OPTS:-} -XX:-UseDynamicNumberOfCompilerThreads"
if [ -n "${FULL:-}" ]; then
  warm_up=${WARM_UP:-45}
  compiler="both compilers of the JVM"
else
  warm_up=${WARM_UP:-5}
  compiler="the JVM's quick compiler alone, so the times are higher than in production and only their ratios count"
  MASSIF_JAVA_OPTS+=' -XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=240m'
fi
[ "$(ulimit -n)" -ge 4096 ] || ulimit -n 4096

say() { echo "$SECONDS s: $*" >&2; }
sql() { psql -XqAt -v ON_ERROR_STOP=1 "postgresql://massif@${hosts%%,*}/massif" "$@"; }

start() { # NODES
  say "starting $1 nodes"
  massif_start "$1"
  # Nodes on one host would gather the leases, and this measures a cluster that has spread.
  sql -c "SET CLUSTER SETTING allocator.home_nodes = 'false'"
  nodes=("${pids[@]}")
}

load() { # TABLE ROWS
  say "loading $2 rows"
  sql -c BEGIN -c "CREATE TABLE $1 (id int PRIMARY KEY, n bigint NOT NULL)" \
    -c "INSERT INTO $1 SELECT i, 0 FROM generate_series(1, $2) i" -c COMMIT -c "ANALYZE $1"
  sql -c "ALTER TABLE $1 SPLIT AT VALUES $(seq -s , -f '(%.0f)' 1 $(($2 / ranges + 1)) "$2")"
  printf '\\set id random(1, %d)\nSELECT n FROM %s WHERE id = :id;\n' "$2" "$1" >"$work/$1.read"
  printf '\\set id random(1, %d)\nUPDATE %s SET n = n + 1 WHERE id = :id;\n' "$2" "$1" >"$work/$1.update"
}

placement() { # TABLE
  sql -c "SELECT range_id, leaseholder, replicas FROM massif_internal.massif_ranges WHERE table_name = 'public.$1' ORDER BY 1"
}

# Until the allocator, which looks every 3 s or after a calm every 15 s, has left the table alone for one look.
await_placement() { # TABLE
  local limit=$((SECONDS + 45)) before='' now
  while now=$(placement "$1") && [ "$SECONDS" -lt "$limit" ] &&
    { [ "$now" != "$before" ] || [ "$(leaseholders "$1")" -lt $((${#nodes[@]} * 2 / 3)) ]; }; do
    before=$now
    sleep 4
  done
}

leaseholders() { # TABLE
  placement "$1" | cut -d '|' -f 2 | sort -u | grep -c .
}

# Sets 'micros' and 'rate' for a window that begins when all connections are at work.
run() { # SCRIPT CONNECTIONS SECONDS-BEFORE SECONDS [RATE-AT-EACH-NODE]
  local addresses i share ready clients=() limit=$((SECONDS + 120)) from to used count
  IFS=, read -ra addresses <<<"$hosts"
  rm -rf "$work/run" && mkdir "$work/run"
  for i in "${!addresses[@]}"; do
    share=$((($2 + ${#addresses[@]} - 1 - i) / ${#addresses[@]}))
    [ "$share" -gt 0 ] || continue
    pgbench -n -M prepared -c "$share" ${5:+-R "$5"} -T 3600 -f "$work/$1" -l --log-prefix "$work/run/$i" \
      "postgresql://massif@${addresses[i]}/massif?sslmode=disable" >"$work/pgbench$i.log" 2>&1 &
    clients+=($!)
  done
  pids=("${nodes[@]}" "${clients[@]}")
  # A client that has logged something has connected and prepared. It waits, or the others would hardly get that far.
  for ((ready = 0; ready < ${#clients[@]}; )); do
    [ "$SECONDS" -lt "$limit" ] || { echo "the clients do not get going" >&2; exit 1; }
    sleep 0.2
    ready=0
    for i in "${!clients[@]}"; do
      if [ -s "$work/run/$i.${clients[i]}" ]; then
        kill -STOP "${clients[i]}"
        ready=$((ready + 1))
      fi
    done
  done
  kill -CONT "${clients[@]}"
  sleep "$3"
  used=$(processor_micros "${nodes[@]}") from=$(date +%s%6N)
  sleep "$4"
  used=$(($(processor_micros "${nodes[@]}") - used)) to=$(date +%s%6N)
  kill -ALRM "${clients[@]}" # as at the end of -T
  for i in "${clients[@]}"; do wait "$i"; done
  pids=("${nodes[@]}")
  count=$(cat "$work"/run/* | awk -v from="$from" -v to="$to" \
    '$3 ~ /^[0-9]+$/ && $5 * 1e6 + $6 >= from && $5 * 1e6 + $6 < to {n++} END {print n + 0}')
  [ "$count" -gt 0 ] || { echo "no statement ended within the window" >&2; exit 1; }
  micros=$((used / count)) rate=$((count * 1000000 / (to - from)))
}

ratio() { awk -v a="$1" -v b="$2" 'BEGIN {printf "%.2f", a / b}'; }

measure() { # TABLE ROWS
  local level connections kind line used idle
  say "warming up"
  # The nodes share the cores, so more of them take longer to see as many statements.
  run "$1.update" $((8 * ${#nodes[@]})) 0 $((warm_up * ${#nodes[@]}))
  run "$1.read" $((8 * ${#nodes[@]})) 0 $(((warm_up * ${#nodes[@]} + 1) / 2))
  say "waiting for the leases to spread"
  await_placement "$1"
  say "measuring"
  used=$(processor_micros "${nodes[@]}")
  sleep 3
  idle=$((($(processor_micros "${nodes[@]}") - used) / 3000 / ${#nodes[@]}))
  for level in paced few many; do
    connections=$many_connections
    [ $level = many ] || connections=$((8 * ${#nodes[@]}))
    line="| ${#nodes[@]} | $2 | $connections$([ $level != paced ] || echo ', paced') |"
    for kind in read update; do
      if [ $level = paced ]; then
        run "$1.$kind" "$connections" 2 $((2 * window)) "${pace[$kind]}"
      else
        run "$1.$kind" "$connections" 1 "$window"
      fi
      : "${first[$level$kind]:=$micros}"
      line+=" $micros | $(ratio "$micros" "${first[$level$kind]}") | $rate |"
    done
    echo "$line $idle | $(leaseholders "$1") |" | tee -a "$work/table" >&2
    write
  done
}

# After each line, so that a run that is cut short leaves what it has.
write() {
  {
    echo "# Growth"
    echo
    echo "Made by \`benchmarks/src/main/sh/growth.sh\` on $(date -u +%F), $(massif_version). Machine: $(machine)."
    echo
    echo "pgbench reads or updates random rows by key, with prepared statements and its connections spread over all nodes."
    echo "Each table is split into $ranges ranges. Each figure is one window of $window s, a paced one of $((2 * window)) s."
    echo "Times are the processor time of all nodes together for one statement, idle work included, without the JVM's compiler threads."
    echo "Each size runs with 8 connections for each node and with $many_connections in all. A ratio is to the same run of the first size."
    echo "Paced clients send each node ${pace[read]} reads or ${pace[update]} updates a second, so the load grows with the nodes. The others send all they can, so each of nine nodes gets a third of the load that each of three gets."
    echo "The nodes ran with $compiler."
    echo
    echo "| nodes | rows | connections | read, µs | ratio | reads a second | update, µs | ratio | updates a second | idle node, ms a second | nodes with leases |"
    echo "|---|---|---|---|---|---|---|---|---|---|---|"
    cat "$work/table"
    echo
    echo "All nodes share the machine's cores, so the rates say nothing of how throughput grows with nodes."
    echo "docs/operations/capacity.md has the messages behind these times."
  } >"$out"
}

declare -A first
for size in $sizes; do
  start "$size"
  load small "$rows"
  measure small "$rows"
  if [ "$size" = 3 ] || [ -n "${FULL:-}" ]; then
    load large $((10 * rows))
    measure large $((10 * rows))
  fi
  massif_kill
done
say "wrote $out"
