#!/usr/bin/env bash
# Starts PostGraphile on a running MassifDB and on a running PostgreSQL 15, and fails unless both give
# the same GraphQL schema and the same answers to the requests in postgraphile/requests.graphql.
#
#   postgraphile.sh HOST MASSIFDB_PORT POSTGRESQL_PORT [MAJOR_VERSION...]
#
# Both servers must trust the superuser massif. The script replaces the database postgraphile and the
# role postgraphile_visitor on both. It needs psql, npm and Node.js 26, and
# installs PostGraphile into TOOLS. WORK keeps the results.
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd)
host=${1:?usage: postgraphile.sh HOST MASSIFDB_PORT POSTGRESQL_PORT [MAJOR_VERSION...]}
declare -A ports=([massifdb]=${2:?the port of MassifDB} [postgresql]=${3:?the port of PostgreSQL})
declare -A releases=([4]=4.14.1 [5]=5.1.5)
shift 3
[ $# != 0 ] || set -- 4 5
tools=${TOOLS:-$HOME/.cache/massif-ci}
work=${WORK:-$(mktemp -d)}
mkdir -p "$work"
[ "$(node -p 'parseInt(process.versions.node)')" -ge 26 ] || { echo 'This needs Node.js 26 or later on the PATH' >&2; exit 1; }

sql() { # SERVER DATABASE ARGUMENT...
  psql -Xq -v ON_ERROR_STOP=1 -h "$host" -p "${ports[$1]}" -U massif -d "$2" "${@:3}"
}

remove() { # SERVER
  sql "$1" postgres -c 'SET client_min_messages = warning' -c 'DROP DATABASE IF EXISTS postgraphile' \
    -c 'DROP ROLE IF EXISTS postgraphile_visitor'
}

status=0
for major; do
  release=${releases[$major]:?PostGraphile $major is not among the versions that this script knows}
  installed=$tools/postgraphile-$release
  [ -d "$installed/node_modules/postgraphile" ] ||
    npm install --prefix "$installed" --no-audit --no-fund --ignore-scripts --loglevel error "postgraphile@$release"
  for server in postgresql massifdb; do
    remove "$server"
    sql "$server" postgres -c 'CREATE DATABASE postgraphile'
    sql "$server" postgraphile -f "$here/postgraphile/schema.sql" >/dev/null
    GRAPHILE_ENV=production TZ=UTC node --no-deprecation "$here/postgraphile/client.cjs" "$installed" "$major" \
      "postgres://massif@$host:${ports[$server]}/postgraphile" >"$work/postgraphile-$major.$server"
    remove "$server"
  done
  if diff -u "$work/postgraphile-$major."{postgresql,massifdb}; then
    echo "PostGraphile $release: the schema and $(grep -c '^>>> ' "$work/postgraphile-$major.massifdb") answers are equal"
  else
    status=1
  fi
done
exit "$status"
