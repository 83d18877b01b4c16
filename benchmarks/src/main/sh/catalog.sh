#!/usr/bin/env bash
# Reads of the system tables on a running PostgreSQL 15 and a running MassifDB. Needs psql and pg_dump.
#
#   [TABLES=1000] [RUNS=3] catalog.sh POSTGRES-URL MASSIF-URL [load] [measure]     (both)
#
# load     creates the tables; both databases must be empty
# measure  prints the best time of each workload
set -euo pipefail
tables=${TABLES:-1000}
runs=${RUNS:-3}
steps=${*:3}
steps=${steps:-load measure}
[[ $# -ge 2 && "$steps " =~ ^((load|measure)\ )+$ && $tables =~ ^[1-9][0-9]*$ && $runs =~ ^[1-9][0-9]*$ ]] ||
  { echo "usage: [TABLES=N] [RUNS=N] catalog.sh POSTGRES-URL MASSIF-URL [load] [measure]" >&2; exit 2; }
postgres=$1 massif=$2
work=$(mktemp -d)
trap 'rm -r "$work"' EXIT

# Repeats its input for every STEP-th table. # stands for the table's number, @ for that of an earlier one.
for_tables() { # STEP
  awk -v count="$tables" -v step="$1" '{ text = text $0 "\n" } END {
    for (i = 0; i < count; i += step) { each = text; gsub(/#/, i, each); gsub(/@/, int(i / 2), each); printf "%s", each }
  }'
}

for_tables 1 >"$work/schema" <<'SQL'
BEGIN;
CREATE TABLE t# (id bigserial PRIMARY KEY, name varchar(100) NOT NULL UNIQUE, note text DEFAULT 'none',
  n int CHECK (n > 0), parent bigint REFERENCES t@, created timestamptz DEFAULT now(), doc jsonb);
CREATE INDEX ON t# (parent);
COMMENT ON TABLE t# IS 'table #';
COMMIT;
SQL
for_tables 10 >>"$work/schema" <<'SQL'
CREATE TYPE e# AS ENUM ('a', 'b');
CREATE VIEW v# AS SELECT id, name FROM t# WHERE n > 1;
CREATE FUNCTION f#() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN NEW; END';
CREATE TRIGGER touch BEFORE INSERT ON t# FOR EACH ROW EXECUTE FUNCTION f#();
SQL

for_tables 1 >"$work/type" <<<'SELECT typname FROM pg_type WHERE oid = 23;'
for_tables 1 >"$work/name" <<<"SELECT oid FROM pg_class WHERE relname = 't#';"

# What an ORM asks about each model: whether its table exists, its columns, its key, its indexes.
cat >"$work/model" <<'SQL'
SELECT c.relname FROM pg_class c LEFT JOIN pg_namespace n ON n.oid = c.relnamespace
  WHERE n.nspname = ANY (current_schemas(false)) AND c.relname = 't#' AND c.relkind IN ('r', 'v', 'm', 'p');
SELECT a.attname, format_type(a.atttypid, a.atttypmod), pg_get_expr(d.adbin, d.adrelid), a.attnotnull,
    c.collname, col_description(a.attrelid, a.attnum)
  FROM pg_attribute a LEFT JOIN pg_attrdef d ON a.attrelid = d.adrelid AND a.attnum = d.adnum
  LEFT JOIN pg_type t ON a.atttypid = t.oid
  LEFT JOIN pg_collation c ON a.attcollation = c.oid AND a.attcollation <> t.typcollation
  WHERE a.attrelid = 't#'::regclass AND a.attnum > 0 AND NOT a.attisdropped ORDER BY a.attnum;
SELECT a.attname FROM (SELECT indrelid, indkey, generate_subscripts(indkey, 1) place FROM pg_index
    WHERE indrelid = 't#'::regclass AND indisprimary) i
  JOIN pg_attribute a ON a.attrelid = i.indrelid AND a.attnum = i.indkey[i.place] ORDER BY i.place;
SELECT DISTINCT i.relname, d.indisunique, pg_get_indexdef(d.indexrelid), obj_description(i.oid, 'pg_class')
  FROM pg_class t JOIN pg_index d ON t.oid = d.indrelid JOIN pg_class i ON d.indexrelid = i.oid
  LEFT JOIN pg_namespace n ON n.oid = t.relnamespace
  WHERE NOT d.indisprimary AND t.relname = 't#' AND n.nspname = ANY (current_schemas(false)) ORDER BY i.relname;
SQL
for_tables 1 <"$work/model" >"$work/models"
{ echo 'BEGIN; ALTER TABLE t# ADD extra int;'; cat "$work/model"; echo 'ROLLBACK;'; } | for_tables 10 >"$work/migration"

script() { psql -XAtq -v ON_ERROR_STOP=1 -f "$work/$1" "$2"; }

best_millis() { # COMMAND...
  local run started micros best=
  for ((run = 0; run < runs; run++)); do
    started=$(date +%s%6N)
    "$@" >/dev/null || exit
    micros=$(($(date +%s%6N) - started))
    if [ -z "$best" ] || [ "$micros" -lt "$best" ]; then best=$micros; fi
  done
  echo $((best / 1000))
}

compare() { # TITLE COMMAND...
  local theirs ours
  theirs=$(best_millis "${@:2}" "$postgres")
  ours=$(best_millis "${@:2}" "$massif")
  awk -v title="$1" -v theirs="$theirs" -v ours="$ours" 'BEGIN { printf "| %s | %d | %d | %.1f |\n", title, theirs, ours, ours / theirs }'
}

load() {
  script schema "$postgres"
  script schema "$massif"
  psql -Xq -c ANALYZE "$postgres"
}

measure() {
  printf '| %s tables | PostgreSQL, ms | MassifDB, ms | ratio |\n|---|--:|--:|--:|\n' "$tables"
  compare 'pg_dump -s' pg_dump -s
  compare 'a type by oid, once for each table' script type
  compare 'each table by name' script name
  compare "an ORM's four questions about each table" script models
  compare 'the same after ALTER TABLE, for every tenth table' script migration
}

for step in $steps; do "$step"; done
