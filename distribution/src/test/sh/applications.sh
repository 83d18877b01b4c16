#!/usr/bin/env bash
# Loads applications into MassifDB and into PostgreSQL 15, restores MassifDB's dump into PostgreSQL, and
# compares PostgreSQL's dumps of the original and of that copy. It fails if MassifDB gives an error
# that PostgreSQL does not, other than for rules, or if the dump does not restore.
#
#   applications.sh FOLDER [NAME...]
#
# FOLDER has NAME.sql for each application, and may have NAME.data with its rows.
set -euo pipefail
. "$(dirname "$0")/two-servers.sh"
cd "${1:?usage: applications.sh FOLDER [NAME...]}"
shift
if [ $# = 0 ]; then
  set -- *.sql
  set -- "${@%.sql}"
fi

# Prints the errors.
load() { # SERVER DATABASE FILE...
  createdb -p "${ports[$1]}" "$2"
  cat "${@:3}" | psql -Xq -p "${ports[$1]}" -d "$2" -f - 2>&1 >/dev/null | grep 'ERROR: ' || true
}

# PostgreSQL's dump of one of its databases; rows in any order.
dump() { # DATABASE
  pg_dump -p "${ports[postgresql]}" --schema-only "$1" | grep -v 'restrict '
  pg_dump -p "${ports[postgresql]}" --data-only "$1" 2>/dev/null | grep -v 'restrict ' | sort
}

start postgresql
start massifdb
for server in postgresql massifdb; do psql -Xq -p "${ports[$server]}" -c 'CREATE ROLE postgres SUPERUSER'; done

status=0
for name; do
  files=("$name.sql")
  [ ! -f "$name.data" ] || files+=("$name.data")
  load postgresql "$name" "${files[@]}" >"$work/$name.expected"
  load massifdb "$name" "${files[@]}" | { grep -vxFf "$work/$name.expected" || true; } >"$work/$name.errors"
  unexpected=$(grep -cv "CREATE RULE" "$work/$name.errors" || true)
  pg_dump -p "${ports[massifdb]}" "$name" >"$work/$name.dump" || unexpected=$((unexpected + 1))
  load postgresql "${name}_copy" "$work/$name.dump" >"$work/$name.restore"
  diff <(dump "$name") <(dump "${name}_copy") >"$work/$name.diff" || true
  printf '%-20s errors: %d (and %d of rules), errors of the restore: %d, lines that differ: %d\n' \
    "$name" "$unexpected" $(($(wc -l <"$work/$name.errors") - unexpected)) "$(wc -l <"$work/$name.restore")" \
    "$(grep -c '^[<>]' "$work/$name.diff" || true)"
  [ "$unexpected" = 0 ] && [ ! -s "$work/$name.restore" ] || status=1
done
echo "Errors, dumps and differences are in $work"
exit $status
