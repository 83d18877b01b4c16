#!/usr/bin/env bash
# Measures the figures of the manual, and writes them into docs/benchmarks and README.md. Needs an idle machine.
#
#   measure.sh [--smoke] [sql] [tpch] [bulk] [backup] [encryption] [start-up] [embedded]     (all, in this order)
#   measure.sh readme     only copies the pages' figures into README.md, as every run does at its end
#
# --smoke uses tiny sizes, and writes into a copy of the pages under benchmarks/target/smoke.
# A part that fails leaves its page as it was and makes the exit code 1; the others go on.
set -euo pipefail
scripts=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
root=$(cd "$scripts/../../../.." && pwd)
manual=$root
results=$root/benchmarks/target/figures

loads=read,index,scan,update,hot-row,bank,tpcc,pgbench,pgbench-split,group,jdbc-batch,schema
declare -A commands=(
  [sql]="compare.sh --loads $loads --warehouses 4 --warm-up-millis 12000"
  [tpch]='tpch.sh --scale 1 --runs 1 --systems cluster --timeout 60'
  [bulk]='bulk.sh 500000'
  [backup]='backup.sh 10 5'
  [encryption]='encryption.sh 1000000 4 7'
  [start-up]='start-up.sh 3'
  [embedded]='embedded-start.sh 5'
)
if [ "${1:-}" = --smoke ]; then
  shift
  commands=(
    [sql]='compare.sh --loads read,hot-row --shrink 100 --windows 1 --window-millis 200 --warm-up-millis 0 --settle-millis 0'
    [tpch]='tpch.sh --scale 0.01 --runs 1 --systems cluster'
    [bulk]='bulk.sh 1000'
    [backup]='backup.sh 1 1'
    [encryption]='encryption.sh 1000 1 1'
    [start-up]='start-up.sh 1'
    [embedded]='embedded-start.sh 1'
  )
  manual=$root/benchmarks/target/smoke
  results=$manual/figures
  mkdir -p "$manual/docs"
  cp "$root/README.md" "$manual"
  cp -r "$root/docs/benchmarks" "$manual/docs"
fi
read -ra parts <<<"${*:-sql tpch bulk backup encryption start-up embedded}"
[ "${parts[*]}" != readme ] || parts=()
for part in "${parts[@]}"; do
  [ -n "${commands[$part]:-}" ] || { sed -n '2,8s/^# \{0,1\}//p' "$0" >&2; exit 2; }
done
mkdir -p "$results"

# The README's rows: the page, the first cell of the row there, and the unit.
headlines="sql|read by key|per second
sql|bank transfer, both serializable|per second
sql|TPC-C new orders, 4 warehouses|per second
sql|grouping 1,000,000 rows|per second
tpch|TPC-H's 22 queries on three nodes, warm|seconds
bulk|COPY into an existing table|rows per second
sql|read by secondary index|per second
sql|update of one row by all clients|per second
sql|pgbench, scale 10, each table in its own range|per second
sql|tables of a schema of 300|per second
bulk|COPY into a table with rows|rows per second
bulk|UPDATE of all rows|rows per second
bulk|INSERT … SELECT into an existing table|rows per second
bulk|CREATE INDEX|rows per second
tpch|TPC-H's 22 queries on three nodes, beside 50 writes a second|seconds"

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
  read -r script arguments <<<"${commands[$1]}"
  read -ra arguments <<<"$arguments"
  case $1 in
    sql | tpch) "$scripts/$script" "${arguments[@]}" --out "$figures" ;;
    *)
      printf "Made by \`benchmarks/src/main/sh/%s\` on %s.\n" "${commands[$1]}" "$(date -u +%F)" >"$figures"
      "$scripts/$script" "${arguments[@]}" | tee -a "$figures"
      ;;
  esac
}

# In sql.md, PostgreSQL and MassifDB have a row each. The other pages have them side by side.
# The rows are sorted by how MassifDB compares, the best first.
headline_table() {
  local page load unit
  printf '| load | unit | PostgreSQL 15 | MassifDB |\n|---|---|--:|--:|\n'
  while IFS='|' read -r page load unit; do
    awk -F' *[|] *' -v page="$page" -v load="$load" -v unit="$unit" '
      function number(text) { gsub(/,/, "", text); return text + 0 }
      function row(theirs, ours) {
        printf "%f ", unit == "seconds" ? number(theirs) / number(ours) : number(ours) / number(theirs)
        printf "| [%s](docs/benchmarks/%s.md) | %s | %s | %s |\n", load, page, unit, theirs, ours
        found = 1
      }
      $2 == load { row($3, $4) }
      $2 == "**" load "**" && $3 == "PostgreSQL" { theirs = $4; getline; row(theirs, $4) }
      END { exit !found }' "$manual/docs/benchmarks/$page.md" || echo "$page.md has no row '$load'" >&2
  done <<<"$headlines" | LC_ALL=C sort -s -k1,1gr | cut -d ' ' -f 2-
}

failed=()
for part in "${parts[@]}"; do
  echo "== $part, after $SECONDS s"
  { measure "$part" && publish "$part" "$manual/docs/benchmarks/${part/embedded/start-up}.md"; } || failed+=("$part")
done
headline_table >"$results/readme.md"
publish readme "$manual/README.md"
[ ${#failed[@]} = 0 ] || { echo "failed: ${failed[*]}; what they wrote is in $results" >&2; exit 1; }
echo "wrote the figures under $manual after $SECONDS s"
