#!/usr/bin/env bash
# TPC-H on PostgreSQL 15 and on MassifDB with one node (single) and three (cluster), each loaded from the same files, with
# the same indexes, after ANALYZE and with default settings. Each is restarted, and runs all queries once (cold), then in
# passes of RUNS times each until their time is level (warm), and RUNS times more beside a writer. Prints each query's
# time as it goes, and ends with a Markdown table.
#
#   benchmarks/src/main/sh/tpch.sh [--scale 0.1] [--runs 3] [--systems single,cluster] [--peer postgres|LAUNCHER]
#                                  [--timeout SECONDS] [--writes 50] [--memory SIZE] [--files DIR] [--out FILE]
#
# --peer LAUNCHER compares one of the systems with as many nodes of another build of MassifDB.
# --writes is the writer's transactions per second. --memory is the budget of each node; a smaller one shrinks the row cache.
# --files keeps the generated rows for the next time. MASSIF and POSTGRES_BIN name other programs.
set -euo pipefail
# shellcheck source=servers.sh
. "$(dirname "${BASH_SOURCE[0]}")/servers.sh"
usage() { sed -n '2,12s/^# \{0,1\}//p' "$0"; exit 2; }
out=$root/benchmarks/target/tpch.md
scale=0.1
runs=3
chosen=single,cluster
peer=postgres
timeout=300
writes=50
memory=
files=$work/files
while [ $# -gt 0 ]; do
  case $1 in
    --out) out=$2 ;;
    --scale) scale=$2 ;;
    --runs) runs=$2 ;;
    --systems) chosen=$2 ;;
    --peer) peer=$2 ;;
    --timeout) timeout=$2 ;;
    --writes) writes=$2 ;;
    --memory) memory=$2 ;;
    --files) files=$2 ;;
    *) usage ;;
  esac
  shift 2
done
declare -A nodes=([single]=1 [cluster]=3) titles=([single]='One node' [cluster]='Three nodes') loading sizes warming
[[ $writes =~ ^[1-9][0-9]*$ ]] || usage
start_options=${memory:+--memory $memory}
IFS=, read -ra systems <<<"$chosen"
for name in "${systems[@]}"; do [ -n "${nodes[$name]:-}" ] || usage; done
[[ $peer == postgres || (-x $peer && ${#systems[@]} = 1) ]] || usage
warm_passes_max=4

# The client is always that of this checkout, so that it is the same for every system.
workload() { # OPTION...
  "$root/massif" workload tpch --url "$url" --scale "$scale" --timeout "$timeout" "$@"
}

pass() { # NAME PASS RUNS WRITES
  echo "== $1, $2, after $SECONDS s"
  workload --runs "$3" --writes "$4" --out "$work/$1.$2.tsv" --answers "$work/$1.$2" | tee "$work/$1.$2.out" ||
    echo "a query or the writer of $1 failed"
}

# The time is level when a pass is at most 5 % faster than the one before. The last pass counts.
warm_up() { # NAME
  local count before now
  now=$(millis sum "$1" cold)
  warming[$1]=
  for ((count = 1; count <= warm_passes_max; count++)); do
    pass "$1" warm "$runs" 0
    before=$now
    now=$(millis sum "$1" warm)
    warming[$1]+=${warming[$1]:+, }$(awk -v now="$now" 'BEGIN {printf "%.1f s", now / 1000}')
    if awk -v before="$before" -v now="$now" 'BEGIN {exit now < 0.95 * before}'; then return; fi
  done
  warming[$1]+=' (**not level**)'
}

measure() { # NAME URL RESTART...
  local name=$1 url=$2
  shift 2
  echo "== $name, after $SECONDS s"
  workload --init --files "$files" --runs 0 | tee "$work/$name.load"
  loading[$name]=$(awk '{s += $(NF - 1)} END {printf "%.0f", s}' "$work/$name.load")
  "$@"
  pass "$name" cold 1 0
  warm_up "$name"
  pass "$name" written "$runs" "$writes"
}

# Sets 'build' to what has run.
measure_massif() { # NAME NODES
  massif_start "$2"
  build="$(massif_version) $(cache_use "${pids[0]}")"
  measure "$1" "jdbc:massif://$hosts/massif" massif_restart
  sizes[$1]=$(cache_fit "$2")
  massif_kill
}

write_rate() { # NAME
  awk '$1 == "writes" {rate = $2} END {print rate == "" ? "an unknown number of" : rate}' "$work/$1.written.out"
}

# The row cache also holds decoded columns and the indexes that are read, so tables that are smaller may still not fit.
cache_fit() { # NODES
  local tables cache
  tables=$(psql -X -At "postgresql://massif@${hosts%%,*}/massif" \
    -c "SELECT round(sum(pg_table_size(oid)) / 1048576) FROM pg_class WHERE relkind = 'r' AND relnamespace = 'public'::regnamespace") ||
    tables=
  cache=$(sed -n 's/.*memory budget.* row cache \([0-9]*\) MiB.*/\1/p' "$cluster_folder"/node1.* | tail -1)
  if [ -z "$tables" ] || [ -z "$cache" ]; then
    echo "The size of the tables or of the row cache is not known."
    return
  fi
  printf "The tables without indexes have %s MiB, and the row cache of a node %s MiB: " "$tables" "$cache"
  if [ "$tables" -gt $(($1 * cache)) ]; then
    echo "the data is larger than the cluster's row cache."
  else
    echo "the tables alone are no larger than the cluster's row cache."
  fi
}

postgres_restart() {
  postgres_stop "$work/pg"
  postgres_start "$work/pg" "$port"
}

same() { # QUERY NAME PASS
  local ours=$work/$2.$3/q$1.txt theirs=$work/peer.$3/q$1.txt
  if ! [ -f "$ours" ]; then echo failed; elif ! [ -f "$theirs" ]; then echo "$title failed"; elif python3 - "$theirs" "$ours" <<'TEXT'
import sys
from decimal import Decimal, InvalidOperation
def rows(name):
    return [[field.rstrip() for field in line.rstrip("\n").split("|")] for line in open(name)]
def equal(a, b):
    try:
        return abs(Decimal(a) - Decimal(b)) < Decimal("0.001")
    except InvalidOperation:
        return a == b
left, right = rows(sys.argv[1]), rows(sys.argv[2])
good = len(left) == len(right) and all(
    len(a) == len(b) and all(map(equal, a, b)) for a, b in zip(left, right))
sys.exit(not good)
TEXT
  then echo same; else echo "differs"; fi
}

millis() { # QUERY NAME PASS
  awk -F'\t' -v q="$1" 'q == "sum" || $1 == q {s += $2} END {printf "%.1f", s}' "$work/$2.$3.tsv"
}

sums() { # NAME
  local pass
  for pass in cold:cold warm:warm "written:beside $writes writes a second"; do
    awk -v load="TPC-H's 22 queries on ${titles[$1],}, ${pass#*:}" \
      -v p="$(millis sum peer "${pass%%:*}")" -v m="$(millis sum "$1" "${pass%%:*}")" \
      'BEGIN {printf "| %s | %.1f | %.1f | %.2f |\n", load, p / 1000, m / 1000, m / p}'
  done
}

table() { # NAME
  local q pass answers
  printf '\n### %s\n\nLoading, indexes and ANALYZE take %s s, and %s s on %s.\n\n' "${titles[$1]}" "${loading[$1]}" "${loading[peer]}" "$title"
  printf 'The warm passes took %s, and %s on %s.\n\n' "${warming[$1]}" "${warming[peer]}" "$title"
  printf '%s\n\n' "${sizes[$1]}"
  printf 'The writer committed %s transactions per second, and %s on %s.\n\n' "$(write_rate "$1")" "$(write_rate peer)" "$title"
  echo "| query | cold: $title | MassifDB | ratio | warm: $title | MassifDB | ratio | beside a writer: $title | MassifDB | ratio | answers |"
  echo "|---|---|---|---|---|---|---|---|---|---|---|"
  for q in $(seq 22); do
    printf '| %s ' "$q"
    for pass in cold warm written; do
      awk -v p="$(millis "$q" peer $pass)" -v m="$(millis "$q" "$1" $pass)" 'BEGIN {printf "| %.0f | %.0f | %.2f ", p, m, m / p}'
    done
    answers="$(same "$q" "$1" cold), $(same "$q" "$1" warm), $(same "$q" "$1" written)"
    echo "| $answers |"
  done
}

if [ "$peer" = postgres ]; then
  title=PostgreSQL
  free_port port
  postgres_primary "$work/pg" "$port"
  measure peer "jdbc:postgresql://127.0.0.1:$port/postgres" postgres_restart
  version=$(postgres_query "$port" 'SELECT version()' | cut -d, -f1)
  postgres_stop "$work/pg"
else
  title='the other build'
  massif=$peer measure_massif peer "${nodes[$chosen]}"
  version="beside $build"
fi
for name in "${systems[@]}"; do measure_massif "$name" "${nodes[$name]}"; done

# A pass without times would appear in the tables as one that took no time.
for name in peer "${systems[@]}"; do
  for pass in cold warm written; do
    [ -s "$work/$name.$pass.tsv" ] || { echo "the pass '$pass' of $name has left no times" >&2; exit 1; }
  done
done

{
  cat <<TEXT
Made by \`benchmarks/src/main/sh/tpch.sh --scale $scale --runs $runs --systems $chosen --timeout $timeout --writes $writes${memory:+ --memory $memory}\` on $(date -u +%F), $build, $version.
Machine: $(machine).

| load | $title, s | MassifDB, s | ratio |
|---|--:|--:|--:|
TEXT
  for name in "${systems[@]}"; do sums "$name"; done
  for name in "${systems[@]}"; do table "$name"; done
} >"$out"
echo "wrote $out after $SECONDS s"
