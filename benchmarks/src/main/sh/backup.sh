#!/usr/bin/env bash
# Backups of pgbench's tables on three nodes: alone, beside pgbench, and with the coordinator killed.
#
#   backup.sh [SCALE [SECONDS]]     (10, which is a million accounts; windows of 8 seconds)
set -euo pipefail
scale=${1:-10}
window=${2:-8}
[[ $scale$window =~ ^[1-9][0-9]*$ ]] || { echo "usage: backup.sh [SCALE [SECONDS]]" >&2; exit 2; }
# shellcheck source=servers.sh
. "$(dirname "${BASH_SOURCE[0]}")/servers.sh"
massif_start 3
IFS=, read -ra addresses <<<"$hosts"
export PGHOST=127.0.0.1 PGPORT=${addresses[0]##*:} PGUSER=massif PGDATABASE=massif
uri=$work/backups

ask() { psql -XAtq -v ON_ERROR_STOP=1 "$@"; }

load() { # prints transactions per second
  "$postgres_bin/pgbench" -n -N -M prepared -c 4 -T "$window" --max-tries 10 | awk '/^tps/ { printf "%d", $3 }'
}

backup() { # WHERE: prints seconds, rows and megabytes
  local started result
  started=$(date +%s%3N)
  result=$(ask -c "BACKUP DATABASE massif INTO $1")
  awk -F'|' -v ms=$(($(date +%s%3N) - started)) '{ printf "%.1f s, %d rows, %.1f MB", ms / 1000, $4, $5 / 1e6 }' <<<"$result"
}

# pgbench leaves the filler blank, which would compress to nothing.
ask -c "CREATE TABLE pgbench_branches AS SELECT g AS bid FROM generate_series(1, $scale) g" \
  -c 'CREATE TABLE pgbench_history (tid int, bid int, aid int, delta int, mtime timestamp)'
ask -1 -c 'CREATE TABLE pgbench_accounts (aid int PRIMARY KEY, bid int, abalance int, filler text)' \
  -c "INSERT INTO pgbench_accounts SELECT g, g % $scale, 0, md5(g::text) || md5((-g)::text)
        FROM generate_series(1, $scale * 100000) g"
for part in 1 2 3 4 5; do
  ask -c "ALTER TABLE pgbench_accounts SPLIT AT VALUES ($((part * scale * 100000 / 6)))"
done
echo "$(massif_version); $(machine)."
ask -c 'ANALYZE'
"$postgres_bin/pgbench" -n -N -M prepared -c 8 -T $((5 * window)) --max-tries 10 >/dev/null # warms the nodes up
echo "full, first: $(backup "'$uri'")"
echo "full, idle: $(backup "'$uri'")"
echo "full, idle, encrypted: $(backup "'$uri-sealed' WITH encryption_passphrase = 'measure'")"

for round in 1 2 3; do
  echo "round $round: load alone $(load) tps"
  load >"$work/tps" &
  beside=$!
  while kill -0 "$beside" 2>/dev/null; do
    result=$(backup "'$uri-$round'")
    if kill -0 "$beside" 2>/dev/null; then echo "  full, beside load: $result"; else echo "  full, outlasting the load: $result"; fi
  done
  echo "round $round: load beside one backup after another $(<"$work/tps") tps"
done
echo "incremental of all rounds: $(backup "LATEST IN '$uri'")"

ask -c "SET CLUSTER SETTING backup.file_size = '1MiB'"
job=$(ask -c "BACKUP TABLE pgbench_accounts INTO '$uri-killed' WITH detached" | cut -d'|' -f1)
export PGPORT=${addresses[1]##*:}
state() { ask -c "SELECT $1 FROM massif_internal.massif_jobs WHERE job_id = $job" 2>/dev/null; }
until [ "$(state 'rows_done > 0 OR finished IS NOT NULL')" = t ]; do :; done
kill -9 "${pids[0]}"
killed=$SECONDS
echo "coordinator killed: $(state "status || ' at ' || rows_done || ' rows'")"
until [ "$(state 'finished IS NOT NULL')" = t ]; do sleep 0.5; done
echo "after $((SECONDS - killed)) s: $(state "status || ' on node ' || node_id")"
rows=$(ask -c "SHOW BACKUP FROM LATEST IN '$uri-killed' WITH check_files" | cut -d'|' -f9)
[ "$rows" = $((scale * 100000)) ] || { echo "the backup has $rows rows" >&2; exit 1; }
echo "its files are intact and hold $rows rows"
