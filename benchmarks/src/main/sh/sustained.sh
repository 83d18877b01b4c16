#!/usr/bin/env bash
# pgbench at scale 10 on three nodes for half an hour, and then through kills of the node that serves it. Prints the rate
# of each minute and the pause after each kill. Fails if the last minute has less than 0.7 of the best one's rate, if a
# pause exceeds 1.5 s, or if the balances disagree. Needs psql and pgbench.
#
#   benchmarks/src/main/sh/sustained.sh [MINUTES]
set -euo pipefail
minutes=${1:-30}
[[ $# -le 1 && $minutes =~ ^[1-9][0-9]*$ ]] || { sed -n '2,6s/^# \{0,1\}//p' "$0" >&2; exit 2; }
# shellcheck source=servers.sh
. "$(dirname "${BASH_SOURCE[0]}")/servers.sh"
status=0

url() { echo "postgresql://massif@${addresses[$1]}/massif"; }
bench() { pgbench -n -M prepared --max-tries 0 "${@:2}" "$(url "$1")"; }

keep_going() {
  bench 0 -c 8 -T $((minutes * 60 + 1)) -P 60 2>&1 | tee "$work/pgbench.log"
  awk '/^progress/ {last = $4; if ($4 > best) best = $4}
    END {printf "the last minute has %.2f of the best rate\n", last / best; exit last < 0.7 * best}' \
    "$work/pgbench.log" || status=1
}

holds_branches() { # NODE
  [ "$(psql -XAt "$(url "$1")" -c "SELECT DISTINCT leaseholder FROM massif_ranges_of('pgbench_branches')")" = \
    "$(massif_node_id "$1")" ]
}

# The node's own clients draw the leases and the oracle to it, and die with it. One client of another node goes on.
kill_home() { # NODE
  local survivor own
  rm -f "$work"/commits.*
  bench "$1" -c 8 -T 100 >/dev/null 2>&1 &
  own=$!
  sleep 15
  until holds_branches "$1"; do
    kill -0 "$own" || { echo "the leases do not follow the clients" >&2; exit 1; }
    sleep 2
  done
  bench $((($1 + 1) % 3)) -c 1 -T 7 -l --log-prefix "$work/commits" >"$work/survivor.log" 2>&1 &
  survivor=$!
  sleep 2
  holds_branches "$1"
  kill -KILL "${pids[$1]}"
  wait "${pids[$1]}" "$own" 2>/dev/null || true
  wait "$survivor"
  awk -v node="$1" '$3 !~ /^[0-9]+$/ {failed++} $3 + 0 > longest {longest = $3}
    END {printf "kill of node %d: the longest transaction took %.2f s, %d failed\n", node + 1, longest / 1e6, failed
      exit failed || longest > 1.5e6}' "$work"/commits.* || status=1
  massif_launch_node "$1"
  pids[$1]=$!
  massif_await
}

echo "$(massif_version); $(machine)"
massif_start 3
IFS=, read -ra addresses <<<"$hosts"
pgbench -i -q -s 10 "$(url 0)" >"$work/load.log" 2>&1
keep_going
for node in 0 1 2; do kill_home "$node"; done
[ "$(psql -XAt "$(url 0)" -c 'SELECT count(*) FROM (
  SELECT sum(abalance) FROM pgbench_accounts UNION SELECT sum(tbalance) FROM pgbench_tellers UNION
  SELECT sum(bbalance) FROM pgbench_branches UNION SELECT sum(delta) FROM pgbench_history) AS sums')" = 1 ] ||
  { echo "the balances disagree" >&2; exit 1; }
echo "the balances agree"
exit "$status"
