#!/usr/bin/env bash
# Runs the suite with which SQLAlchemy checks a dialect on MassifDB, and each test that fails there on
# PostgreSQL. Fails unless those that pass only on PostgreSQL are exactly the ones in
# sqlalchemy-differences.txt.
#
#   sqlalchemy.sh HOST MASSIFDB_PORT POSTGRESQL_PORT [TEST...]
#
# A TEST is a class, or CLASS::METHOD with its parameters. Both servers must trust the superuser PGUSER
# (default massif). The script replaces the database test_sqlalchemy on both. WORK keeps the logs.
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd)
suite=sqlalchemy
. "$here/suite.sh"
cp "$here"/sqlalchemy/* "$work"

failures() { # NAME PORT TEST...
  local log=$work/$1.log
  psql -Xq -v ON_ERROR_STOP=1 -h "$host" -p "$2" -d postgres -c 'SET client_min_messages = warning' \
    -c 'DROP DATABASE IF EXISTS test_sqlalchemy' -c 'CREATE DATABASE test_sqlalchemy' -c '\c test_sqlalchemy' \
    -c 'CREATE SCHEMA test_schema' -c 'CREATE SCHEMA test_schema_2'
  printf '%s\n' "${@:3}" >"$work/chosen"
  (cd "$work" && "$installed/bin/python" -m pytest -q -p no:cacheprovider --tb short test_suite.py \
    --dburi "postgresql+psycopg://$PGUSER@$host:$2/test_sqlalchemy") >"$log" 2>&1 || true
  grep -x '[1-9][0-9]*' "$work/ran" >"$work/$1.count" || { tail -30 "$log" >&2; return 1; }
  sort -u "$work/failed"
  rm "$work/ran" "$work/failed"
}

listed() { # TEST...
  awk -v tests="$*" 'BEGIN { all = !split(tests, test) } all; { for (i in test) if (index($0 "::", test[i] "::") == 1) print }'
}

compare "$@"
