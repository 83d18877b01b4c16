# shellcheck shell=bash
# Steps that kill nodes.

step_gateway() {
  local rows width client started counted deadline=$((SECONDS + limit))
  # More than the write buffer holds, so the rows become intents.
  rows=$(sized 5000 1000000)
  width=$(sized 2000 10)
  expect 1 'CREATE TABLE orphaned (id int PRIMARY KEY, n int, t text); INSERT INTO orphaned VALUES (0, 0)' ''
  # The client keeps the transaction open until the pipe is closed.
  mkfifo "$work/orphaned.in"
  psql -XAtq -v ON_ERROR_STOP=1 -p "$(port_of 3)" <"$work/orphaned.in" >"$work/orphaned.out" 2>&1 &
  client=$!
  exec 5>"$work/orphaned.in"
  echo "BEGIN; INSERT INTO orphaned SELECT g, 1, repeat('x', $width) FROM generate_series(1, $rows) g; SELECT count(*) FROM orphaned;" >&5
  until grep -qx $((rows + 1)) "$work/orphaned.out"; do
    if [ "$SECONDS" -ge "$deadline" ] || ! kill -0 "$client" 2>/dev/null; then
      fail "no open transaction: $(cat "$work/orphaned.out")"
    fi
    sleep 0.1
  done
  kill_node 3
  exec 5>&-
  wait "$client" || true
  started=$(millis)
  limit=$(sized 20 60) expect 1 'SELECT count(*) FROM orphaned' 1
  counted=$(millis)
  limit=$(sized 20 60) expect 2 "INSERT INTO orphaned SELECT g, 2 FROM generate_series(1, $rows, 100) g" ''
  local figures="counted in $((counted - started)) ms, every 100th key written in $(($(millis) - counted)) ms"
  expect 1 'SELECT count(*), sum(n) FROM orphaned' "$((rows / 100 + 1))|$((rows / 50))"
  start_node 3
  wait_ready 3
  passed "$rows rows of a killed gateway: $figures"
}

step_snapshot() {
  local rows i
  rows=$(sized 400 6000)
  expect 1 'CREATE TABLE packed (id int PRIMARY KEY, t text)' ''
  kill_node 3
  for ((i = 1; i <= rows; i += 100)); do
    expect 1 "INSERT INTO packed SELECT g, repeat(md5(g::text), 3125) FROM generate_series($i, $i + 99) g" ''
  done
  expect 1 "SELECT pg_total_relation_size('packed') >= ${rows}00000" t
  start_node 3
  wait_ready 3
  # With node 2 gone, a write to a range commits only once node 3 has caught up on it.
  kill_node 2
  local deadline=$((SECONDS + limit))
  until run 3 "UPDATE packed SET t = t WHERE id % 50 = 0" 2>"$work/out"; do
    [ "$SECONDS" -lt "$deadline" ] || fail "node 3 did not catch up: $(cat "$work/out")"
    sleep 1
  done
  expect 3 'SELECT sum(length(t)) FROM packed' "${rows}00000"
  start_node 2
  wait_ready 2
  passed "node 3 caught up on $rows rows of 100 kB"
}

# Until the catalog lease has lapsed, a statement waits for the oracle instead, for some seconds.
await_timeout_without_quorum() {
  local deadline=$((SECONDS + 40)) limit=5 out
  until out=$(run 1 "SET statement_timeout = 200; SELECT count(*) FROM pg_class" 2>&1); [[ $out == *57014* ]]; do
    [ "$SECONDS" -lt "$deadline" ] || fail "statement_timeout without a quorum: $out"
    sleep 0.3
  done
}

step_health() {
  await_health 1 /health '"ok"'
  kill_node 2
  kill_node 3
  await_health 1 /health ' 503 .*no quorum'
  await_health 1 /health/live ' 200 '
  await_health 1 /api/overview 'cannot serve SQL[^"]*no quorum'
  await_timeout_without_quorum
  start_node 2
  start_node 3
  wait_ready 2
  wait_ready 3
  await_health 1 /health ' 200 .*"ok"'
  grep -q 'lost peer' "$work/node1.${runs[1]}.log" || fail "node 1 logged no lost peer"
  passed "503 with two nodes dead, 200 after their return"
}
