#!/usr/bin/env bash
# Transfers on three nodes and on six, with one tenant for each node and every node held to the same share of a core.
# Both clusters run at once, since a share buys less when the machine is busier, and its speed changes by the minute.
# Fails if six nodes gain less than 1.6 times. Needs Linux, root for the control groups, psql and pgbench.
#
#   benchmarks/src/main/sh/scale-out.sh
#
# SHARE_PERCENT: of a core, for each node (15). WINDOW: seconds (10).
set -euo pipefail
[ $# = 0 ] || { sed -n '2,8s/^# \{0,1\}//p' "$0" >&2; exit 2; }
# shellcheck source=servers.sh
. "$(dirname "${BASH_SOURCE[0]}")/servers.sh"
share=${SHARE_PERCENT:-15}
window=${WINDOW:-10}
connections=32
accounts=20000
period_micros=100000
export MASSIF_MEMORY=2GiB
# The optimising compiler would take the nodes' small shares for many minutes.
export MASSIF_JAVA_OPTS="${MASSIF_JAVA_OPTS:-} -XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=240m"

groups=/sys/fs/cgroup
[ -f "$groups/cgroup.controllers" ] || groups+=/cpu
[ -w "$groups" ] || { echo "cannot make control groups in $groups" >&2; exit 1; }

limit() { # PID
  local group=$groups/massif-$1 quota=$((period_micros * share / 100))
  mkdir "$group"
  empty_directories+=("$group")
  if [ -f "$group/cpu.max" ]; then
    echo "$quota $period_micros" >"$group/cpu.max"
  else
    echo "$period_micros" >"$group/cpu.cfs_period_us"
    echo "$quota" >"$group/cpu.cfs_quota_us"
  fi
  echo "$1" >"$group/cgroup.procs"
}

sql() { psql -XqAt -v ON_ERROR_STOP=1 "$@"; }

# For each tenant: its URL, the id of the node there, and the size of its cluster.
urls=() homes=() sizes=()

start_cluster() { # NODES
  local work=$work/cluster$1 addresses node
  mkdir "$work"
  massif_start "$1"
  IFS=, read -ra addresses <<<"$hosts"
  for node in "${!addresses[@]}"; do
    urls+=("postgresql://massif@${addresses[node]}/tenant$node?sslmode=disable")
    homes+=("$(massif_node_id "$node")")
    sizes+=("$1")
    sql "postgresql://massif@${addresses[0]}/massif" -c "CREATE DATABASE tenant$node"
    sql "${urls[-1]}" -c 'CREATE TABLE account (id int PRIMARY KEY, balance bigint NOT NULL)' \
      -c 'ALTER TABLE account SPLIT AT VALUES (0)' \
      -c "INSERT INTO account SELECT i, 0 FROM generate_series(1, $accounts) i" >/dev/null
  done
}

cat >"$work/transfer" <<SCRIPT
\\set payer random(1, $accounts / 2)
\\set payee random($accounts / 2 + 1, $accounts)
BEGIN;
UPDATE account SET balance = balance - 1 WHERE id = :payer;
UPDATE account SET balance = balance + 1 WHERE id = :payee;
SELECT balance FROM account WHERE id = :payer;
COMMIT;
SCRIPT

run() { # SECONDS
  local tenant client clients=()
  for tenant in "${!urls[@]}"; do
    pgbench -n -M prepared -c "$connections" -T "$1" --max-tries 0 -f "$work/transfer" "${urls[tenant]}" \
      >"$work/pgbench${sizes[tenant]}-$tenant.log" 2>&1 &
    clients+=($!)
  done
  for client in "${clients[@]}"; do wait "$client"; done
}

# Prints the transfers a second of a cluster in the last run.
rate() { # NODES
  awk '/^tps/ {sum += $3} END {printf "%d\n", sum}' "$work/pgbench$1"-*.log
}

are_at_home() {
  local tenant query="SELECT leaseholder FROM massif_ranges_of('account') WHERE start_key = '(0)'"
  for tenant in "${!urls[@]}"; do
    [ "$(sql "${urls[tenant]}" -c "$query")" = "${homes[tenant]}" ] || return
  done
}

# Until the allocator has moved each tenant's lease to the node of its clients.
warm_up() {
  local limit=$((SECONDS + 240))
  run 60
  until are_at_home; do
    [ "$SECONDS" -lt "$limit" ] || { echo "the leases do not follow the clients" >&2; exit 1; }
    run 10
  done
}

measure() {
  local three six began
  three=$(processor_micros "${pids[@]:0:3}") six=$(processor_micros "${pids[@]:3}") began=$(date +%s%6N)
  for _ in 1 2 3 4 5; do
    run "$window"
    echo "$(rate 3) $(rate 6)" |
      awk '{printf "%.2f times: %d transfers a second on three nodes, %d on six\n", $2 / $1, $1, $2}' | tee -a "$work/gains"
  done
  local percent=$((($(date +%s%6N) - began) / 100))
  echo "three nodes used $((($(processor_micros "${pids[@]:0:3}") - three) / percent))% of a core," \
    "six used $((($(processor_micros "${pids[@]:3}") - six) / percent))%"
}

echo "$(massif_version); $(machine); each node gets $share% of a core"
start_cluster 3
start_cluster 6
warm_up
for pid in "${pids[@]}"; do limit "$pid"; done
measure
for url in "${urls[@]}"; do
  [ "$(sql "$url" -c 'SELECT sum(balance) FROM account')" = 0 ] || { echo "the balances at $url do not add up" >&2; exit 1; }
done
sort -n "$work/gains" | awk 'NR == 3 {print "the median gain is " $1; exit $1 < 1.6}'
