#!/usr/bin/env bash
# Six nodes in three zones, each node in a network namespace, with delay between the zones.
#
#   distribution/src/test/sh/placement.sh [STEP...]     cut, kill and load if none is named
#
#   cut    clients in all zones make transfers; zone a, which has the oracle and the accounts' leases, is cut off silently
#   kill   the same, but the zone's nodes get SIGKILL
#   load   reads of which nine in ten go to 2 % of a table must even out over the nodes, and then nothing may move
#   regions   runs alone: each zone is a region; measures statements from each, and the loss of one (placement/regions.sh)
#
# Needs root, psql, pgbench, and netem or the packages vde-switch and vde-wirefilter; skipped without.
# ZONE_DELAY_MS: from a zone to the middle of the network (2, or 8 for regions); a round trip between zones takes four times that.
# STALL_MS_MAX: the longest that one transfer in another zone may take, retries included (3000).
# MASSIF names another massif script. MASSIF_KEEP_LOGS=1 keeps the logs of a run that passed.
set -euo pipefail
steps=${*:-load cut kill}
for name in $steps; do
  [[ $name =~ ^(cut|kill|load)$ || $steps = regions ]] || { echo "unknown step, or one that runs alone: $name" >&2; exit 2; }
done
[ "$steps" != regions ] || ZONE_DELAY_MS=${ZONE_DELAY_MS:-8}
if [ -z "${PLACEMENT_OWN_NETWORK:-}" ]; then
  for program in ip psql pgbench; do
    command -v $program >/dev/null || { echo "SKIPPED: $program is missing"; exit 0; }
  done
  unshare --net true 2>/dev/null || { echo "SKIPPED: network namespaces need root"; exit 0; }
  [ -n "${MASSIF:-}" ] || "$(dirname "${BASH_SOURCE[0]}")/../../../../massif" build # Maven reaches nothing from there
  # With mounts of its own too, so that the nodes' namespaces end with the script, however it ends.
  PLACEMENT_OWN_NETWORK=yes exec unshare --net --mount bash "${BASH_SOURCE[0]}" "$@"
fi
mkdir -p /run/netns
mount -t tmpfs tmpfs /run/netns
ip link set lo up
# Six optimising compilers would take the processors of a small machine for minutes.
export MASSIF_JAVA_OPTS=${MASSIF_JAVA_OPTS:--Xmx400m -XX:TieredStopAtLevel=1}
# shellcheck source=distribution/src/test/sh/cluster.sh
. "$(dirname "${BASH_SOURCE[0]}")/cluster.sh"
# shellcheck source=distribution/src/test/sh/placement/network.sh
. "$root/distribution/src/test/sh/placement/network.sh"
# shellcheck source=distribution/src/test/sh/placement/regions.sh
. "$root/distribution/src/test/sh/placement/regions.sh"

nodes=(1 2 3 4 5 6)
accounts=100
stall_max=${STALL_MS_MAX:-3000}
export PGUSER=massif PGDATABASE=massif PGPORT=7432 PGSSLMODE=disable PGOPTIONS='-c client_min_messages=warning'

start_node() { # NUMBER
  local region=eu
  [ "$steps" != regions ] || region=$(zone_of "$1")
  runs[$1]=$((${runs[$1]:-0} + 1))
  MASSIF_INSECURE_LISTEN=yes ip netns exec "zone-node$1" "$massif" start --data "$work/data$1" --sql "${sql[$1]}" \
    --rpc "${rpc[$1]}" --http "${http[$1]}" --join "$(join_list)" --locality "region=$region,zone=$(zone_of "$1")" \
    --log-level warn,cluster.allocator=info "${security[@]}" >"$work/node$1.${runs[$1]}.log" 2>&1 &
  pid[$1]=$!
}

ask() { # SQL...: in zone c
  local commands=()
  for each; do commands+=(-c "$each"); done
  ip netns exec zone-node6 psql -h "$subnet.6" -XAtq -v ON_ERROR_STOP=1 "${commands[@]}"
}

await_conformance() {
  local deadline=$((SECONDS + 90)) left
  while left=$(ask 'TABLE massif_internal.massif_placement_violations' \
    "SELECT range_id, state FROM massif_internal.massif_ranges WHERE state <> 'ok' OR leaseholder IS NULL") ||
    fail "the views cannot be read"; [ -n "$left" ]; do
    [ "$SECONDS" -lt "$deadline" ] || fail "ranges do not conform: $left"
    sleep 1
  done
}

# One pgbench beside each node. Their process ids are pid[11] to pid[16], and so they end with the nodes.
start_clients() { # SCRIPT OPTIONS...
  for i in "${nodes[@]}"; do
    ip netns exec "zone-node$i" pgbench -h "$subnet.$i" -n -M prepared -f "$1" -D node="$i" \
      --random-seed="$i" -l --log-prefix="$work/$step_name$i" "${@:2}" >"$work/$step_name-client$i.log" 2>&1 &
    pid[10 + i]=$!
  done
}

# A node's first statements take seconds, which is no stall.
warm_up() { # SCRIPT
  start_clients "$1" -t 20 --max-tries=100
  for i in "${nodes[@]}"; do
    wait "${pid[10 + i]}" || fail "warm-up: $(tail -3 "$work/$step_name-client$i.log")"
    rm "$work/$step_name$i".*
  done
}

# Those that have not run yet, or were killed.
start_nodes() {
  for i in "${nodes[@]}"; do [ -n "${pid[$i]:-}" ] || start_node "$i"; done
}

make_bank() {
  ask 'DROP TABLE IF EXISTS accounts, transfers' \
    'CREATE TABLE accounts (id INT PRIMARY KEY, balance BIGINT NOT NULL)' \
    'CREATE TABLE transfers (id UUID PRIMARY KEY DEFAULT gen_random_uuid(), node INT, source INT, target INT)' \
    "INSERT INTO accounts SELECT generate_series(1, $accounts), 0" \
    "ALTER TABLE accounts SPLIT AT VALUES ($((accounts / 2 + 1)))" \
    "ALTER RANGE default CONFIGURE ZONE USING lease_preferences = '[[+zone=a]]'" \
    "ALTER TABLE transfers CONFIGURE ZONE USING lease_preferences = '[[+zone=b]]'"
  cat >"$work/transfer.sql" <<SQL
\set source random(1, $accounts / 2)
\set target random($accounts / 2 + 1, $accounts)
BEGIN;
UPDATE accounts SET balance = balance - 1 WHERE id = :source;
UPDATE accounts SET balance = balance + 1 WHERE id = :target;
INSERT INTO transfers (node, source, target) VALUES (:node, :source, :target);
COMMIT;
\sleep 50 ms
SQL
}

# Each acknowledged transfer is stored, at most one more for a client that was lost, and the balances follow from them.
check_bank() {
  local acknowledged stored wrong
  for i in "${nodes[@]}"; do
    acknowledged=$(awk '$3 ~ /^[0-9]+$/ { n++ } END { print n + 0 }' "$work/$step_name$i".*)
    stored=$(ask "SELECT count(*) FROM transfers WHERE node = $i")
    [ "$acknowledged" -gt 0 ] && [ "$stored" -ge "$acknowledged" ] && [ "$stored" -le $((acknowledged + (i <= 2))) ] ||
      fail "node $i acknowledged $acknowledged transfers, and $stored are stored"
  done
  wrong=$(ask 'SELECT count(*) FROM accounts a WHERE balance <>
    (SELECT count(*) FROM transfers WHERE target = a.id) - (SELECT count(*) FROM transfers WHERE source = a.id)')
  [ "$wrong" = 0 ] || fail "$wrong balances do not follow from the transfers"
}

lose_zone() { # HOW
  local oracle lost_at stall
  make_bank
  await_conformance
  oracle=$(ask 'SELECT leaseholder FROM massif_internal.massif_ranges WHERE range_id = 1')
  [ "$(ask "SELECT zone FROM massif_internal.massif_nodes WHERE node_id = $oracle")" = a ] || fail "the oracle is not in zone a"
  warm_up "$work/transfer.sql"
  ask 'DELETE FROM transfers' 'UPDATE accounts SET balance = 0'
  start_clients "$work/transfer.sql" -T 10 --max-tries=100
  sleep 4
  lost_at=$(date +%s.%N)
  if [ "$1" = cut ]; then cut_zone a; else kill_node 1 && kill_node 2; fi
  for i in 3 4 5 6; do
    wait "${pid[10 + i]}" || fail "a client of node $i got an error: $(grep -m1 error "$work/$step_name-client$i.log")"
  done
  join_zone a
  for i in 1 2; do wait "${pid[10 + i]}" || true; done
  for i in "${nodes[@]}"; do unset "pid[10 + i]"; done
  # A line of pgbench's log has the microseconds that a transfer took, and the second at which it ended.
  stall=$(awk -v since="$lost_at" '$5 + $6 / 1e6 > since && $3 > most { most = $3 } END { printf "%d", most / 1000 }' \
    "$work/$step_name"[3-6].*)
  check_bank
  [ "$stall" -gt 0 ] && [ "$stall" -lt "$stall_max" ] || fail "a transfer in another zone took $stall ms"
  passed "$(ask 'SELECT count(*) FROM transfers') transfers, none lost; the longest in another zone took $stall ms"
}

layout() { ask 'SELECT range_id, leaseholder, replicas FROM massif_internal.massif_ranges ORDER BY 1'; }

# The busiest node's requests per second, in percent of the mean.
peak() {
  ask 'SELECT coalesce((100 * 6 * max(n) / nullif(sum(n), 0))::int, 0) FROM
    (SELECT sum(requests_per_second) AS n FROM massif_internal.massif_hot_ranges GROUP BY leaseholder) AS nodes'
}

skewed_load() {
  local rest=25 begun moved first last now
  # The thresholds are as much lower than the defaults as this load is than a real one.
  ask 'DROP TABLE IF EXISTS skewed' 'ALTER RANGE default CONFIGURE ZONE DISCARD' \
    'CREATE TABLE skewed (id INT PRIMARY KEY, v INT)' 'INSERT INTO skewed SELECT generate_series(1, 10000), 0' \
    "SET CLUSTER SETTING range.split_load = '40'" "SET CLUSTER SETTING allocator.load_patience = '2s'"
  printf '%s\n' '\set id random(1, CASE WHEN random(1, 10) = 1 THEN 10000 ELSE 200 END)' \
    'SELECT v FROM skewed WHERE id = :id;' >"$work/read.sql"
  warm_up "$work/read.sql"
  start_clients "$work/read.sql" -T 600 -c 4 -R 120 -L 200
  sleep 3
  first=$(peak) last=$(layout) begun=$SECONDS moved=$SECONDS
  while [ $((SECONDS - moved)) -lt $rest ] || [ "$(peak)" -gt 150 ]; do
    [ $((SECONDS - begun)) -lt 300 ] || fail "no rest with an even load; the busiest node has $(peak) % of the mean"
    sleep 2
    now=$(layout)
    if [ "$now" != "$last" ]; then
      last=$now moved=$SECONDS
      echo "  after $((moved - begun)) s: $(wc -l <<<"$now") ranges in all, the busiest node has $(peak) % of the mean"
    fi
  done
  await_conformance
  passed "the busiest node went from $first % to $(peak) % of the mean in $((moved - begun)) s," \
    "with $(ask "SELECT count(*) FROM massif_ranges_of('skewed')") ranges; then nothing moved for $((SECONDS - moved)) s"
  for i in "${nodes[@]}"; do
    kill "${pid[10 + i]}" || fail "a client of node $i ended early: $(tail -3 "$work/load-client$i.log")"
    unset "pid[10 + i]"
  done
  ask 'RESET CLUSTER SETTING range.split_load' 'RESET CLUSTER SETTING allocator.load_patience'
}

step start
make_network
start_nodes
initialise >/dev/null
for i in "${nodes[@]}"; do wait_ready "$i"; done
await_conformance
round_trip=$(round_trip_millis)
passed "every range is in three zones; a round trip between zones takes $round_trip ms"
for name in $steps; do
  step "$name"
  start_nodes
  for i in "${nodes[@]}"; do wait_ready "$i"; done
  case $name in
    load) skewed_load ;;
    regions) measure_regions ;;
    *) lose_zone "$name" ;;
  esac
done
