#!/usr/bin/env bash
# Measures the figures of the manual, and writes them into its pages and README.md. Needs an idle machine.
#
#   measure.sh [--smoke] [sql] [tpch] [bulk] [backup] [encryption] [start-up] [embedded] [regions]     (all, in this order)
#   measure.sh bulk-large     the large writes on ten million rows, which take most of an hour
#   measure.sh --from FILE PART     takes the figures of one part from a script's earlier output, and measures nothing
#   measure.sh readme     only computes the README's ratios from docs/performance.md, as every run does at its end
#
# --smoke uses tiny sizes, and writes into copies of those files under benchmarks/target/smoke.
# A part that fails leaves its figures as they were and makes the exit code 1; the others go on.
set -euo pipefail
scripts=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
root=$(cd "$scripts/../../../.." && pwd)
manual=$root
results=$root/benchmarks/target/figures

loads=read,index,scan,update,hot-row,bank,tpcc,pgbench,pgbench-split,group,jdbc-batch,schema
declare -A commands=(
  [sql]="compare.sh --loads $loads --warehouses 4"
  [tpch]='tpch.sh --scale 1 --runs 1 --systems cluster --timeout 60'
  [bulk]='bulk.sh --rest 300 --idle 13 --memory 2GiB'
  [bulk-large]='bulk.sh --rows 10000000 --rest 1500 --idle 13 --until gap --peer none --memory 2GiB'
  [backup]='backup.sh 10 5'
  [encryption]='encryption.sh 3000000 4 7'
  [start-up]='start-up.sh 3'
  [embedded]='embedded-start.sh 5'
  [regions]='regions.sh 40'
)
if [ "${1:-}" = --smoke ]; then
  shift
  commands=(
    [sql]='compare.sh --loads read,hot-row --shrink 100 --windows 1 --window-millis 200 --warm-up-millis 0 --settle-millis 0'
    [tpch]='tpch.sh --scale 0.01 --runs 1 --systems cluster'
    [bulk]='bulk.sh --rows 1000 --rest 0'
    [bulk-large]='bulk.sh --rows 1000 --rest 0 --until gap --peer none'
    [backup]='backup.sh 1 1'
    [encryption]='encryption.sh 1000 1 1'
    [start-up]='start-up.sh 1'
    [embedded]='embedded-start.sh 1'
    [regions]='regions.sh 3'
  )
  manual=$root/benchmarks/target/smoke
  results=$manual/figures
  mkdir -p "$manual/docs/operations"
  cp "$root/README.md" "$manual"
  cp "$root/docs/performance.md" "$manual/docs"
  cp "$root/docs/operations/regions.md" "$manual/docs/operations"
fi
from=
if [ "${1:-}" = --from ]; then
  [ $# = 3 ] && [ -s "$2" ] || { echo "usage: measure.sh --from FILE PART" >&2; exit 2; }
  from=$2
  shift 2
fi
page=$manual/docs/performance.md
declare -A other_pages=([regions]=$manual/docs/operations/regions.md)
read -ra parts <<<"${*:-sql tpch bulk backup encryption start-up embedded regions}"
[ "${parts[*]}" != readme ] || parts=()
for part in "${parts[@]}"; do
  [ -n "${commands[$part]:-}" ] || { sed -n '2,10s/^# \{0,1\}//p' "$0" >&2; exit 2; }
done
mkdir -p "$results"

# The README's rows: the first cell of the row in the page, and whether the figures there are rates, times, or the times of
# bulk.sh, which follow a count of rows. A search is named after the head of its table.
headlines="grouping 1,000,000 rows|rate
TPC-H's 22 queries on three nodes, warm|time
bank transfer, both serializable|rate
UPDATE of all rows|bulk
TPC-C new orders, 4 warehouses|rate
read by key|rate
TPC-H's 22 queries on three nodes, beside 50 writes a second|time
update by key|rate
read by secondary index|rate
COPY into a table with rows|bulk
COPY into a new table|bulk
DELETE of nearly all rows|bulk
TPC-H's 22 queries on three nodes, cold|time
searching 100,000 real embeddings|search
searching 1,000,000 generated embeddings|search"

# Puts the file $results/NAME.md between the page's comments "figures: NAME" and "end of figures".
publish() { # NAME PAGE
  grep -qxF "<!-- figures: $1 -->" "$2" || { echo "$2 has no place for the figures of $1" >&2; return 1; }
  awk -v begin="<!-- figures: $1 -->" -v figures="$results/$1.md" '
    $0 == "<!-- end of figures -->" { old = 0 }
    !old { print }
    $0 == begin { old = 1; print ""; while ((getline line <figures) > 0) print line; print "" }' "$2" >"$results/page"
  cp "$results/page" "$2"
}

measure() { # PART
  local figures=$results/$1.md script arguments
  [ -z "$from" ] || { [ "$from" -ef "$figures" ] || cp "$from" "$figures"; return; }
  read -r script arguments <<<"${commands[$1]}"
  read -ra arguments <<<"$arguments"
  case $1 in
    sql | tpch) "$scripts/$script" "${arguments[@]}" --out "$figures" ;;
    bulk | bulk-large) "$scripts/$script" "${arguments[@]}" | tee "$figures" ;;
    *)
      printf "Made by \`benchmarks/src/main/sh/%s\` on %s.\n" "${commands[$1]}" "$(date -u +%F)" >"$figures"
      "$scripts/$script" "${arguments[@]}" | tee -a "$figures"
      ;;
  esac
}

# MassifDB's speed over PostgreSQL's, the best first, with one decimal from 1 up and two below.
# In the figures of 'sql', PostgreSQL and MassifDB have a row each. The others have them side by side.
headline_table() {
  local load kind
  printf '%s\n' "| load | MassifDB's speed ÷ PostgreSQL's |" '|---|--:|'
  while IFS='|' read -r load kind; do
    LC_ALL=C awk -F' *[|] *' -v load="$load" -v kind="$kind" '
      function number(text) { gsub(/,/, "", text); return text + 0 }
      function row(theirs, ours) {
        ratio = kind ~ /rate|search/ ? number(ours) / number(theirs) : number(theirs) / number(ours)
        format = ratio < 1 ? "%f | %s | %.2f× |\n" : "%f | %s | %.1f× |\n"
        printf format, ratio, load, ratio
        found = 1
      }
      /^[|] [0-9,]+ [a-z]+ embeddings / { search = "searching " $2 }
      search == load && $2 == "queries a second at the recall 0.95" { row($3, $4) }
      $2 == load && kind == "time" { row($3, $4) }
      $2 == load && kind == "bulk" && NF == 10 { row($4, $5) }
      $2 == "**" load "**" && $3 == "PostgreSQL" { theirs = $4; getline; row(theirs, $4) }
      END { exit !found }' "$page" || echo "$page has no row '$load'" >&2
  done <<<"$headlines" | LC_ALL=C sort -s -k1,1gr | cut -d ' ' -f 2-
}

failed=()
for part in "${parts[@]}"; do
  echo "== $part, after $SECONDS s"
  { measure "$part" && publish "$part" "${other_pages[$part]:-$page}"; } || failed+=("$part")
done
headline_table >"$results/readme.md"
publish readme "$manual/README.md"
[ ${#failed[@]} = 0 ] || { echo "failed: ${failed[*]}; what they wrote is in $results" >&2; exit 1; }
echo "wrote the figures under $manual after $SECONDS s"
