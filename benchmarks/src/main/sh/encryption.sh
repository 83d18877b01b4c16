#!/usr/bin/env bash
# The cost of encryption at rest: two clusters of three nodes, one with a store key, take turns at the same loads.
# The block cache is smaller than the table, so lookups read and decrypt files. Needs psql and pgbench.
# A turn runs for SECONDS through each of the three nodes, so that it does not matter which of them holds a lease.
#
#   encryption.sh [ROWS [SECONDS [ROUNDS]]]     (3000000 4 7)
set -euo pipefail
rows=${1:-3000000} seconds=${2:-4} rounds=${3:-7}
[[ "$rows $seconds $rounds" =~ ^([1-9][0-9]*( |$)){3}$ ]] || { echo "usage: encryption.sh [ROWS [SECONDS [ROUNDS]]]" >&2; exit 2; }
# shellcheck source=servers.sh
. "$(dirname "${BASH_SOURCE[0]}")/servers.sh"
"$massif" node generate-key "$work/store.key" >/dev/null
awk -v rows="$rows" 'BEGIN {
  srand(1)
  for (i = 1; i <= rows; i++) { printf "%d\t", i; for (j = 0; j < 20; j++) printf "%09d", rand() * 1e9; print "" }
}' >"$work/rows"
# A turn copies a quarter of the rows, a third of that through each node.
copied_rows=$(((rows + 11) / 12))
head -n "$copied_rows" "$work/rows" >"$work/some-rows"
printf '\\set id random(1, %d)\nSELECT t FROM wide WHERE id = :id\n' "$rows" >"$work/lookups.sql"
echo "SELECT count(*) FROM wide WHERE t LIKE 'x%'" >"$work/scans.sql"
cat >"$work/transfers.sql" <<'SQL'
\set from random(1, 5000)
\set to random(5001, 10000)
BEGIN ISOLATION LEVEL SERIALIZABLE;
UPDATE accounts SET balance = balance - 1 WHERE id = :from;
UPDATE accounts SET balance = balance + 1 WHERE id = :to;
COMMIT;
SQL

declare -A ports_of
ask() { psql -XAtq -v ON_ERROR_STOP=1 -h 127.0.0.1 -p "$port" -U massif -d massif "$@"; }

# Prints the operations and the seconds of one part of a turn, through the node at $port.
part() { # LOAD
  local started connections=8 table=copy${round}_$port
  if [ "$1" = copied-rows ]; then
    started=$(date +%s%6N)
    ask -c "CREATE TABLE $table (id int PRIMARY KEY, t text)" -c "\\copy $table FROM '$work/some-rows'"
    echo "$copied_rows $(($(date +%s%6N) - started))" | awk '{ print $1, $2 / 1e6 }'
    return
  fi
  [ "$1" != scans ] || connections=1
  pgbench -n -M prepared --max-tries 10 -h 127.0.0.1 -p "$port" -U massif -f "$work/$1.sql" -c "$connections" \
    -T "$seconds" massif | awk -v seconds="$seconds" '/^tps/ { print $3 * seconds, seconds }' | grep .
}

# Prints the operations per second of one turn of the cluster $kind.
rate() { # LOAD
  local port
  for port in ${ports_of[$kind]}; do part "$1"; done >"$work/parts"
  awk '{ operations += $1; seconds += $2 } END { print operations / seconds }' "$work/parts"
}

# The first half of the rounds only warms the JVMs up. The clusters begin a round in turn, so that a drift favours neither.
measure() { # LOAD
  local round kind order
  for ((round = 0; round < 2 * rounds; round++)); do
    order=(plain encrypted)
    [ $((round % 2)) = 0 ] || order=(encrypted plain)
    for kind in "${order[@]}"; do rate "$1" >>"$work/$1.$kind"; done
  done
}

median() { sort -g | awk '{ value[NR] = $1 } END { print (value[int((NR + 1) / 2)] + value[int(NR / 2) + 1]) / 2 }'; }

report() { # LOAD
  local costs
  costs=$(paste "$work/$1.plain" "$work/$1.encrypted" | tail -n "$rounds" | awk '{ print 100 * (1 - $2 / $1) }' | sort -g)
  printf '| %s | %.1f | %.1f | %.0f %% | %.0f to %.0f %% |\n' "$1" \
    "$(tail -n "$rounds" "$work/$1.plain" | median)" "$(tail -n "$rounds" "$work/$1.encrypted" | median)" \
    "$(median <<<"$costs")" "$(head -n 1 <<<"$costs")" "$(tail -n 1 <<<"$costs")"
}

for kind in plain encrypted; do
  start_options="--cache 64MiB"
  [ "$kind" = plain ] || start_options+=" --store-key-file $work/store.key"
  massif_start 3
  for host in ${hosts//,/ }; do ports_of[$kind]+=" ${host##*:}"; done
  port=${hosts##*:}
  ask -c 'CREATE TABLE wide (id int PRIMARY KEY, t text)' -c "\\copy wide FROM '$work/rows'" \
    -c 'CREATE TABLE accounts (id int PRIMARY KEY, balance int)' -c 'INSERT INTO accounts SELECT generate_series(1, 10000), 0'
done

loads=(scans lookups transfers copied-rows)
for load in "${loads[@]}"; do measure "$load"; done

echo "$(massif_version); $(machine)."
printf '\n| per second | plain | encrypted | cost | cost in single rounds |\n|---|--:|--:|--:|--:|\n'
for load in "${loads[@]}"; do report "$load"; done
