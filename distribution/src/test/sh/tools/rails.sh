#!/usr/bin/env bash
# Migrates a schema with Active Record on MassifDB and on PostgreSQL 15, dumps it as schema.rb and
# as structure.sql, loads each into a new database and dumps that. Fails unless the servers' dumps
# are equal, and those of the new databases are equal to the ones that they were loaded from.
#
#   rails.sh HOST MASSIFDB_PORT POSTGRESQL_PORT
#
# Both servers must trust the superuser PGUSER (default massif). WORK is a folder that keeps the
# dumps. Missing packages come from Debian.
set -euo pipefail
usage='usage: rails.sh HOST MASSIFDB_PORT POSTGRESQL_PORT'
host=${1:?$usage} massifdb=${2:?$usage} postgresql=${3:?$usage}
here=$(cd "$(dirname "$0")" && pwd)
. "$here/debian.sh"

dump_on() { # NAME PORT
  mkdir -p "$work/$1"
  PGHOST=$host PGPORT=$2 ruby "$here/rails/round_trip.rb" "$work/$1" >/dev/null
}

install_packages ruby-activerecord ruby-pg postgresql-client-15
dump_on massifdb "$massifdb"
dump_on postgresql "$postgresql"
status=0
diff -ru "$work/postgresql" "$work/massifdb" || status=1
diff -u "$work/massifdb/schema.rb" "$work/massifdb/schema-again.rb" || status=1
diff -u "$work/massifdb/structure.sql" "$work/massifdb/structure-again.sql" || status=1
[ $status = 0 ] && echo "Rails: all dumps are equal"
