# shellcheck shell=bash
# Steps in which long statements must leave room for short ones.

busy_clients=()

start_busy() { # NODE COUNT
  local i
  for ((i = 0; i < $2; i++)); do
    psql -XAtq -p "$(port_of "$1")" >>"$work/busy.log" 2>&1 \
      -c 'SELECT count(*) FROM generate_series(1, 1000000) a, generate_series(1, 1000000) b WHERE a + b = 7' &
    busy_clients+=($!)
  done
}

stop_busy() {
  kill -INT "${busy_clients[@]}" || fail "a busy query ended early: $(cat "$work/busy.log")"
  wait "${busy_clients[@]}" || true
  busy_clients=()
}

step_busy() {
  local i
  start_busy 1 $(($(nproc) * 2))
  sleep 2
  for i in "${nodes[@]}"; do
    limit=8 expect "$i" "CREATE TABLE beside$i (id int); INSERT INTO beside$i VALUES (1); SELECT id FROM beside$i" 1
    await_health "$i" /health '"ok"'
  done
  stop_busy
  passed "logins, statements and /health beside busy queries"
}

step_planning() {
  local i nested=1 ctes='c0 AS (SELECT 1 AS x)' limit=20
  for i in $(seq 30); do nested="CASE $nested WHEN 1 THEN 1 WHEN 2 THEN 2 ELSE 3 END"; done
  expect 1 "SELECT $nested" 1
  for i in $(seq 25); do ctes+=", c$i AS (SELECT a.x FROM c$((i - 1)) a JOIN c$((i - 1)) b ON a.x = b.x)"; done
  expect 2 "WITH $ctes SELECT x FROM c25" 1
  expect 3 "PREPARE p AS SELECT count(*) FROM generate_series(1, 5) g WHERE g IN ($(seq -s, -f '$%g' 16000));
    EXECUTE p($(seq -s, 16000))" 5
  passed "30 nested CASEs, 25 self-joining CTEs, 16,000 parameters"
}

step_mixed() {
  local rows i p99 bound
  rows=$(sized 20000 1000000)
  bound=$(sized 1000 250) # the small run meets cold JVMs
  expect 1 'CREATE TABLE hot (id int PRIMARY KEY, n int); INSERT INTO hot VALUES (1, 0); CREATE TABLE loaded (id int PRIMARY KEY, n int)' ''
  expect 1 "CREATE TABLE indexed AS SELECT g AS id, g % 1000 AS n FROM generate_series(1, $rows) g" ''
  echo 'UPDATE hot SET n = n + 1 WHERE id = 1' >"$work/hot.sql"
  bench 1 -n -t 200 -f "$work/hot.sql"
  for i in "${nodes[@]}"; do start_busy "$i" 4; done
  expect 2 "INSERT INTO loaded SELECT g, g FROM generate_series(1, $rows) g" '' &
  local loader=$!
  expect 3 'CREATE INDEX ON indexed (n)' '' &
  local builder=$!
  while bench 1 -n -t 100 -f "$work/hot.sql" -l --log-prefix "$work/latency"; do
    kill -0 "$loader" 2>/dev/null || kill -0 "$builder" 2>/dev/null || break
  done
  wait "$loader" || fail "the load failed"
  wait "$builder" || fail "the index build failed"
  stop_busy
  expect 2 'SELECT n - 200 FROM hot' "$(cat "$work"/latency.* | grep -vc failed)"
  ! grep -q failed "$work"/latency.* || fail "an update failed"
  expect 1 'SELECT count(*) FROM loaded' "$rows"
  expect 1 'SELECT count(*) FROM indexed WHERE n = 7' $((rows / 1000))
  p99=$(cut -d' ' -f3 "$work"/latency.* | sort -n | awk '{ v[NR] = $1 } END { print int(v[int(NR * 0.99)] / 1000) }')
  [ "$p99" -lt "$bound" ] || fail "the update's p99 is $p99 ms"
  passed "p99 $p99 ms beside a load and an index build of $rows rows and 12 busy queries"
}
