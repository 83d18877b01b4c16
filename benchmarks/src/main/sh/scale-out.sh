#!/usr/bin/env bash
# Transfers on three nodes and on six, with one tenant for each node and every node held to the same share of a core.
# Fails if six nodes gain less than 1.6 times. Needs Linux, root for the control groups, psql and pgbench.
#
#   benchmarks/src/main/sh/scale-out.sh
#
# SHARE_PERCENT: of a core, for each node (25). WINDOW: seconds (10).
set -euo pipefail
[ $# = 0 ] || { sed -n '2,7s/^# \{0,1\}//p' "$0" >&2; exit 2; }
# shellcheck source=servers.sh
. "$(dirname "${BASH_SOURCE[0]}")/servers.sh"
share=${SHARE_PERCENT:-25}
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

url() { # TENANT
  local addresses
  IFS=, read -ra addresses <<<"$hosts"
  echo "postgresql://massif@${addresses[$1 % ${#addresses[@]}]}/tenant$1?sslmode=disable"
}

sql() { psql -XqAt -v ON_ERROR_STOP=1 "$@"; }

load() { # TENANT
  sql "postgresql://massif@${hosts%%,*}/massif" -c "CREATE DATABASE tenant$1"
  sql "$(url "$1")" -c 'CREATE TABLE account (id int PRIMARY KEY, balance bigint NOT NULL)' \
    -c 'ALTER TABLE account SPLIT AT VALUES (0)' \
    -c "INSERT INTO account SELECT i, 0 FROM generate_series(1, $accounts) i" >/dev/null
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

# Prints the transfers a second of all tenants.
run() { # SECONDS
  local tenant client clients=()
  for ((tenant = 0; tenant < tenants; tenant++)); do
    pgbench -n -M prepared -c "$connections" -T "$1" --max-tries 0 -f "$work/transfer" "$(url "$tenant")" \
      >"$work/pgbench$tenant.log" 2>&1 &
    clients+=($!)
  done
  for client in "${clients[@]}"; do wait "$client" || return; done
  awk '/^tps/ {sum += $3} END {printf "%d\n", sum}' "$work"/pgbench*.log
}

are_at_home() {
  local tenant node
  for ((tenant = 0; tenant < tenants; tenant++)); do
    node=$(massif_node_id "$tenant")
    [ "$(sql "$(url "$tenant")" -c "SELECT leaseholder FROM massif_ranges_of('account') WHERE start_key = '(0)'")" = "$node" ] ||
      return
  done
}

# Until the allocator has moved each tenant's lease to the node of its clients.
warm_up() {
  local limit=$((SECONDS + 180))
  run 20 >/dev/null
  until are_at_home; do
    [ "$SECONDS" -lt "$limit" ] || { echo "the leases do not follow the clients" >&2; exit 1; }
    run 10 >/dev/null
  done
}

# Sets 'rate' to the median of three windows.
measure() { # NODES
  local tenant pid used began tenants=$1
  massif_start "$1"
  for ((tenant = 0; tenant < tenants; tenant++)); do load "$tenant"; done
  warm_up
  for pid in "${pids[@]}"; do limit "$pid"; done
  used=$(processor_micros "${pids[@]}") began=$(date +%s%6N)
  for _ in 1 2 3; do run "$window"; done >"$work/rates"
  used=$((($(processor_micros "${pids[@]}") - used) * 100 / ($(date +%s%6N) - began) / $1))
  rate=$(sort -n "$work/rates" | sed -n 2p)
  echo "$1 nodes: $rate transfers a second (windows: $(xargs <"$work/rates")); a node used $used% of a core"
  for ((tenant = 0; tenant < tenants; tenant++)); do
    [ "$(sql "$(url "$tenant")" -c 'SELECT sum(balance) FROM account')" = 0 ] ||
      { echo "the balances of tenant $tenant do not add up" >&2; exit 1; }
  done
  massif_kill
}

echo "$(massif_version); $(machine); each node gets $share% of a core"
measure 3
of_three=$rate
measure 6
awk -v three="$of_three" -v six="$rate" 'BEGIN {printf "gain: %.2f\n", six / three; exit six < 1.6 * three}'
