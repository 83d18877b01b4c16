#!/usr/bin/env bash
# Scripts of the sqllogictest corpus through one node of four, while their tables are split, replicas and leases move,
# and the nodes that have just got the leases are killed. Every record must have the answer that it has in peace.
#
# FIRE_KILLS: the scripts are run again until so many nodes were killed (3). MASSIF names another massif script.
set -euo pipefail
# shellcheck source=distribution/src/test/sh/cluster.sh
. "$(dirname "${BASH_SOURCE[0]}")/cluster.sh"
scripts=(corpus:index/{between/100,delete/100,orderby/100}/slt_good_0.test)
splits=0 moves=0 transfers=0 kills=0

ask() { psql -XAtq -F ' ' -h 127.0.0.1 -p "${sql[1]##*:}" -U massif -d massif -c "$1" 2>>"$work/fire.log"; }

administer() { "$massif" range "$@" --rpc "${rpc[1]}" >>"$work/fire.log" 2>&1; }

run_scripts() {
  until [ -e "$work/end" ]; do
    "$massif" sqllogictest --url "jdbc:massif://${sql[1]}/massif?massif.discover=false" --max-records 1000 "${scripts[@]}" >>"$work/slt.log" 2>&1
  done
}

# Tables come and go meanwhile: only what succeeds is counted.
split_tables() {
  for table in tab0 tab1 tab2 tab3 tab4; do
    if ask "ALTER TABLE $table SPLIT AT VALUES ($((RANDOM % 100)))"; then splits=$((splits + 1)); fi
  done
}

# Of the two youngest ranges, a replica that is not on the node moves to where there is none; the node gets the lease.
give_ranges_to() { # NODE
  local place range from to
  for place in 0 1; do
    read -r range from to < <(ask "SELECT range_id, (array_remove(replicas, $1))[1], n
      FROM massif_internal.massif_ranges, generate_series(1, 4) n
      WHERE n <> ALL (replicas) ORDER BY 1 DESC LIMIT 1 OFFSET $place") || continue
    if administer move "$range" --from "$from" --to "$to"; then moves=$((moves + 1)); fi
    if administer transfer-lease "$range" --to "$1"; then transfers=$((transfers + 1)); fi
  done
}

command -v psql >/dev/null || { echo "SKIPPED: the corpus under fire needs psql"; exit 0; }
step "corpus under fire"
nodes=(1 2 3 4)
choose_ports
founders=${rpc[1]},${rpc[2]},${rpc[3]}
for i in 1 2 3; do start_node "$i"; done
initialise >/dev/null
start_node 4
for i in "${nodes[@]}"; do wait_ready "$i"; done
run_scripts &
load=$!
# A round may find its tables gone, so up to three more follow until each kind of change has happened.
wanted=${FIRE_KILLS:-3}
while kill -0 "$load" 2>/dev/null && ((kills < wanted || (splits * moves * transfers == 0 && kills < wanted + 3))); do
  sleep 2
  ask "SELECT count(*) FROM tab4" >/dev/null || continue
  victim=$((4 - kills % 3))
  split_tables
  give_ranges_to "$(sed -n 's/^ready node=\([0-9]*\).*/\1/p' "$work/node$victim.1.log")"
  kill_node "$victim"
  kills=$((kills + 1))
  start_node "$victim"
  wait_ready "$victim"
done
touch "$work/end"
wait "$load" || fail "$(tail -30 "$work/slt.log")"
load=
[ $((splits * moves * transfers)) -gt 0 ] || fail "$splits splits, $moves moves, $transfers transfers: $(tail "$work/fire.log")"
records=$(sed -n 's/^ok  *total.* \([0-9]*\) passed,.*/\1/p' "$work/slt.log" | awk '{ sum += $1 } END { print sum }')
passed "$records records right under $kills kills, $splits splits, $moves moves of replicas and $transfers of leases"
