# shellcheck shell=bash
# Ten million rows: load, a crash under pgbench, dump and restore. ENDURANCE_SCALE is the smaller scale (10).

timed_init() { # SCALE: sets took, in ms
  local started i
  started=$(millis)
  bench 1 -i -s "$1"
  took=$(($(millis) - started))
  echo "pgbench -i -s $1: $took ms"
  for i in "${nodes[@]}"; do echo "  node $i, peak RSS so far:$(sed -n 's/^VmHWM://p' "/proc/${pid[$i]}/status")"; done
}

step_endurance() {
  local limit=7200 seconds=${ENDURANCE_SECONDS:-600} scale=${ENDURANCE_SCALE:-10} took small
  timed_init "$scale"
  small=$took
  timed_init $((scale * 10))
  [ "$took" -le $((small * 13)) ] || fail "ten times the rows took $took ms against $small ms"
  bench 1 -c 16 -T "$seconds" --max-tries 100 &
  load=$!
  sleep $((seconds / 3))
  kill_node 3
  sleep $((seconds / 10))
  start_node 3
  wait_ready 3
  wait "$load" || fail "pgbench failed"
  load=
  grep '^tps\|failed' "$work/pgbench.$(port_of 1)"
  local sum rows='SELECT count(*), sum(aid::numeric * abalance) FROM pgbench_accounts'
  local sums='SELECT (SELECT sum(abalance) FROM pgbench_accounts), (SELECT sum(tbalance) FROM pgbench_tellers),
    (SELECT sum(bbalance) FROM pgbench_branches), (SELECT sum(delta) FROM pgbench_history)'
  sum=$(run 1 'SELECT sum(delta) FROM pgbench_history')
  expect 3 "$sums" "$sum|$sum|$sum|$sum"
  pg_dump -p "$(port_of 2)" -Fc -t 'pgbench_*' -f "$work/dump" || fail pg_dump
  expect 1 'CREATE DATABASE restored' ''
  pg_restore -p "$(port_of 1)" -e -d restored "$work/dump" || fail pg_restore
  rows+=";$sums"
  sum=$(run 1 "$rows")
  PGDATABASE=restored expect 2 "$rows" "$sum"
  passed "sums agree after a crash, and after dump and restore"
}
