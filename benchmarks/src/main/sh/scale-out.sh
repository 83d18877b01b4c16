#!/usr/bin/env bash
# TPC-C, with its remote transactions, on real processes: the processor time of the busiest node for each transaction,
# on three nodes and on six. Warehouses and clients grow with the nodes. Needs Linux, psql and curl.
#
#   benchmarks/src/main/sh/scale-out.sh [--layouts plain,grouped] [--nodes 3,6] [--warehouses 1] [--shrink 100]
#     [--warm-up 60] [--seconds 30] [--pause 500]
#
# A node has so many warehouses, and four clients that pause so many milliseconds between transactions. Choose a pause
# at which the largest cluster leaves the machine partly idle, so that the nodes of all sizes run at about one rate.
set -euo pipefail
layouts=plain,grouped sizes=3,6 warehouses=1 shrink=100 warm_up=60 seconds=30 pause=500
usage() {
  sed -n '2,9s/^# \{0,1\}//p' "$0" >&2
  exit 2
}
while [ $# -gt 0 ]; do
  [ $# -gt 1 ] || usage
  case $1 in
    --layouts) layouts=$2 ;;
    --nodes) sizes=$2 ;;
    --warehouses) warehouses=$2 ;;
    --shrink) shrink=$2 ;;
    --warm-up) warm_up=$2 ;;
    --seconds) seconds=$2 ;;
    --pause) pause=$2 ;;
    *) usage ;;
  esac
  shift 2
done
# shellcheck source=servers.sh
. "$(dirname "${BASH_SOURCE[0]}")/servers.sh"
clients_per_node=4
export MASSIF_MEMORY=${MASSIF_MEMORY:-2GiB}
# Six JVMs on a small machine would need many minutes for the optimising compiler, and the sizes would be compared at
# different stages of it. With the first compiler alone, code stops changing within the warm-up.
export MASSIF_JAVA_OPTS=${MASSIF_JAVA_OPTS:--XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=240m}
MASSIF_JAVA_OPTS+=' -XX:-UseDynamicNumberOfCompilerThreads'
# The nodes stand for machines, so the allocator shall not treat them as one host.
balance="SET CLUSTER SETTING allocator.balance_load = 'on'"

sql() { psql -XqAt -v ON_ERROR_STOP=1 "postgresql://massif@${hosts%%,*}/massif" -c "$1"; }

# Plain clients go to the nodes in turn. MassifDB's driver sends grouped ones to the node of their warehouse.
tpcc() { # LAYOUT OPTIONS
  local address urls=()
  if [ "$1" = grouped ]; then
    urls=(--url "jdbc:massif://$hosts/massif?sslmode=disable")
  else
    for address in ${hosts//,/ }; do urls+=(--url "jdbc:postgresql://$address/massif?sslmode=disable"); done
  fi
  "$massif" workload tpcc "${urls[@]}" --layout "$@"
}

placement() { sql 'SELECT range_id, leaseholder, replicas FROM massif_internal.massif_ranges ORDER BY 1'; }

# Lasts up to half a minute longer, until nothing has moved for 15 s. Code on a range's new node is cold before that.
warm_up() { # CLIENT
  local began=$SECONDS moved=$SECONDS last='' now
  while [ $((SECONDS - began)) -lt "$warm_up" ] ||
    { [ $((SECONDS - moved)) -lt 15 ] && [ $((SECONDS - began)) -lt $((warm_up + 30)) ]; }; do
    kill -0 "$1" 2>/dev/null || { echo "the workload has ended early" >&2; exit 1; }
    now=$(placement)
    [ "$now" = "$last" ] || moved=$SECONDS
    last=$now
    sleep 3
  done
}

# Prints a line for each node: microseconds of processor time, ended transactions, and timestamps issued.
sample() {
  local node
  for node in "${!pages[@]}"; do
    printf '%s ' "$(processor_micros "${pids[node]}")"
    curl -fsS "http://${pages[node]}/metrics" |
      awk '/^massif_transactions_total/ {ended += $NF} /^massif_oracle_draws_total/ {draws = $NF}
        END {printf "%.0f %.0f\n", ended, draws}'
  done
}

# Prints a row of the table, and leaves the first size's figure in the file "base".
report() { # LAYOUT MICROSECONDS MOVED
  paste -d ' ' "$work/before" "$work/after" | awk -v layout="$1" -v micros="$2" -v moved="$3" -v cores="$(nproc)" -v file="$work/base" '
    {
      time = $4 - $1; all += time; ended += $5 - $2
      if (time > most) {most = time; busiest = NR}
      if ($6 - $3 > draws) {draws = $6 - $3; oracle = NR}
    }
    END {
      if (ended == 0) {print "no transaction has ended" >"/dev/stderr"; exit 1}
      if ((getline base <file) <= 0) {close(file); base = most / ended; print base >file}
      printf "| %s | %d | %.1f | %.0f %% | %.0f | %.0f | %.2f | %d%s | %d |\n", layout, NR, ended / NR / micros * 1e6,
        100 * all / micros / cores, all / ended, most / ended, most / ended / base, busiest,
        busiest == oracle ? ", the oracle" : "", moved
    }'
}

measure() { # LAYOUT NODES
  local client began ended before moved
  massif_start "$2"
  sql "$balance"
  rm -f "$work/enough"
  : >"$work/tpcc.log"
  tpcc "$1" --init --warehouses $((warehouses * $2)) --shrink "$shrink" --connections $((clients_per_node * $2)) \
    --pause "$pause" --until "$work/enough" --seconds $((warm_up + seconds + 90)) >>"$work/tpcc.log" 2>&1 &
  client=$!
  until grep -q '^tpcc: ' "$work/tpcc.log"; do
    kill -0 "$client" 2>/dev/null || { echo "the tables could not be loaded" >&2; exit 1; }
    sleep 1
  done
  warm_up "$client"
  before=$(placement)
  sample >"$work/before"
  began=$(date +%s%6N)
  sleep "$seconds"
  sample >"$work/after"
  ended=$(date +%s%6N)
  moved=$(placement | grep -cvxF "$before" || true)
  touch "$work/enough"
  # The workload fails if a transaction has failed or the data is inconsistent.
  wait "$client"
  report "$1" $((ended - began)) "$moved"
  massif_kill
}

echo "$(massif_version); $(machine); JVM options $MASSIF_JAVA_OPTS"
echo
echo '| layout | nodes | transactions a second and node | machine used by nodes | all nodes, µs | busiest, µs | ratio | busiest node | ranges moved |'
echo '|---|--:|--:|--:|--:|--:|--:|---|--:|'
for layout in ${layouts//,/ }; do
  rm -f "$work/base"
  for nodes in ${sizes//,/ }; do measure "$layout" "$nodes"; done
done
