#!/usr/bin/env bash
# Bulk paths on three MassifDB nodes and on PostgreSQL 15 with two synchronous standbys, one after the other.
#
#   bulk.sh [ROWS]     (300000)
set -euo pipefail
rows=${1:-300000}
[[ $rows =~ ^[1-9][0-9]*$ ]] || { echo "usage: bulk.sh [ROWS]" >&2; exit 2; }
# shellcheck source=servers.sh
. "$(dirname "${BASH_SOURCE[0]}")/servers.sh"
columns='(id int PRIMARY KEY, n int, t text)'
awk -v rows="$rows" 'BEGIN { for (i = 1; i <= rows; i++) printf "%d\t%d\t%080d\n", i, i * 7919 % 1000003, i }' >"$work/rows"
awk '{ printf "%s(%d,%d,\047%s\047)", NR % 128 == 1 ? ";\nINSERT INTO batched VALUES " : ",", $1, $2, $3 } END { print ";" }' \
  "$work/rows" >"$work/inserts"

ask() { psql -XAtq -v ON_ERROR_STOP=1 -h 127.0.0.1 -p "$port" -U massif -d "$database" "$@"; }

timed() { # TABLE PSQL-ARGUMENTS...: prints rows per second
  local table=$1 started
  shift
  started=$(date +%s%6N)
  ask "$@"
  echo $((rows * 1000000 / ($(date +%s%6N) - started)))
  [ "$(ask -c "SELECT count(*) FROM $table WHERE id > 0")" = "$rows" ] || { echo "$table lacks rows" >&2; exit 1; }
}

measure() {
  ask -c "CREATE TABLE existing $columns" -c "CREATE TABLE batched $columns" -c "CREATE TABLE selected $columns" \
    -c "CREATE TABLE filled $columns" -c "INSERT INTO filled VALUES (0, 0, '')"
  timed fresh -1 -c "CREATE TABLE fresh $columns" -c "\\copy fresh FROM '$work/rows'"
  timed existing -c "\\copy existing FROM '$work/rows'"
  timed batched -f "$work/inserts"
  timed fresh -c 'CREATE INDEX ON fresh (n)'
  timed selected -c 'INSERT INTO selected SELECT * FROM existing'
  timed existing -c 'UPDATE existing SET n = n + 1'
  timed filled -c "\\copy filled FROM '$work/rows'"
}

free_port port
database=postgres
postgres_replicated "$port"
measure >"$work/postgres.rates"
for directory in pgs1 pgs2 pgs; do postgres_stop "$work/$directory"; done
massif_start 3
port=${hosts##*:}
database=massif
measure >"$work/massif.rates"
massif_stop

echo "Rows per second, $rows rows, one client, no warm-up; $(massif_version); $(machine)."
printf '\n| load | PostgreSQL, 2 standbys | MassifDB, 3 nodes | ratio |\n|---|--:|--:|--:|\n'
printf '%s\n' 'COPY into a table of the same transaction' 'COPY into an existing table' 'INSERT, 128 rows each' 'CREATE INDEX' \
  'INSERT … SELECT into an existing table' 'UPDATE of all rows' 'COPY into a table with rows' |
  paste - "$work/postgres.rates" "$work/massif.rates" | awk -F'\t' '{ printf "| %s | %d | %d | %.2f |\n", $1, $2, $3, $3 / $2 }' |
  sed -E ':more; s/([0-9])([0-9]{3}[ ,])/\1,\2/; t more'
