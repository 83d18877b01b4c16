#!/usr/bin/env bash
# Faults on real processes while two loads run through the JDBC driver: transfers (conserved, none lost) and appends to
# lists, whose history is checked for strict serializability. Faults: kill -9, SIGSTOP for longer than a lease, a node cut
# off, one link of three cut, a link slowed down, a full disk. Ends with a table of the longest unavailability per fault.
#
#   distribution/src/test/sh/chaos.sh                     each fault once, about a minute and a half
#   CHAOS_SECONDS=3600 distribution/src/test/sh/chaos.sh  faults at random for an hour
#
# CHAOS_NODES: processes (3). CHAOS_FAULTS: which ones. Without root everything runs on loopback, and the faults of network
# and disk are skipped. Delays take netem, or the packages vde-switch and vde-wirefilter.
# MASSIF names another massif script. MASSIF_KEEP_LOGS=1 keeps the logs of a run that passed.
set -euo pipefail
# shellcheck source=distribution/src/test/sh/faults.sh
. "$(dirname "${BASH_SOURCE[0]}")/faults.sh"

total_seconds=${CHAOS_SECONDS:-0}
read -ra faults <<<"${CHAOS_FAULTS:-kill pause isolate link delay disk}"
read -ra nodes <<<"$(seq -s ' ' 1 "${CHAOS_NODES:-3}")"
fault_seconds=3
recovery_seconds=4
disk_node=${nodes[-1]}

inflict() { # FAULT NODE
  require_helpers
  require_nodes
  timed "$1" "fault_$1" "$2"
  sleep "$recovery_seconds"
}

run_faults() { # END
  local round=0
  while :; do
    for fault in "${faults[@]}"; do
      is_skipped "$fault" && continue
      [ "$total_seconds" = 0 ] || [ "$SECONDS" -lt "$1" ] || return 0
      if [ "$total_seconds" = 0 ]; then
        inflict "$fault" $((round % ${#nodes[@]} + 1))
      else
        inflict "${fault}" $((RANDOM % ${#nodes[@]} + 1))
      fi
      round=$((round + 1))
    done
    [ "$total_seconds" != 0 ] || return 0
  done
}

step "chaos"
make_network
make_disk
for i in "${nodes[@]}"; do start_node "$i"; done
initialise >/dev/null
for i in "${nodes[@]}"; do wait_ready "$i"; done
# The driver spreads the clients over the nodes: a node that hangs need not look like a cluster that does.
url="$(jdbc_url)?socketTimeout=20&massif.connectionsTogether=1"
"$massif" workload bank --url "$url" --init --accounts 1000 --ranges 3 --seconds 0 >"$work/bank.log" 2>&1 ||
  fail "bank --init: $(tail -3 "$work/bank.log")"
start_load bank --url "$url" --accounts 1000 --connections 4
start_load append --url "$url" --connections 4 --check --edn "$work/history.edn" --gaps "$work/gaps"
until grep -qs '^running' "$work/append.log"; do require_helpers && sleep 0.5; done
sleep 4
: >"$work/faults"
run_faults $((SECONDS + total_seconds))
finish_loads append bank
require_nodes
grep -h '^append:\|^bank:' "$work/append.log" "$work/bank.log"
fault_table "$work/gaps" | tee "$root/distribution/target/chaos.md" 2>/dev/null
echo "full disk: the node stopped by itself $disk_stops times of $(grep -c ^disk "$work/faults")"
passed "$(wc -l <"$work/faults") faults; skipped:${skipped:- none}; history strictly serializable, bank conserved"
