# shellcheck shell=bash
# shellcheck disable=SC2154  # placement.sh and cluster.sh set the variables
# The step "regions" of placement.sh, in which each zone is a region. The oracle is in region a.

region_seconds=${REGION_SECONDS:-40}
figures=${FIGURES:-/dev/stdout}
kinds=("read by key" "update by key" "transfer in a block" "stale read")
declare -A gateway_of=([a]=2 [b]=4 [c]=6)

# The table in_REGION has its leases there. Each client has its own rows, so that none waits for a lock.
make_regional_table() { # REGION
  local id='\set id :node * 1000 + :client_id * 100 + random(1, 50)'
  ask "CREATE TABLE in_$1 (id INT PRIMARY KEY, visits INT NOT NULL, balance INT NOT NULL)" \
    "INSERT INTO in_$1 SELECT generate_series(1, 7000), 0, 0" \
    "ALTER TABLE in_$1 CONFIGURE ZONE USING lease_preferences = '[[+region=$1]]'"
  printf '%s\n' "$id" "SELECT visits FROM in_$1 WHERE id = :id;" >"$work/in_$1-0.sql"
  printf '%s\n' "$id" "UPDATE in_$1 SET visits = visits + 1 WHERE id = :id;" >"$work/in_$1-1.sql"
  printf '%s\n' "$id" 'BEGIN;' "UPDATE in_$1 SET balance = balance - 1 WHERE id = :id;" \
    "UPDATE in_$1 SET balance = balance + 1 WHERE id = :id + 50;" 'COMMIT;' >"$work/in_$1-2.sql"
  printf '%s\n' "$id" "SELECT visits FROM in_$1 AS OF SYSTEM TIME follower_read_timestamp() WHERE id = :id;" \
    >"$work/in_$1-3.sql"
}

# One pgbench in each region mixes the statements of the tables, and logs to $work/RUN-REGION.*.
start_mix() { # RUN REGIONS TABLES OPTIONS...
  local region node table script scripts=()
  for table in $3; do
    for script in "$work/in_$table"-?.sql; do scripts+=(-f "$script"); done
  done
  for region in $2; do
    node=${gateway_of[$region]}
    ip netns exec "zone-node$node" pgbench -h "$subnet.$node" -n -M prepared "${scripts[@]}" -D node="$node" \
      --random-seed="$node" --max-tries=100 -l --log-prefix="$work/$1-$region" "${@:4}" >"$work/mix-$region.log" 2>&1 &
    pid[10 + node]=$!
  done
}

await_mix() { # REGIONS
  local region node
  for region in $1; do
    node=${gateway_of[$region]}
    wait "${pid[10 + node]}" || fail "a client in region $region: $(tail -3 "$work/mix-$region.log")"
    unset "pid[10 + node]"
    grep -q '^number of failed transactions: 0 ' "$work/mix-$region.log" || fail "transactions failed in region $region"
  done
}

# In ms. A line of pgbench's log has the microseconds that a script took, its number, and the second at which it ended.
percentile() { # PERCENT SCRIPT SINCE LOG...
  awk -v script="$2" -v since="$3" '$4 == script && $5 >= since { print $3 }' "${@:4}" | sort -n |
    LC_ALL=C awk -v percent="$1" '{ took[NR] = $1 }
      END { if (NR) printf "%.1f", took[int((NR * percent + 99) / 100)] / 1000; else printf "none" }'
}

latency_table() {
  local script=0 leases kind region
  printf '%s\n' '| leases in | median (95th percentile) in ms | from a | from b | from c |' '|---|---|--:|--:|--:|'
  for leases in a b; do
    for kind in "${kinds[@]}"; do
      printf '| %s | %s |' $leases "$kind"
      for region in a b c; do
        printf ' %s (%s) |' "$(percentile 50 $script 0 "$work/calm-$region".*)" "$(percentile 95 $script 0 "$work/calm-$region".*)"
      done
      echo
      script=$((script + 1))
    done
  done
}

# A region that was cut off needs some seconds to connect again, which must not count as a pause of the next loss.
await_gateways() {
  local node deadline=$((SECONDS + 60))
  for node in "${gateway_of[@]}"; do
    until ip netns exec "zone-node$node" psql -h "$subnet.$node" -XAtq -v ON_ERROR_STOP=1 \
      -c 'UPDATE in_a SET visits = visits + 1 WHERE id = 1' -c 'UPDATE in_b SET visits = visits + 1 WHERE id = 1' \
      >"$work/gateway.log" 2>&1; do
      [ "$SECONDS" -lt "$deadline" ] || fail "node $node does not write: $(cat "$work/gateway.log")"
      sleep 1
    done
  done
}

# Prints a row. The clients in the other two regions use the one table, and the last seconds count as "afterwards".
lose_region() { # REGION TABLE WHAT
  local others run=lost$1$2 lost_at longest script
  others=$(tr -d "$1" <<<'a b c')
  await_gateways
  await_conformance
  start_mix "$run" "$others" "$2" -T 13 -c 4
  sleep 3
  lost_at=$(date +%s)
  cut_zone "$1"
  await_mix "$others"
  join_zone "$1"
  longest=$(LC_ALL=C awk -v since="$lost_at" '$5 >= since && $3 > most { most = $3 } END { printf "%.2f", most / 1e6 }' \
    "$work/$run"-?.*)
  printf '| %s | %s |' "$3" "$longest"
  for script in "${!kinds[@]}"; do printf ' %s |' "$(percentile 50 "$script" $((lost_at + 6)) "$work/$run"-c.*)"; done
  echo
}

measure_regions() {
  ask "ALTER RANGE default CONFIGURE ZONE USING lease_preferences = '[[+region=a]]'"
  make_regional_table a
  make_regional_table b
  await_conformance
  sleep 7 # A stale read must find the tables. It goes back 4.8 s from a time that may be a second old.
  start_mix warm 'a b c' 'a b' -T "$region_seconds" -c 8
  await_mix 'a b c'
  start_mix calm 'a b c' 'a b' -T "$region_seconds"
  await_mix 'a b c'
  {
    printf '\n%s\n\n' "A round trip between regions takes $round_trip ms. The oracle is in region a."
    latency_table
    printf '\n%s\n\n' "The longest pause is that of any statement in the other two regions. The medians are those in region c, from five seconds after the loss."
    printf '| the lost region has | longest pause, s |'
    printf ' %s, ms |' "${kinds[@]}"
    printf '\n%s\n' '|---|--:|--:|--:|--:|--:|'
    lose_region a b 'the oracle'
    lose_region b b 'the leases'
    lose_region a a 'both'
  } >"$work/figures.md"
  [ "$(ask 'SELECT sum(balance) FROM in_a' 'SELECT sum(balance) FROM in_b' | xargs)" = '0 0' ] || fail "the balances do not add up"
  cat "$work/figures.md" >>"$figures"
  passed "no statement failed, and the balances add up"
}
