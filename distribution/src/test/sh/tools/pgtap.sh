#!/usr/bin/env bash
# Loads pgTAP's install script into MassifDB and PostgreSQL 15, and runs pgTAP's own test scripts on
# both. Fails unless a script prints the same on both. For a script in pgtap-differences.txt, it
# fails unless the listed number of assertions pass only on PostgreSQL.
#
#   pgtap.sh HOST MASSIFDB_PORT POSTGRESQL_PORT [SCRIPT...]
#
# A script is a name such as fktap. Both servers must trust the superuser PGUSER (default massif),
# and get a database pgtap for the run. WORK is a folder that keeps the scripts and their output
# between runs. pgTAP and its tests, which are in its source package, come from Debian.
set -euo pipefail
usage='usage: pgtap.sh HOST MASSIFDB_PORT POSTGRESQL_PORT [SCRIPT...]'
host=${1:?$usage} massifdb=${2:?$usage} postgresql=${3:?$usage}
shift 3
here=$(cd "$(dirname "$0")" && pwd)
. "$here/debian.sh"

sql() { # PORT DATABASE ARGUMENT...
  psql -Xq -h "$host" -p "$1" -d "$2" "${@:3}"
}

drop_databases() {
  local port
  for port in "$massifdb" "$postgresql"; do
    sql "$port" "$PGUSER" -c 'SET client_min_messages = warning' -c 'DROP DATABASE IF EXISTS pgtap'
  done
}

# Prints the descriptions of the assertions that passed. Their numbers shift after an error.
passed() { # OUTPUT
  sed -nE 's/^ok [0-9]+//p' "$1" | sort
}

install_packages postgresql-15-pgtap
if [ ! -d "$work/test" ]; then
  unpack_tests pgtap test
  # A script goes on after a statement that uses a feature which MassifDB leaves out.
  sed -i '/ON_ERROR_STOP/d' "$work/test/psql.sql"
fi
cd "$work"
if [ $# = 0 ]; then
  scripts=(test/sql/*.sql)
  scripts=("${scripts[@]##*/}")
  set -- "${scripts[@]%.sql}"
fi

drop_databases
trap drop_databases EXIT
for port in "$massifdb" "$postgresql"; do
  sql "$port" "$PGUSER" -c 'CREATE DATABASE pgtap'
  sql "$port" pgtap -1 -v ON_ERROR_STOP=1 -f /usr/share/postgresql/15/extension/pgtap.sql
done

failed=0
for script; do
  sql "$massifdb" pgtap -f "test/sql/$script.sql" >"$script.massifdb" 2>&1 || true
  sql "$postgresql" pgtap -f "test/sql/$script.sql" >"$script.postgresql" 2>&1
  known=$(awk -v script="$script" '$1 == script { print $2 }' "$here/pgtap-differences.txt")
  total=$(passed "$script.postgresql" | wc -l)
  missing=$(comm -13 <(passed "$script.massifdb") <(passed "$script.postgresql") | wc -l)
  echo "$script: $((total - missing)) of $total"
  if [ -z "$known" ] && ! diff "$script.postgresql" "$script.massifdb" >"$script.diff"; then
    head -20 "$script.diff"
    failed=1
  elif [ "$missing" != "${known:-0}" ]; then
    echo "$script: $missing assertions pass only on PostgreSQL, and $known are listed"
    failed=1
  fi
done
exit "$failed"
