# shellcheck shell=bash
# Steps with many rows, or large ones.

step_init() {
  local scale
  scale=$(sized 1 10)
  bench 1 -i -s "$scale"
  expect 2 'SELECT count(*), max(aid) FROM pgbench_accounts' "${scale}00000|${scale}00000"
  passed "pgbench -i -s $scale"
}

step_rollback() {
  local rows
  rows=$(sized 50000 1000000)
  expect 1 'CREATE TABLE undone (id int PRIMARY KEY, n int)' ''
  expect 1 "BEGIN; INSERT INTO undone SELECT g, g FROM generate_series(1, $rows) g; ROLLBACK" ''
  limit=60 expect 2 'SELECT count(*) FROM undone' 0
  passed "$rows rows rolled back and counted"
}

step_queue() {
  local jobs before after i head='SELECT id FROM q ORDER BY id LIMIT 1' share
  jobs=$(sized 40000 1000000)
  expect 1 'CREATE TABLE q (id int PRIMARY KEY, job text); INSERT INTO q VALUES (2000000000)' ''
  rate 1 "$head" >/dev/null # warms the JVM up
  before=$(rate 1 "$head")
  for ((i = 0; i < jobs; i += 5000)); do
    expect 1 "INSERT INTO q SELECT g, 'job' FROM generate_series($i, $i + 4999) g; DELETE FROM q WHERE id BETWEEN $i AND $i + 4999" ''
  done
  expect 2 "$head" 2000000000
  share=$(sized 5 2) # two seconds measure too roughly for the bound of a half
  # The compactions of three nodes can fill the first window. The cost of dead rows would stay.
  for i in 1 2 3; do
    after=$(rate 1 "$head")
    [ $((after * share)) -lt "$before" ] || break
  done
  [ $((after * share)) -ge "$before" ] || fail "the head is read $after times a second, $before when the table was new"
  passed "$before reads of the head a second, $after after $jobs jobs"
}

step_wide() {
  local i
  expect 1 'CREATE TABLE wide (id int PRIMARY KEY, t text)' ''
  for i in $(seq 30); do expect 1 "INSERT INTO wide VALUES ($i, repeat(md5('$i'), 93750))" ''; done
  for i in "${nodes[@]}"; do
    limit=25 expect "$i" "SELECT t FROM wide WHERE id IN ($(seq -s, 30)) \\g | wc -c" 90000030
  done
  passed "30 rows of 3 MB by key through each node"
}
