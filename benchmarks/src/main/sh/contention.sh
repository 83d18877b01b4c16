#!/usr/bin/env bash
# Transfers between 10 accounts on three processes, at 8 and at 32 connections in turn. Single runs differ by more than
# what is to be measured, so there are many, and neither number of connections always comes first.
#
#   benchmarks/src/main/sh/contention.sh [PAIRS [SECONDS]]
#
# MASSIF names another program.
set -euo pipefail
# shellcheck source=transfers.sh
. "$(dirname "${BASH_SOURCE[0]}")/transfers.sh"
out=$root/benchmarks/target/contention.md
pairs=${1:-6}
seconds=${2:-12}

massif_start 3
warm_up_gateways 210
declare -A url=([one]="jdbc:massif://${hosts%%,*}/massif?massif.discover=false" [all]="jdbc:massif://$hosts/massif")
for named in all one; do
  for ((pair = 0; pair < pairs; pair++)); do
    for connections in $((pair % 2 ? 8 : 32)) $((pair % 2 ? 32 : 8)); do
      bank "${url[$named]}" "$seconds" 10 "$connections" >>"$work/$named.$connections"
      echo "$named, $connections: $(grep -m1 '^bank:' "$work/bank.log")"
    done
  done
done
massif_stop

{
  echo "# Transfers between ten accounts"
  echo
  echo "Made by \`benchmarks/src/main/sh/contention.sh $pairs $seconds\` on $(date -u +%F), $(massif_version)."
  echo "Machine: $(machine). Transfers per second of each run on three nodes; every run passed the workload's check."
  echo
  echo "| nodes in the URL | 8 connections | 32 connections | 32 / 8, sums |"
  echo "|---|---|---|---|"
  for named in all one; do
    few=$work/$named.8 many=$work/$named.32
    ratio=$(paste "$few" "$many" | awk '{ few += $1; many += $2 } END { printf "%.2f", many / few }')
    echo "| $named | $(paste -sd' ' "$few") | $(paste -sd' ' "$many") | $ratio |"
  done
} >"$out"
echo "wrote $out"
