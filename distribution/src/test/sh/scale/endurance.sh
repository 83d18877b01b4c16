# shellcheck shell=bash
# Ten million rows: load, a crash under pgbench, dump and restore. ENDURANCE_SCALE is the smaller scale (10).

# What --memory reserves beside the heap and cache of --full (MemoryPlan).
reserve_mib=597

timed() { # NAME COMMAND...: sets took, in ms, and holds each node to its memory budget
  local name=$1 started i peak budget peaks=
  shift
  started=$(millis)
  "$@" || fail "$name"
  took=$(($(millis) - started))
  for i in "${nodes[@]}"; do
    peak=$(awk '/^VmHWM/ { print int($2 / 1024) }' "/proc/${pid[$i]}/status")
    budget=$(($(sed -n 's/.*heap \([0-9]*\) MiB.*block cache \([0-9]*\) MiB.*/\1 + \2/p' "$work/node$i.1.log")))
    [ "$peak" -le $((budget + reserve_mib)) ] || fail "$name: node $i took $peak MiB with $budget MiB of heap and cache"
    peaks+=" $peak"
  done
  echo "$name: $took ms; peak MiB so far:$peaks"
}

step_endurance() {
  local limit=7200 seconds=${ENDURANCE_SECONDS:-600} scale=${ENDURANCE_SCALE:-10} took small
  timed "pgbench -i -s $scale" bench 1 -i -s "$scale"
  small=$took
  timed "pgbench -i -s ${scale}0" bench 1 -i -s "${scale}0"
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
  timed pg_dump pg_dump -p "$(port_of 2)" -Fc -t 'pgbench_*' -f "$work/dump"
  expect 1 'CREATE DATABASE restored' ''
  timed pg_restore pg_restore -p "$(port_of 1)" -e -d restored "$work/dump"
  rows+=";$sums"
  sum=$(run 1 "$rows")
  PGDATABASE=restored expect 2 "$rows" "$sum"
  passed "sums agree after a crash, and after dump and restore"
}
