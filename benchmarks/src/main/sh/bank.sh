#!/usr/bin/env bash
# 'massif workload bank' on three processes of MassifDB and on PostgreSQL 15 with two synchronous standbys, both at
# SERIALIZABLE. Both are up all the time and take turns, so that a machine that slows down does so for both.
#
#   benchmarks/src/main/sh/bank.sh [--seconds 15] [--rounds 3] [--warm-up 240] [--out FILE]
#
# MASSIF and POSTGRES_BIN name other programs.
set -euo pipefail
# shellcheck source=transfers.sh
. "$(dirname "${BASH_SOURCE[0]}")/transfers.sh"
out=$root/benchmarks/target/bank.md
seconds=15
rounds=3
warm_up=240
while [ $# -gt 0 ]; do
  case $1 in
    --out) out=$2; shift 2 ;;
    --seconds) seconds=$2; shift 2 ;;
    --rounds) rounds=$2; shift 2 ;;
    --warm-up) warm_up=$2; shift 2 ;;
    *) sed -n '2,7s/^# \{0,1\}//p' "$0"; exit 2 ;;
  esac
done
cases=("10000 1" "10000 8" "10000 32" "10 8" "10 32")

median() { # FILE
  sort -n "$1" | awk '{ value[NR] = $1 } END { print (value[int((NR + 1) / 2)] + value[int(NR / 2) + 1]) / 2 }'
}

ratio() { # FILE FILE
  awk -v a="$(median "$1")" -v b="$(median "$2")" 'BEGIN { printf "%.2f", a / b }'
}

free_port port
postgres_replicated "$port"
postgres_query "$port" "ALTER DATABASE postgres SET default_transaction_isolation = serializable" >/dev/null
massif_start 3
declare -A url=([postgres]="jdbc:postgresql://127.0.0.1:$port/postgres" [massif]="jdbc:massif://$hosts/massif")
warm_up_gateways "$warm_up"
for ((round = 1; round <= rounds; round++)); do
  for case in "${cases[@]}"; do
    for server in postgres massif; do
      # shellcheck disable=SC2086  # two numbers
      bank "${url[$server]}" "$seconds" $case >>"$work/rates $server $case"
      echo "round $round, $server, $case: $(grep -m1 '^bank:' "$work/bank.log")"
    done
  done
done
massif_stop

{
  echo "# Transfers beside PostgreSQL 15"
  echo
  echo "Made by \`benchmarks/src/main/sh/bank.sh --seconds $seconds --rounds $rounds --warm-up $warm_up\` on $(date -u +%F), $(massif_version)."
  echo "Machine: $(machine); a synced write of 4 KiB takes $(disk_probe). Ratios are what counts."
  echo
  echo "Transfers per second of \`./massif workload bank\`: two accounts changed and a row added to a second table, with an auditor that sums all accounts beside them. PostgreSQL has two synchronous standbys, MassifDB three nodes, all named in the URL; both run at SERIALIZABLE, with their drivers' defaults. Every run passed the workload's check."
  echo
  echo "| accounts | connections | PostgreSQL, each round | MassifDB, each round | MassifDB / PostgreSQL, medians |"
  echo "|---|---|---|---|---|"
  for case in "${cases[@]}"; do
    theirs="$work/rates postgres $case" ours="$work/rates massif $case"
    echo "| ${case/ / | } | $(paste -sd' ' "$theirs") | $(paste -sd' ' "$ours") | $(ratio "$ours" "$theirs") |"
  done
  echo
  echo "On 10 accounts MassifDB does $(ratio "$work/rates massif 10 32" "$work/rates massif 10 8") times as much at 32 connections as at 8; contention.sh makes more runs of that."
} >"$out"
echo "wrote $out"
