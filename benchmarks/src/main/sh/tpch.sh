#!/usr/bin/env bash
# TPC-H on PostgreSQL 15 and on MassifDB with one node (single) and three (cluster), each loaded from the same files, with
# the same indexes, after ANALYZE and with default settings. Each is restarted, and runs all queries once (cold) and then
# RUNS times each (warm), and RUNS times more beside a writer. Ends with a Markdown table.
#
#   benchmarks/src/main/sh/tpch.sh [--scale 0.1] [--runs 3] [--systems single,cluster] [--timeout SECONDS]
#                                  [--writes 50] [--memory SIZE] [--files DIR] [--out FILE]
#
# --writes is the writer's transactions per second. --memory is the budget of each node; a smaller one shrinks the row cache.
# --files keeps the generated rows for the next time. MASSIF and POSTGRES_BIN name other programs.
set -euo pipefail
# shellcheck source=servers.sh
. "$(dirname "${BASH_SOURCE[0]}")/servers.sh"
usage() { sed -n '2,10s/^# \{0,1\}//p' "$0"; exit 2; }
out=$root/benchmarks/target/tpch.md
scale=0.1
runs=3
chosen=single,cluster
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
    --timeout) timeout=$2 ;;
    --writes) writes=$2 ;;
    --memory) memory=$2 ;;
    --files) files=$2 ;;
    *) usage ;;
  esac
  shift 2
done
declare -A nodes=([single]=1 [cluster]=3) titles=([single]='One node' [cluster]='Three nodes') loading sizes
[[ $writes =~ ^[1-9][0-9]*$ ]] || usage
start_options=${memory:+--memory $memory}
IFS=, read -ra systems <<<"$chosen"
for name in "${systems[@]}"; do [ -n "${nodes[$name]:-}" ] || usage; done

measure() { # NAME URL RESTART...
  local name=$1 tpch=("$massif" workload tpch --url "$2" --scale "$scale" --timeout "$timeout") plan pass count rate
  shift 2
  echo "== $name, after $SECONDS s"
  "${tpch[@]}" --init --files "$files" --runs 0 | tee "$work/$name.load"
  loading[$name]=$(awk '{s += $(NF - 1)} END {printf "%.0f", s}' "$work/$name.load")
  "$@"
  for plan in "cold 1 0" "warm $runs 0" "written $runs $writes"; do
    read -r pass count rate <<<"$plan"
    echo "== $name, $pass, after $SECONDS s"
    "${tpch[@]}" --runs "$count" --writes "$rate" --out "$work/$name.$pass.tsv" --answers "$work/$name.$pass" |
      tee "$work/$name.$pass.out" || echo "a query or the writer of $name failed"
  done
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
  cache=$(sed -n 's/.*memory budget.* row cache \([0-9]*\) MiB.*/\1/p' "$work/massif0.log")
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
  local ours=$work/$2.$3/q$1.txt theirs=$work/postgres.$3/q$1.txt
  if ! [ -f "$ours" ]; then echo failed; elif ! [ -f "$theirs" ]; then echo "PostgreSQL failed"; elif python3 - "$theirs" "$ours" <<'TEXT'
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
      -v p="$(millis sum postgres "${pass%%:*}")" -v m="$(millis sum "$1" "${pass%%:*}")" \
      'BEGIN {printf "| %s | %.1f | %.1f | %.2f |\n", load, p / 1000, m / 1000, m / p}'
  done
}

table() { # NAME
  local q pass answers
  printf '\n### %s\n\nLoading, indexes and ANALYZE take %s s, and %s s on PostgreSQL.\n\n' "${titles[$1]}" "${loading[$1]}" "${loading[postgres]}"
  printf '%s\n\n' "${sizes[$1]}"
  printf 'The writer committed %s transactions per second, and %s on PostgreSQL.\n\n' "$(write_rate "$1")" "$(write_rate postgres)"
  echo "| query | cold: PostgreSQL | MassifDB | ratio | warm: PostgreSQL | MassifDB | ratio | beside a writer: PostgreSQL | MassifDB | ratio | answers |"
  echo "|---|---|---|---|---|---|---|---|---|---|---|"
  for q in $(seq 22); do
    printf '| %s ' "$q"
    for pass in cold warm written; do
      awk -v p="$(millis "$q" postgres $pass)" -v m="$(millis "$q" "$1" $pass)" 'BEGIN {printf "| %.0f | %.0f | %.2f ", p, m, m / p}'
    done
    answers="$(same "$q" "$1" cold), $(same "$q" "$1" warm), $(same "$q" "$1" written)"
    echo "| $answers |"
  done
}

free_port port
postgres_primary "$work/pg" "$port"
measure postgres "jdbc:postgresql://127.0.0.1:$port/postgres" postgres_restart
version=$(postgres_query "$port" 'SELECT version()' | cut -d, -f1)
postgres_stop "$work/pg"
for name in "${systems[@]}"; do
  massif_start "${nodes[$name]}"
  measure "$name" "jdbc:massif://$hosts/massif" massif_restart
  sizes[$name]=$(cache_fit "${nodes[$name]}")
  massif_stop
done

{
  cat <<TEXT
Made by \`benchmarks/src/main/sh/tpch.sh --scale $scale --runs $runs --systems $chosen --timeout $timeout --writes $writes${memory:+ --memory $memory}\` on $(date -u +%F), $(massif_version), $version.
Machine: $(machine).

| load | PostgreSQL, s | MassifDB, s | ratio |
|---|--:|--:|--:|
TEXT
  for name in "${systems[@]}"; do sums "$name"; done
  for name in "${systems[@]}"; do table "$name"; done
} >"$out"
echo "wrote $out after $SECONDS s"
