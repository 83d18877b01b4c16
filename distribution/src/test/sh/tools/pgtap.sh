#!/usr/bin/env bash
# Loads the install script of Debian's pgTAP into MassifDB and PostgreSQL 15, and fails unless
# pgtap-assertions.sql prints the same on both.
#
#   pgtap.sh HOST MASSIFDB_PORT POSTGRESQL_PORT [CHECKOUT [SCRIPT...]]
#
# CHECKOUT is pgTAP's source at the tag v1.2.0. With it, pgTAP's own test scripts run too, or those
# that are named, such as fktap. Each must print the same on both, or have the number of assertions
# that pass only on PostgreSQL in pgtap-differences.txt.
#
# Both servers must trust the superuser PGUSER (default massif), and get a database pgtap for the
# run. WORK is a folder that keeps the output.
set -euo pipefail
usage='usage: pgtap.sh HOST MASSIFDB_PORT POSTGRESQL_PORT [CHECKOUT [SCRIPT...]]'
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
    sql "$port" postgres -c 'SET client_min_messages = warning' -c 'DROP DATABASE IF EXISTS pgtap'
  done
}

# Prints the descriptions of the assertions that passed. Their numbers shift after an error.
passed() { # OUTPUT
  sed -nE 's/^ok [0-9]+//p' "$1" | sort
}

compare() { # NAME FILE
  local known total missing
  sql "$massifdb" pgtap -f "$2" >"$1.massifdb" 2>&1 || true
  sql "$postgresql" pgtap -f "$2" >"$1.postgresql" 2>&1
  known=$(awk -v script="$1" '$1 == script { print $2 }' "$here/pgtap-differences.txt")
  total=$(passed "$1.postgresql" | wc -l)
  missing=$(comm -13 <(passed "$1.massifdb") <(passed "$1.postgresql") | wc -l)
  echo "$1: $((total - missing)) of $total"
  if [ -z "$known" ] && ! diff "$1.postgresql" "$1.massifdb" >"$1.diff"; then
    head -20 "$1.diff"
    failed=1
  elif [ "$missing" != "${known:-0}" ]; then
    echo "$1: $missing assertions pass only on PostgreSQL, and $known are listed"
    failed=1
  fi
}

install_packages postgresql-15-pgtap
scripts=("${@:2}")
if [ $# -gt 0 ]; then
  cp -r "$1/test" "$work"
  # A script goes on after a statement that uses a feature which MassifDB leaves out.
  sed -i '/ON_ERROR_STOP/d' "$work/test/psql.sql"
  [ $# -gt 1 ] || mapfile -t scripts < <(basename -s .sql "$work"/test/sql/*.sql)
fi
cd "$work"

drop_databases
trap drop_databases EXIT
for port in "$massifdb" "$postgresql"; do
  sql "$port" postgres -c 'CREATE DATABASE pgtap'
  sql "$port" pgtap -1 -v ON_ERROR_STOP=1 -f /usr/share/postgresql/15/extension/pgtap.sql
done

failed=0
compare assertions "$here/pgtap-assertions.sql"
for script in "${scripts[@]}"; do
  compare "$script" "test/sql/$script.sql"
done
exit "$failed"
