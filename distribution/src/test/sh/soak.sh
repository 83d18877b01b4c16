#!/usr/bin/env bash
# Five secure nodes under TPC-C and a checked history, beside migrations, backups and a PostgreSQL subscriber. They begin
# as the last release, are upgraded and encrypted one by one, and are then killed, paused and cut off.
#
#   soak.sh LAST-RELEASE [SECONDS]   the launcher of the last release; how long the loads run (3600)
#
# It needs root for its network, PostgreSQL 15 and 8 GB of memory. MASSIF_KEEP_LOGS=1 keeps the logs of a run that passed.
# SOAK_PAUSES=N multiplies the pauses of the loads, migrations and backups, for a machine that they would saturate.
set -euo pipefail
here=$(dirname "${BASH_SOURCE[0]}")
if [ $# -lt 1 ] || [ $# -gt 2 ] || [ ! -x "$1" ] || [[ ! ${2:-1} =~ ^[1-9][0-9]*$ ]]; then
  sed -n '2,8s/^# \{0,1\}//p' "$0" >&2
  exit 2
fi
PATH=/usr/lib/postgresql/15/bin:$PATH
if [ "$(id -u)" != 0 ] || ! { command -v initdb && command -v ip && unshare --net true; } >/dev/null 2>&1; then
  echo "SKIPPED: the soak needs root, network namespaces and PostgreSQL 15"
  exit 0
fi
. "$here/faults.sh"
. "$here/soak/chores.sh"
. "$here/soak/subscriber.sh"
. "$here/soak/levels.sh"
. "$here/soak/stalls.sh"

last_release=$1
total_seconds=${2:-3600}
pauses=${SOAK_PAUSES:-1}
nodes=(1 2 3 4 5)
# Only a process that lives long can show a leak, so no fault kills these.
steady_nodes=(1 2)
# A fault outlasts the longest stall that is allowed, so the loads must go on while it lasts.
fault_seconds=10
recovery_seconds=10
disk_node=
heap_mib=768
security=(--certs "$work/certs")
encryption=()
export MASSIF_PASSWORD=soak PGPASSWORD=soak PGUSER=massif PGDATABASE=massif PGCONNECT_TIMEOUT=3
export PGSSLMODE=verify-full PGSSLROOTCERT=$work/certs/ca.crt

# The heap is resident from the start, so that the rest of the resident set is native memory.
start_node() { # NUMBER
  local jvm="-Xms${heap_mib}m -Xmx${heap_mib}m -XX:+AlwaysPreTouch"
  jvm+=" -Xlog:gc,safepoint:file=$work/gc$1.$((${runs[$1]:-0} + 1)).txt:utctime:filecount=0"
  # History expires within the run, so that its collection is part of the load.
  MASSIF_JAVA_OPTS="$jvm ${SOAK_JAVA_OPTS:-}" launch_node "$1" "${encryption[@]}" \
    --cache 96MiB --gc-ttl 10m --range-split-bytes 32MiB --log-level info
}

admin() { # COMMAND...
  "$massif" "$@" --rpc "${rpc[1]}" "${security[@]}"
}

sql() { # OPTIONS of psql
  psql -X -qAt -v ON_ERROR_STOP=1 -v VERBOSITY=verbose -h "$(hosts)" -p 7432 "$@"
}

hosts() {
  printf '%s\n' "${sql[@]%:*}" | shuf | paste -sd,
}

await_health() { # NUMBER
  local deadline=$((SECONDS + 120))
  until [[ $(http_get "${http[$1]}" /health 2>/dev/null) == HTTP/1.?' 200'* ]]; do
    [ "$SECONDS" -lt "$deadline" ] || fail "node $1 is not healthy after 120 s"
    sleep 0.5
  done
}

replace_node() { # NUMBER: as an operator does
  stop_node "$1"
  start_node "$1"
  wait_ready "$1"
  await_health "$1"
}

# Two nodes reach each other and the clients, but not the other three.
fault_halves() { # NODE
  local action inside outside minority=("$1" "$(other "$1")")
  for action in add del; do
    for inside in "${minority[@]}"; do
      for outside in "${nodes[@]}"; do
        [[ " ${minority[*]} " != *" $outside "* ]] || continue
        ip netns exec "$bridge-$inside" ip route "$action" blackhole "${sql[$outside]%:*}/32"
        ip netns exec "$bridge-$outside" ip route "$action" blackhole "${sql[$inside]%:*}/32"
      done
    done
    [ "$action" = del ] || sleep "$fault_seconds"
  done
}

rotate_key() {
  local node
  "$massif" node generate-key "$work/new.key" >/dev/null
  cat "$work/new.key" "$work/store.key" >"$work/both.key"
  cp "$work/both.key" "$work/store.key"
  for node in $(sql -c 'SELECT node_id FROM massif_internal.massif_nodes'); do admin node rotate-key "$node"; done
  mv "$work/new.key" "$work/store.key"
}

event() { # NAME NODE COMMAND
  require_helpers
  require_nodes
  echo "$(date -u +%T) $1 $2"
  timed "$1" "${@:3}"
  echo "$2" >>"$work/fault-nodes"
  sleep "$recovery_seconds"
}

inflict() { # FAULT
  local node=$((RANDOM % ${#nodes[@]} + 1))
  while [ "$1" = kill ] && [[ " ${steady_nodes[*]} " == *" $node "* ]]; do node=$(other "$node"); done
  event "$1" "$node" "fault_$1" "$node"
}

step "the last release"
make_network
"$last_release" cert create-ca "${security[@]}" >/dev/null
"$last_release" cert create-node "${sql[@]%:*}" "${security[@]}" >/dev/null
for i in "${nodes[@]}"; do
  launcher[i]=$last_release
  start_node "$i"
done
massif=$last_release initialise "${security[@]}" >/dev/null
for i in "${nodes[@]}"; do wait_ready "$i"; done
url="$(jdbc_url)?sslmode=verify-full&sslrootcert=$PGSSLROOTCERT&socketTimeout=30&massif.connectionsTogether=1"
"$massif" workload tpcc --url "$url" --init --warehouses 2 --shrink "${SOAK_SHRINK:-1}" --seconds 0 >"$work/tpcc.log" 2>&1 ||
  fail "tpcc --init: $(tail -3 "$work/tpcc.log")"
# The pauses leave the processors some room: on a machine that is always busy, every stall has that cause.
export MASSIF_JAVA_OPTS='-Xmx1500m -XX:TieredStopAtLevel=1 -XX:+UseSerialGC'
start_load tpcc --url "$url" --connections 4 --pause $((250 * pauses)) --faults --gaps "$work/tpcc.gaps"
start_load append --url "$url" --connections 4 --pause $((80 * pauses)) --check --edn "$work/history.edn" --gaps "$work/append.gaps"
until grep -qs '^running' "$work/append.log"; do require_helpers && sleep 0.5; done
end=$((SECONDS + total_seconds))
: >"$work/faults"
watch_stalls tpcc append
subscribe
start_chores
passed "loads, migrations, backups and the subscriber run"

step "upgrade"
for i in "${nodes[@]}"; do
  launcher[i]=$massif
  event upgrade "$i" replace_node "$i"
  [ "$i" != 3 ] || for fault in pause kill; do inflict "$fault"; done
done
event finalize all admin node finalize
passed "five nodes, with faults while the releases were mixed"

step "encryption"
"$massif" node generate-key "$work/store.key" >/dev/null
encryption=(--store-key-file "$work/store.key")
for i in "${nodes[@]}"; do event encryption "$i" replace_node "$i"; done
passed "five nodes"

step "faults"
watch_levels $((end - SECONDS))
for ((round = 0; round == 0 || SECONDS < end; round++)); do
  [ $((round % 10)) != 0 ] || event rotation all rotate_key
  for fault in kill pause isolate link halves; do inflict "$fault"; done
done
for i in "${nodes[@]}"; do await_health "$i"; done
stop_watching_levels
finish_loads migrations backups tpcc append
passed "$(wc -l <"$work/faults") faults and restarts"
grep -h '^append:\|^tpcc: [^0-9]\|^tpmC\|conditions' "$work/append.log" "$work/tpcc.log"

step "copies"
check_chores
check_subscriber
check_restore
problems=$(sql -c "CHECK TABLE $(tables | paste -sd,)")
[ -z "$problems" ] || fail "CHECK TABLE: $problems"
admin range check >"$work/replicas.log" 2>&1 || fail "the replicas differ: $(cat "$work/replicas.log")"
passed "the subscriber, a restored backup, indexes and replicas agree with the tables"

# Each of the three reports all that it finds, since another run takes an hour.
step "reports"
status=0
report_levels || status=1
report_stalls tpcc append || status=1
! grep -a -A3 ' ERROR ' "$work"/node*.log | head -40 | grep . || status=1
[ "$status" = 0 ] || fail "see the reports above"
passed "memory, threads and files level off; each stall above $stall_seconds_max s has a known cause; no error in the logs"
