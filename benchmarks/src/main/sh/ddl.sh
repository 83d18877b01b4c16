#!/usr/bin/env bash
# DDL on three MassifDB nodes and on PostgreSQL 15 with two synchronous standbys, one after the other. Needs psql and pgbench.
#
#   [TABLES=10000] [SESSION_SECONDS=60] ddl.sh [schema] [size] [sessions]     (all three)
#
# schema    300 statements of a migration, each its own transaction, then all in one: on new servers, and the tenth time
# size      CREATE TABLE and a point query beside 10 tables and beside TABLES
# sessions  eight sessions run DDL and temporary tables on their own objects; fails if one gets 40001
set -euo pipefail
steps=${*:-schema size sessions}
tables=${TABLES:-10000}
seconds=${SESSION_SECONDS:-60}
[[ "$steps " =~ ^((schema|size|sessions)\ )+$ && $tables =~ ^[1-9][0-9]+$ && $seconds =~ ^[1-9][0-9]*$ ]] ||
  { echo "usage: [TABLES=N] [SESSION_SECONDS=N] ddl.sh [schema] [size] [sessions]" >&2; exit 2; }
# shellcheck source=servers.sh
. "$(dirname "${BASH_SOURCE[0]}")/servers.sh"

for ((i = 1; i <= 50; i++)); do
  cat <<SQL
CREATE TABLE t$i (id bigserial PRIMARY KEY, name varchar(255) NOT NULL, parent bigint, active boolean DEFAULT true);
CREATE INDEX t${i}_parent ON t$i (parent);
ALTER TABLE t$i ADD CONSTRAINT t${i}_name UNIQUE (name);
ALTER TABLE t$i ADD COLUMN created timestamptz;
ALTER TABLE t$i ADD FOREIGN KEY (parent) REFERENCES t$(((i + 1) / 2));
COMMENT ON TABLE t$i IS 'table $i';
SQL
done >"$work/schema.sql"

cat >"$work/sessions.sql" <<'SQL'
BEGIN;
CREATE TABLE own_:client_id (id serial PRIMARY KEY, a int);
INSERT INTO own_:client_id (a) VALUES (1);
CREATE TEMP TABLE scratch (i int);
CREATE VIEW seen_:client_id AS SELECT a FROM own_:client_id;
COMMIT;
CREATE INDEX ON own_:client_id (a);
BEGIN;
ALTER TABLE own_:client_id ADD b text;
DROP TABLE scratch;
DROP TABLE own_:client_id CASCADE;
COMMIT;
SQL
printf '%s\n' '\set k random(1, 1000)' 'SELECT v FROM point WHERE k = :k' >"$work/point.sql"

export PGHOST=127.0.0.1 PGUSER=massif PGOPTIONS='-c client_min_messages=warning'
ask() { psql -XAtq -v ON_ERROR_STOP=1 "$@"; }

millis() { # PSQL-ARGUMENTS...
  local started
  started=$(date +%s%6N)
  ask "$@"
  awk -v micros=$(($(date +%s%6N) - started)) 'BEGIN { printf "%.0f\n", micros / 1000 }'
}

schema() {
  local round each all
  for ((round = 1; round <= 10; round++)); do
    ask -c "CREATE SCHEMA each$round" -c "CREATE SCHEMA all$round"
    each=$(millis -c "SET search_path = each$round" -f "$work/schema.sql")
    all=$(millis -1 -c "SET search_path = all$round" -f "$work/schema.sql")
    ask -c "DROP SCHEMA each$round, all$round CASCADE"
    [ "$round" != 1 ] || printf '300 statements, first time, ms\t%s\n' "$each"
  done
  printf '300 statements, tenth time, ms\t%s\nthe same in one transaction, ms\t%s\n' "$each" "$all"
}

create_tables() { # PREFIX COUNT PER-TRANSACTION
  awk -v prefix="$1" -v count="$2" -v batch="$3" 'BEGIN {
    for (i = 0; i < count; i++) {
      if (batch > 1 && i % batch == 0) print "BEGIN;"
      printf "CREATE TABLE %s%d (id int PRIMARY KEY, v text);\n", prefix, i
      if (batch > 1 && (i % batch == batch - 1 || i == count - 1)) print "COMMIT;"
    }
  }'
}

# The median of 1,000 creations. Each table is dropped again, so that the catalog keeps its size.
probe() { # NUMBER-OF-TABLES
  awk 'BEGIN { for (i = 0; i < 1000; i++) print "\\timing on\nCREATE TABLE probe (id int PRIMARY KEY, v text);\n\\timing off\nDROP TABLE probe;" }' |
    ask | awk '/^Time/ { print $2 }' | sort -n | awk -v n="$1" 'NR == 500 { printf "CREATE TABLE beside %d tables, ms\t%s\n", n, $1 }'
  pgbench -n -T 5 -f "$work/point.sql" | awk -v n="$1" '/^latency average/ { printf "point query beside %d tables, ms\t%s\n", n, $4 }'
}

size() {
  ask -c 'CREATE TABLE point (k int PRIMARY KEY, v int)' -c 'INSERT INTO point SELECT g, g FROM generate_series(1, 1000) g'
  create_tables few 9 1 | ask
  for _ in 1 2 3; do probe 10 >/dev/null; done # for the JIT compiler
  probe 10
  create_tables many $((tables - 10)) 100 | ask
  probe "$tables"
}

sessions() {
  pgbench -n -c 8 -j 2 -T "$seconds" --failures-detailed -f "$work/sessions.sql" >"$work/sessions.log" 2>&1
  grep -q '^number of failed transactions: 0 ' "$work/sessions.log" || { cat "$work/sessions.log" >&2; exit 1; }
  awk '/^tps/ { printf "rounds of eight sessions per second, without 40001\t%.1f\n", $3 }' "$work/sessions.log"
}

free_port port
postgres_replicated "$port"
export PGPORT=$port PGDATABASE=postgres
for step in $steps; do "$step"; done >"$work/postgres.figures"
for directory in pgs1 pgs2 pgs; do postgres_stop "$work/$directory"; done
massif_start 3
export PGPORT=${hosts##*:} PGDATABASE=massif
for step in $steps; do "$step"; done >"$work/massif.figures"
massif_stop

echo "$(massif_version); $(machine)."
printf '\n| | PostgreSQL, 2 standbys | MassifDB, 3 nodes | ratio |\n|---|---|---|---|\n'
paste "$work/postgres.figures" "$work/massif.figures" | awk -F'\t' '{ printf "| %s | %s | %s | %.2f |\n", $1, $2, $4, $4 / $2 }'
