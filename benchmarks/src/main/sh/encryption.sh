#!/usr/bin/env bash
# The cost of encryption at rest: the same loads on three nodes without and with a store key, in turns.
# The cache is smaller than the table, so scans and lookups read and decrypt files. Needs psql and pgbench.
#
#   encryption.sh [ROWS [SECONDS [ROUNDS]]]     (1000000 20 2)
set -euo pipefail
rows=${1:-1000000} seconds=${2:-20} rounds=${3:-2}
[[ "$rows $seconds $rounds" =~ ^([1-9][0-9]*( |$)){3}$ ]] || { echo "usage: encryption.sh [ROWS [SECONDS [ROUNDS]]]" >&2; exit 2; }
# shellcheck source=transfers.sh
. "$(dirname "${BASH_SOURCE[0]}")/transfers.sh"
"$massif" node generate-key "$work/store.key" >/dev/null
awk -v rows="$rows" 'BEGIN {
  srand(1)
  for (i = 1; i <= rows; i++) { printf "%d\t", i; for (j = 0; j < 20; j++) printf "%09d", rand() * 1e9; print "" }
}' >"$work/rows"
printf '\\set id random(1, %d)\nSELECT t FROM wide WHERE id = :id\n' "$rows" >"$work/lookup.sql"
echo "SELECT count(*) FROM wide WHERE t LIKE 'x%'" >"$work/scan.sql"

ask() { psql -XAtq -v ON_ERROR_STOP=1 -h 127.0.0.1 -p "${hosts##*:}" -U massif -d massif "$@"; }

rate() { # SCRIPT CONNECTIONS
  pgbench -n -M prepared -h 127.0.0.1 -p "${hosts##*:}" -U massif -f "$work/$1.sql" -c "$2" -T "$seconds" massif |
    awk '/^tps/ { print $3 }' | grep .
}

# Prints a line for each load. Each is run once before, so that it is compiled.
measure() {
  local started
  bank "jdbc:massif://$hosts/massif" "$seconds" 10000 8 >/dev/null
  bank "jdbc:massif://$hosts/massif" "$seconds" 10000 8 | sed 's/^/transfers /'
  ask -c 'CREATE TABLE warm (id int PRIMARY KEY, t text)' -c "\\copy warm FROM '$work/rows'"
  started=$(date +%s%6N)
  ask -c 'CREATE TABLE wide (id int PRIMARY KEY, t text)' -c "\\copy wide FROM '$work/rows'"
  echo "copied-rows $((rows * 1000000 / ($(date +%s%6N) - started)))"
  rate scan 1 >/dev/null
  rate scan 1 | sed 's/^/scans /'
  rate lookup 8 >/dev/null
  rate lookup 8 | sed 's/^/lookups /'
}

for ((round = 0; round < rounds; round++)); do
  for kind in plain encrypted; do
    start_options="--cache 64MiB"
    [ "$kind" = plain ] || start_options+=" --store-key-file $work/store.key"
    massif_start 3
    measure >>"$work/$kind.rates"
    massif_kill
  done
done

echo "$(massif_version); $(machine)"
printf '\n| per second | plain | encrypted | cost |\n|---|--:|--:|--:|\n'
paste -d ' ' "$work/plain.rates" "$work/encrypted.rates" |
  awk '{ printf "| %s | %.2f | %.2f | %.0f %% |\n", $1, $2, $4, 100 * (1 - $4 / $2) }' | sort -s -k2,2
