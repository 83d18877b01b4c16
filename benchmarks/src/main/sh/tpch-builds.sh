#!/usr/bin/env bash
# TPC-H at scale 0.1 on this build and on another, each on one node. The builds take turns, and the best time of each
# query counts, so that a machine whose speed changes favours neither.
#
#   tpch-builds.sh OTHER-LAUNCHER
set -euo pipefail
[ $# = 1 ] && [ -x "$1" ] || { echo "usage: tpch-builds.sh OTHER-LAUNCHER" >&2; exit 2; }
# shellcheck source=servers.sh
. "$(dirname "${BASH_SOURCE[0]}")/servers.sh"
rounds=5
declare -A urls

start() { # NAME LAUNCHER
  mkdir "$work/$1"
  massif=$2 work=$work/$1 massif_start 1
  urls[$1]=jdbc:massif://$hosts/massif
  "$massif" workload tpch --url "${urls[$1]}" --scale 0.1 --init --runs 2 >"$work/$1.log"
}

start this "$massif"
start other "$1"
for ((round = 0; round < rounds; round++)); do
  for name in other this; do
    "$massif" workload tpch --url "${urls[$name]}" --scale 0.1 --runs 3 --out "$work/round.tsv" >"$work/$name.log"
    sed "s/^/$name\t/" "$work/round.tsv"
  done
done >"$work/times"

echo "$(massif_version); $(machine)."
printf '\n| query | other build, ms | this build, ms | ratio |\n|---|---|---|---|\n'
awk -F'\t' '!(($1, $2) in best) || $3 < best[$1, $2] { best[$1, $2] = $3 }
  function row(name, other, this) { printf "| %s | %.0f | %.0f | %.2f |\n", name, other, this, this / other }
  END {
    for (q = 1; q <= 22; q++) { row(q, best["other", q], best["this", q]); other += best["other", q]; this += best["this", q] }
    row("sum", other, this)
  }' "$work/times"
