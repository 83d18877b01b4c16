#!/usr/bin/env bash
# Backups of pgbench's tables on three nodes: alone, beside pgbench, and with the coordinator killed; and a restore.
# Prints Markdown.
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

timed() { # TITLE STATEMENT: prints a row of the table
  local started result
  started=$(date +%s%3N)
  result=$(ask -c "$2")
  awk -F'|' -v title="$1" -v ms=$(($(date +%s%3N) - started)) \
    '{ printf "| %s | %.1f | %d | %.1f |\n", title, ms / 1000, $4, $5 / 1e6 }' <<<"$result"
}
backup() { # TITLE WHERE
  timed "$1" "BACKUP DATABASE massif INTO $2"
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
printf '\n| statement | seconds | rows | MB |\n|---|--:|--:|--:|\n'
backup "full backup, the nodes' first" "'$uri'"
backup 'full backup' "'$uri'"
backup 'full backup with a passphrase' "'$uri-sealed' WITH encryption_passphrase = 'measure'"
for round in 1 2 3; do
  alone=$(load)
  load >"$work/tps" &
  beside=$!
  while kill -0 "$beside" 2>/dev/null; do backup 'beside the load' "'$uri-$round'" >/dev/null; done
  wait "$beside"
  awk -v round="$round" -v alone="$alone" '{ printf "| %d | %d | %d | %.2f |\n", round, alone, $1, $1 / alone }' \
    "$work/tps" >>"$work/rounds"
done
backup "incremental backup of the load's changes" "LATEST IN '$uri'"
timed 'restore of both' "RESTORE DATABASE massif FROM LATEST IN '$uri' WITH new_db_name = 'restored'"
sums='SELECT count(*), sum(abalance) FROM pgbench_accounts'
[ "$(ask -d restored -c "$sums")" = "$(ask -c "$sums")" ] || { echo "the restored accounts differ" >&2; exit 1; }
printf '\n| window of %d s | transactions per second alone | beside backups | ratio |\n|---|--:|--:|--:|\n' "$window"
cat "$work/rounds"

ask -c "SET CLUSTER SETTING backup.file_size = '1MiB'"
job=$(ask -c "BACKUP TABLE pgbench_accounts INTO '$uri-killed' WITH detached" | cut -d'|' -f1)
export PGPORT=${addresses[1]##*:}
state() { ask -c "SELECT $1 FROM massif_internal.massif_jobs WHERE job_id = $job" 2>/dev/null; }
until [ "$(state 'rows_done > 0 OR finished IS NOT NULL')" = t ]; do :; done
kill -9 "${pids[0]}"
killed=$SECONDS
at_kill=$(state "status || ' at ' || rows_done || ' rows'")
until [ "$(state 'finished IS NOT NULL')" = t ]; do sleep 0.5; done
printf '\nThe node of a backup was killed, which left the job %s. It had %s %d s later.\n' \
  "$at_kill" "$(state status)" $((SECONDS - killed))
rows=$(ask -c "SHOW BACKUP FROM LATEST IN '$uri-killed' WITH check_files" | cut -d'|' -f9)
[ "$rows" = $((scale * 100000)) ] || { echo "the backup has $rows rows" >&2; exit 1; }
echo "Its files passed \`check_files\` and held all $rows rows."
