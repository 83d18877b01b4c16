# shellcheck shell=bash
# Migrations and backups beside the loads of the soak.

# A deployment tool repeats a statement after a lost connection, a conflict, or while the job of its last attempt goes on.
# Any other error ends the soak.
repeat() { # SQL
  local attempt output
  for attempt in {1..60}; do
    if output=$(sql -c "$1" 2>&1); then
      echo "$(date -u +%T) done: $1 $output"
      # A node that drains just after its answer ends the session with 57P01, which is no finding.
      [[ $1 != CHECK* || -z $output || $output =~ ^FATAL:\ +57P01: ]]
      return
    fi
    echo "$(date -u +%T) attempt $attempt: $1: $output"
    [[ $output =~ (ERROR|FATAL):\ +(08...|57P0[123]|40...|55006|55P03): || $output != *ERROR:* ]] || return 1
    sleep 2
  done
  return 1
}

rest() { # SECONDS: fails when the loads end
  local deadline=$((SECONDS + $1))
  while [ "$SECONDS" -lt "$deadline" ] && [ ! -e "$work/end" ]; do sleep 1; done
  [ ! -e "$work/end" ]
}

# Each statement can be repeated, and a round leaves the loads' tables as it found them.
migrations=(
  "ALTER TABLE tpcc_orders ADD COLUMN IF NOT EXISTS o_channel text NOT NULL DEFAULT 'shop'"
  "CREATE INDEX CONCURRENTLY IF NOT EXISTS tpcc_orders_entry ON tpcc_orders (o_entry_d, o_channel)"
  "ALTER TABLE tpcc_history DROP CONSTRAINT IF EXISTS paid, ADD CONSTRAINT paid CHECK (h_amount > 0) NOT VALID"
  "ALTER TABLE tpcc_history VALIDATE CONSTRAINT paid"
  "DROP TABLE IF EXISTS report; CREATE TABLE report AS SELECT o_w_id, o_d_id, o_id, o_c_id FROM tpcc_orders WHERE o_d_id = 1"
  "ALTER TABLE report ALTER COLUMN o_c_id TYPE text"
  "CHECK TABLE tpcc_orders"
  "DROP INDEX CONCURRENTLY IF EXISTS tpcc_orders_entry"
  "ALTER TABLE tpcc_history DROP CONSTRAINT IF EXISTS paid"
  "ALTER TABLE tpcc_orders DROP COLUMN IF EXISTS o_channel"
)

migrate() {
  local statement begun
  until [ -e "$work/end" ]; do
    for statement in "${migrations[@]}"; do
      begun=$(now_millis)
      repeat "$statement"
      if [[ $statement == 'ALTER TABLE tpcc_'* && $statement != *VALIDATE* ]]; then
        printf '%s\t%s\n' "$begun" "$(now_millis)" >>"$work/tpcc.locks"
      fi
      rest $((12 * pauses)) || true
    done
  done
}

back_up() {
  local count=0
  while rest $((count == 0 ? 0 : 90 * pauses)); do
    if [ $((count++ % 6)) = 0 ]; then
      repeat "BACKUP INTO '$work/backups'"
    else
      repeat "BACKUP INTO LATEST IN '$work/backups'"
    fi
  done
}

start_chores() {
  mkdir "$work/backups"
  # These say when a migration locked a table of each load.
  touch "$work"/{tpcc,append}.locks
  migrate >"$work/migrations.log" 2>&1 &
  helpers["migrations"]=$!
  back_up >"$work/backups.log" 2>&1 &
  helpers["backups"]=$!
}

check_chores() {
  local failed
  failed=$(sql -c "SELECT kind, statement, error FROM massif_internal.massif_jobs WHERE status = 'failed'")
  [ -z "$failed" ] || fail "jobs have failed: $failed"
  echo "$(grep -c ' done: ' "$work/migrations.log") migrations, $(grep -c ' done: ' "$work/backups.log") backups"
}

tables() {
  sql -c "SELECT tablename FROM pg_tables WHERE schemaname = 'public' AND tablename ~ '^(tpcc|append)_' ORDER BY 1"
}

# The subscriber has one more column than the migrations leave.
checksums() { # COMMAND: of psql, for the database to read
  local table columns
  for table in $(tables); do
    columns=$(sql -c "SELECT string_agg(attname, ', ' ORDER BY attnum) FROM pg_attribute
      WHERE attrelid = '$table'::regclass AND attnum > 0 AND NOT attisdropped")
    "$@" -c "SELECT '$table', count(*), sum(('x' || left(md5(ROW($columns)::text), 15))::bit(60)::bigint) FROM $table"
  done
}

check_restore() {
  sql -c "BACKUP INTO LATEST IN '$work/backups'" \
    -c "RESTORE DATABASE massif FROM LATEST IN '$work/backups' WITH new_db_name = 'restored'" >/dev/null
  checksums sql -d restored >"$work/restored.sums"
  diff "$work/massif.sums" "$work/restored.sums" || fail "the restored database differs"
}
