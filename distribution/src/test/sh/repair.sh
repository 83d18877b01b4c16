#!/usr/bin/env bash
# Repairs on real processes, each step with a cluster of its own. Needs psql.
#
#   distribution/src/test/sh/repair.sh [STEP...]
#
#   corrupt   bytes are flipped in the files of running and stopped nodes, while transfers run
#   disk      nodes on small file systems are filled; needs root
#   recover   two of three disks are lost; the survivor is recovered and two new nodes join
#
# ROWS: the size of the table of the step corrupt (200000).
# MASSIF names another massif script. MASSIF_KEEP_LOGS=1 keeps the logs of a run that passed.
set -euo pipefail
command -v psql >/dev/null || { echo "SKIPPED: psql is not installed"; exit 0; }
if [ $# != 1 ]; then
  [ $# != 0 ] || set -- corrupt disk recover
  for each in "$@"; do bash "${BASH_SOURCE[0]}" "$each"; done
  exit 0
fi
# The small file systems end with this process.
if [ "$1" = disk ] && [ -z "${REPAIR_OWN_MOUNTS:-}" ]; then
  unshare --mount true 2>/dev/null || { echo "SKIPPED: step 'disk' needs root"; exit 0; }
  REPAIR_OWN_MOUNTS=yes exec unshare --mount bash "${BASH_SOURCE[0]}" disk
fi
# shellcheck source=distribution/src/test/sh/cluster.sh
. "$(dirname "${BASH_SOURCE[0]}")/cluster.sh"

ask() { # NODE SQL
  psql -X -q -A -t -v ON_ERROR_STOP=1 -v VERBOSITY=verbose -h 127.0.0.1 -p "${sql[$1]##*:}" -U massif massif -c "$2"
}

await() { # WHAT COMMAND...
  local deadline=$((SECONDS + 60))
  until "${@:2}" >/dev/null 2>&1; do
    [ "$SECONDS" -lt "$deadline" ] || fail "not in 60 s: $1; $(df -BM "$work"/data*)"
    sleep 0.3
  done
}

expect() { # NODE SQL ANSWER
  local answer
  answer=$(ask "$1" "$2")
  [ "$answer" = "$3" ] || fail "node $1 answers '$answer' and not '$3' to: $2"
}

logged() { # NODE TEXT [TIMES]
  [ "$(cat "$work/node$1".*.log | grep -c "$2")" -ge "${3:-1}" ]
}

health_says() { http_get "${http[$1]}" /health | grep "$2" >/dev/null; }

is_well() { health_says "$1" '"status":"ok"' && ! health_says "$1" warnings; }

begin() {
  nodes=(1 2 3 4 5)
  choose_ports
  founders=${rpc[1]},${rpc[2]},${rpc[3]}
  for i in 1 2 3; do start_node "$i"; done
  initialise >/dev/null
  for i in 1 2 3; do wait_ready "$i"; done
}

fill_table() { # NODE TABLE FIRST LAST: rows of 128 characters that compress badly
  ask "$1" "INSERT INTO $2 SELECT i, md5(i || 'a') || md5(i || 'b') || md5(i || 'c') || md5(i || 'd')
    FROM generate_series($3, $4) i"
}

check_all() { # NODE
  "$massif" range check --rpc "${rpc[$1]}" >"$work/check.log" 2>&1 || fail "range check: $(cat "$work/check.log")"
  ! grep repaired "$work/check.log" || fail "replicas differed"
}

largest_file() { # NODE
  find "$work/data$1/engine" -maxdepth 1 -name '*.sst' -printf '%s %p\n' | sort -n | tail -1 | cut -d' ' -f2
}

flip() { # FILE OFFSET
  printf 'not what was written' | dd of="$1" bs=1 seek="$2" conv=notrunc status=none
}

flip_middle() { flip "$1" $(($(stat -c %s "$1") / 2)); }

# Its rows are then in files, and none is in its caches.
restart_cold() {
  stop_node "$1"
  start_node "$1"
  wait_ready "$1"
}

big_ranges() { ask 1 "SELECT range_id FROM massif_internal.massif_ranges WHERE size_bytes > 1000000"; }

lead_big_ranges() { # NODE
  for range in $(big_ranges); do
    "$massif" range transfer-lease "$range" --to "$1" --rpc "${rpc[1]}" >/dev/null 2>&1 || true
  done
}

await_repair() { # NODE TIMES WHAT
  await "node $1 is rebuilt after $3" logged "$1" "are rebuilt" "$2"
  await "node $1 is healthy after $3" is_well "$1"
  [ -z "$(find "$work/data$1" -name 'engine.*' -o -name DAMAGED)" ] || fail "damaged files are left after $3"
  echo "  $3: $(cat "$work/node$1".*.log | grep -o 'kept_replicas.*' | tail -1)"
}

step_corrupt() {
  local rows=${ROWS:-200000} sum="SELECT count(*), sum(hashtext(v)::int8) FROM t" total began
  begin
  ask 1 "CREATE TABLE t (id int PRIMARY KEY, v text)"
  ask 1 "ALTER TABLE t SPLIT AT VALUES (1), ($((rows / 2)))"
  for ((first = 1; first <= rows; first += 100000)); do fill_table 1 t $first $((first + 99999)); done
  total=$(ask 1 "$sum")
  url="jdbc:massif://${sql[1]},${sql[2]},${sql[3]}/massif"
  "$massif" workload bank --url "$url" --init --accounts 100 --connections 1 --seconds 100000 \
    --until "$work/end" >"$work/bank.log" 2>&1 &
  load=$!

  restart_cold 3
  flip_middle "$(largest_file 3)"
  lead_big_ranges 3
  expect 1 "$sum" "$total"
  await_repair 3 1 "a read"

  stop_node 3
  flip "$(largest_file 3)" $(($(stat -c %s "$(largest_file 3)") - 20))
  start_node 3
  await_repair 3 2 "a footer, found at the start"

  stop_node 3
  for file in "$work"/data3/engine/*.sst; do flip "$file" 0; done
  start_node 3
  await_repair 3 3 "every file, while stopped"

  restart_cold 2
  flip_middle "$(largest_file 2)"
  lead_big_ranges 2
  start_node 4
  wait_ready 4
  for range in $(big_ranges); do
    "$massif" range move "$range" --from 1 --to 4 --rpc "${rpc[1]}" >/dev/null 2>&1 || true
  done
  # If neither has met the file by now, the check does.
  logged 2 "is corrupt" || "$massif" range check --rpc "${rpc[1]}" >/dev/null 2>&1 || true
  await_repair 2 1 "a compaction or a snapshot"

  began=$SECONDS
  check_all 1
  echo "  range check beside transfers: $(($(wc -l <"$work/check.log") - 1)) ranges in $((SECONDS - began)) s"
  for i in 2 4; do expect $i "$sum" "$total"; done
  touch "$work/end"
  wait "$load" || fail "the transfers: $(tail -5 "$work/bank.log")"
  load=
  passed "$rows rows right throughout; $(grep '^bank:' "$work/bank.log" | tail -1)"
}

available() { df --output=avail -BM "$work/data$1" | tail -1 | tr -dc 0-9; }

leave() { # NODE MEBIBYTES: somebody else takes the rest of its disk
  rm -f "$work/data$1/filler"
  fallocate -l "$(($(available "$1") - $2))M" "$work/data$1/filler"
}

is_refused() { ! ask 1 "$1" 2>"$work/refusal" && grep -q 53100 "$work/refusal"; }

holds_no_table() {
  [ "$(ask 1 "SELECT count(*) FROM massif_internal.massif_ranges WHERE size_bytes > 1000000 AND $1 = ANY (replicas)")" = 0 ]
}

step_disk() {
  local before first=150001 began
  for i in 1 2 3; do
    mkdir "$work/data$i"
    mount -t tmpfs -o size=400m tmpfs "$work/data$i"
  done
  trap 'status=$?; umount -l "$work"/data[123]; (exit $status) && cleanup || cleanup' EXIT
  begin
  ask 1 "CREATE TABLE small (id int PRIMARY KEY, v text); INSERT INTO small VALUES (1, 'a'), (2, 'b'), (3, 'c')"
  ask 1 "CREATE TABLE big (id int PRIMARY KEY, v text)"
  fill_table 1 big 1 50000

  leave 3 90
  await "node 3 knows that it is full" health_says 3 "disk of this node is full"
  sleep 2
  before=$(available 3)
  fill_table 1 big 50001 150000
  [ "$(available 3)" -ge $((before - 20)) ] || fail "node 3 went on writing: $before, then $(available 3) MiB"
  echo "  one full disk: 100000 rows written, and it went from $before to $(available 3) MiB"
  rm "$work/data3/filler"
  await "node 3 has room again" is_well 3
  check_all 1

  for i in 1 2 3; do leave $i 130; done
  while fill_table 1 big $first $((first + 19999)) 2>"$work/refusal"; do
    first=$((first + 20000))
    [ "$first" -lt 2000000 ] || fail "nothing is refused"
  done
  grep -q 53100 "$work/refusal" || fail "not 53100: $(cat "$work/refusal")"
  echo "  refused after $((first - 1)) rows, with $(available 1), $(available 2) and $(available 3) MiB left"
  for i in 1 2 3; do leave $i 98; done
  await "the small table is closed too" is_refused "UPDATE small SET v = 'x' WHERE id = 1"
  is_refused "INSERT INTO small VALUES (4, 'd')" || fail "an insert is not refused"
  is_refused "CREATE INDEX ON big (v)" || fail "an index is not refused: $(cat "$work/refusal")"
  expect 2 "SELECT count(*) FROM big" $((first - 1))
  ask 2 "DELETE FROM small WHERE id = 2"
  expect 3 "SELECT count(*) FROM small" 2
  ask 3 "TRUNCATE small"
  began=$SECONDS
  ask 1 "DROP TABLE big"
  await "writes resume" ask 1 "INSERT INTO small VALUES (4, 'd')"
  echo "  writes resumed $((SECONDS - began)) s after DROP, with $(available 1), $(available 2) and $(available 3) MiB"

  rm "$work"/data[123]/filler
  ask 1 "CREATE TABLE more (id int PRIMARY KEY, v text)"
  await "all have room" fill_table 1 more 1 20000
  leave 3 150
  start_node 4
  await "node 3 sheds its replicas" holds_no_table 3
  for i in 1 2 3; do kill -0 "${pid[$i]}" || fail "node $i has stopped"; done
  passed "no node stopped"
}

is_replicated() {
  [ "$(ask 1 "SELECT count(*) FROM massif_internal.massif_ranges WHERE cardinality(replicas) <> 3")" = 0 ] &&
    "$massif" range check --rpc "${rpc[1]}"
}

step_recover() {
  local last
  begin
  ask 1 "CREATE TABLE t (id serial PRIMARY KEY, v text UNIQUE); CREATE TABLE bare (v int)"
  ask 1 "ALTER TABLE t SPLIT AT VALUES (500)"
  ask 1 "INSERT INTO t (v) SELECT 'v' || i FROM generate_series(1, 1000) i; INSERT INTO bare VALUES (1)"
  check_all 1 # node 1 has applied all that
  kill_node 1
  ask 2 "INSERT INTO t (v) VALUES ('lost'); INSERT INTO bare VALUES (2)"
  last=$(ask 2 "SELECT max(id) FROM t")
  kill_node 2
  kill_node 3
  mv "$work/data2" "$work/lost2"
  rm -rf "$work/data3"

  "$massif" node recover collect --data "$work/data1" --out "$work/survey1"
  "$massif" node recover plan "$work/survey1" --out "$work/plan" | tee "$work/plan.txt"
  grep -q "massif.public.t, rows: keys from (500)" "$work/plan.txt" || fail "the plan does not name the keys"
  ! "$massif" node recover apply "$work/plan" --data "$work/data1" </dev/null >/dev/null 2>&1 || fail "it did not ask"
  "$massif" node recover apply "$work/plan" --data "$work/data1" --yes | tail -1

  founders=${rpc[1]}
  start_node 1
  wait_ready 1
  expect 1 "SELECT count(*) FROM t" 1000
  [ "$(ask 1 "INSERT INTO t (v) VALUES ('new') RETURNING id")" -gt "$last" ] || fail "the sequence went back"
  while read -r statement; do ask 1 "$statement" >/dev/null; done < <(grep '^  SELECT setval' "$work/plan.txt")
  expect 1 "CHECK TABLE t, bare" ""
  ask 1 "INSERT INTO bare VALUES (3); CREATE TABLE later (id int PRIMARY KEY)"
  ask 1 "ALTER TABLE later SPLIT AT VALUES (5)"

  mv "$work/lost2" "$work/data2"
  start_node 2
  await "the lost node is turned away" logged 1 "different clusters"
  kill_node 2
  for i in 4 5; do start_node $i; done
  for i in 4 5; do wait_ready $i; done
  await "three replicas of every range" is_replicated
  kill_node 1
  expect 4 "SELECT count(*) FROM t" 1001
  expect 5 "SELECT sum(v) FROM bare" 4
  passed "the new nodes serve without the survivor"
}

step "$1"
case $1 in
corrupt | disk | recover) "step_$1" ;;
*) fail "there is no step '$1'" ;;
esac
