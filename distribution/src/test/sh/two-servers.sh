# shellcheck shell=bash
# Sourced: starts PostgreSQL 15 or one node of MassifDB on loopback, and stops both at the script's end.
# Both trust the superuser massif. WORK keeps the results; PORT is the first of three free ports.
massif=${MASSIF:-$(cd "$(dirname "${BASH_SOURCE[0]}")/../../../.." && pwd)/massif}
work=${WORK:-$(mktemp -d)}
PATH=/usr/lib/postgresql/15/bin:$PATH
export PGHOST=127.0.0.1 PGUSER=massif PGDATABASE=postgres
declare -A ports=([postgresql]=${PORT:-26480} [massifdb]=$((${PORT:-26480} + 1)))
servers=()
mkdir -p "$work" && chmod 755 "$work"

start_postgresql() {
  local as=()
  mkdir "$work/data-postgresql"
  if [ "$(id -u)" = 0 ]; then
    as=(setpriv --reuid postgres --regid postgres --init-groups)
    chown postgres "$work/data-postgresql"
  fi
  cd /
  "${as[@]}" initdb -N -U massif -A trust --locale=C.UTF-8 -D "$work/data-postgresql"
  exec "${as[@]}" postgres -D "$work/data-postgresql" -p "${ports[postgresql]}" -c listen_addresses=127.0.0.1 \
    -c fsync=off -c wal_level=logical -c max_prepared_transactions=64
}

start_massifdb() {
  exec "$massif" demo --nodes 1 --no-shell --data "$work/data-massifdb" --sql-port "${ports[massifdb]}" \
    --http-port $((ports[massifdb] + 1)) --postgresql-version 15
}

start() { # SERVER
  "start_$1" >"$work/$1.log" 2>&1 &
  servers+=($!)
  until psql -X -p "${ports[$1]}" -c 'SELECT 1' >/dev/null 2>&1; do
    kill -0 "${servers[-1]}" 2>/dev/null || { cat "$work/$1.log" >&2; exit 1; }
    sleep 0.5
  done
}

stop() {
  [ ${#servers[@]} = 0 ] || { kill "${servers[@]}" && wait "${servers[@]}"; } 2>/dev/null || true
  servers=()
  rm -rf "$work/data-postgresql" "$work/data-massifdb"
}
trap stop EXIT
