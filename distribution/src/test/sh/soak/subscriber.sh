# shellcheck shell=bash
# A PostgreSQL that follows the loads' tables throughout the soak.

subscriber() { # OPTIONS of psql
  PGSSLMODE=disable psql -X -qAt -v ON_ERROR_STOP=1 -h 127.0.0.1 -p 5432 -d postgres "$@"
}

subscribe() {
  local folder=$work/subscriber
  local as=(env -i "PATH=$PATH" "HOME=$folder" setpriv --reuid postgres --regid postgres --init-groups)
  chmod 711 "$work"
  install -d -o postgres "$folder"
  install -o postgres -m 600 "$PGSSLROOTCERT" "$folder/ca.crt"
  (cd / && "${as[@]}" initdb -N -U massif -A trust --locale=C.UTF-8 -D "$folder/data") >/dev/null
  (cd / && exec "${as[@]}" postgres -D "$folder/data" -p 5432 -c listen_addresses=127.0.0.1 -c unix_socket_directories= \
    -c fsync=off -c wal_receiver_timeout=20s -c wal_retrieve_retry_interval=1s) >"$work/subscriber.log" 2>&1 &
  helpers["subscriber"]=$!
  until subscriber -c 'SELECT 1' >/dev/null 2>&1; do require_helpers && sleep 0.5; done
  pg_dump -h "$(hosts)" -p 7432 --schema-only -t 'tpcc_*' -t 'append_*' | subscriber >/dev/null
  sql -c "CREATE PUBLICATION soak FOR TABLE $(tables | paste -sd,)"
  subscriber -c "ALTER TABLE tpcc_orders ADD COLUMN o_channel text" -c "SET client_min_messages = warning" \
    -c "CREATE SUBSCRIPTION soak CONNECTION 'host=$(hosts) port=7432 user=massif password=$PGPASSWORD
      dbname=massif connect_timeout=3 sslmode=verify-full sslrootcert=$folder/ca.crt' PUBLICATION soak"
}

check_subscriber() {
  local deadline=$((SECONDS + 180))
  checksums sql >"$work/massif.sums"
  [ "$(wc -l <"$work/massif.sums")" = 12 ] || fail "the loads have 12 tables, but these were found: $(cat "$work/massif.sums")"
  until checksums subscriber >"$work/subscriber.sums" && cmp -s "$work/massif.sums" "$work/subscriber.sums"; do
    [ "$SECONDS" -lt "$deadline" ] ||
      fail "the subscriber differs: $(diff "$work/massif.sums" "$work/subscriber.sums"; tail -5 "$work/subscriber.log")"
    sleep 5
  done
  # The rows can agree in the end although a transaction came twice.
  ! grep -a 'duplicate key' "$work/subscriber.log" || fail "the subscriber got a transaction twice"
}
