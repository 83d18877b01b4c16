#!/usr/bin/env bash
# Three queries over a table in six ranges on three nodes, in turn with flows and without. Needs psql. Writes a table.
#
#   benchmarks/src/main/sh/flows.sh [FILE]
set -euo pipefail
# shellcheck source=servers.sh
. "$(dirname "${BASH_SOURCE[0]}")/servers.sh"
out=${1:-$root/benchmarks/target/flows.md}
sql() { psql -XqAt -v ON_ERROR_STOP=1 "postgresql://massif@${hosts%%,*}/massif" "$@"; }

massif_start 3
sql -c 'CREATE TABLE facts (id int PRIMARY KEY, k int, n bigint, s text)' \
  -c 'CREATE TABLE kinds AS SELECT k, k % 10 AS g FROM generate_series(0, 999) k'
for i in 0 1 2 3 4 5; do
  sql -c "ALTER TABLE facts SPLIT AT VALUES (${i}00000)" \
    -c "INSERT INTO facts SELECT i, i % 1000, i, md5(i::text) FROM generate_series(${i}00000, ${i}99999) i"
done
sql -c ANALYZE
sleep 30 # the leases spread

row() { # QUERY
  local way
  for _ in $(seq 25); do
    for way in off on; do
      sql -c "SET enable_flows = $way" -c '\timing' -c "$1" | sed -n 's/^Time: \([0-9]*\).*/\1/p' >>"$work/$way"
    done
  done
  echo "| \`$1\` | $(median off) | $(median on) |"
}
median() { tail -15 "$work/$1" | sort -n | sed -n 8p; }

{
  echo "# Flows"
  echo
  echo "Made by \`benchmarks/src/main/sh/flows.sh\` on $(date -u +%F), $(massif_version). Machine: $(machine)."
  echo "600,000 rows in six ranges on three nodes; milliseconds, medians of 15 runs after 10."
  echo
  echo "| query | at the gateway | in flows |"
  echo "|---|---|---|"
  row 'SELECT * FROM facts ORDER BY s LIMIT 10'
  row 'SELECT g, sum(n), max(s) FROM facts JOIN kinds USING (k) GROUP BY g'
  row 'SELECT max(n) FROM (SELECT n FROM facts ORDER BY s) q'
} >"$out"
massif_stop
echo "wrote $out"
