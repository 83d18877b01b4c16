#!/usr/bin/env bash
# Three real nodes, each with a pgbench of its own. Each link in turn loses all its packets for 12 s, and then one link does
# in one direction. Both ends must show a detour, no transaction may fail, and none may take more than 3 s with its retries.
# Ends with a table of the longest transaction for each cut and node. It takes two and a half minutes.
#
# Needs root and pgbench; skipped without. MASSIF names another massif script. MASSIF_KEEP_LOGS=1 keeps the logs of a run
# that passed.
set -euo pipefail
# shellcheck source=distribution/src/test/sh/faults.sh
. "$(dirname "${BASH_SOURCE[0]}")/faults.sh"

fault_seconds=12
recovery_seconds=16
disk_node=
warm_seconds=10
bound_millis=3000

# Frames go to an address that no interface has. Unlike with a route, the sender gets no error.
lose_packets() { # FROM TO
  ip netns exec "$bridge-$1" ip neigh replace "$network.$2" lladdr 02:00:00:00:00:ff dev eth0 nud permanent
}

mend() { # FROM TO
  ip netns exec "$bridge-$1" ip neigh del "$network.$2" dev eth0 2>/dev/null || true
}

require_detour() { # FROM TO
  local metrics
  metrics=$(http_get "${http[$1]}" /metrics)
  grep -q "^massif_detour_start_time_seconds{.*to=\"$2\"" <<<"$metrics" || fail "node $1 shows no detour to node $2"
}

require_no_detour() { # NODE
  local metrics
  metrics=$(http_get "${http[$1]}" /metrics)
  grep -q '^massif_detours 0' <<<"$metrics" || fail "node $1 keeps a detour after the link was mended"
}

cut_link() { # ONE TWO DIRECTIONS
  lose_packets "$1" "$2"
  [ "$3" = 1 ] || lose_packets "$2" "$1"
  sleep "$fault_seconds"
  require_detour "$1" "$2"
  require_detour "$2" "$1"
  mend "$1" "$2"
  mend "$2" "$1"
  sleep "$recovery_seconds"
  require_helpers
  require_no_detour "$1"
  require_no_detour "$2"
}

step "links"
command -v pgbench >/dev/null || { echo "SKIPPED: links.sh needs pgbench"; exit 0; }
make_network >/dev/null
[ -n "$network" ] || { echo "SKIPPED: links.sh needs root for its network namespaces"; exit 0; }
for i in "${nodes[@]}"; do start_node "$i"; done
initialise >/dev/null
for i in "${nodes[@]}"; do wait_ready "$i"; done
export PGPORT=7432 PGUSER=massif PGDATABASE=massif
pgbench -h "$network.1" -i -q >"$work/init.log" 2>&1 || fail "pgbench -i: $(tail -3 "$work/init.log")"

# All clients update the one branch, so whoever waits with its lock stops the others too.
cuts=("1 2 2" "2 3 2" "3 1 2" "1 2 1")
{ pgbench --show-script=tpcb-like 2>&1 && echo '\sleep 50 ms'; } >"$work/load.sql"
for i in "${nodes[@]}"; do
  pgbench -h "$network.$i" -n -M prepared -f "$work/load.sql" -c 2 --max-tries 0 --log --log-prefix "$work/times$i" \
    -T $((warm_seconds + ${#cuts[@]} * (fault_seconds + recovery_seconds) + 6)) >"$work/pgbench$i.log" 2>&1 &
  helpers[pgbench$i]=$!
done
sleep "$warm_seconds"
: >"$work/faults"
for each in "${cuts[@]}"; do
  read -r one two directions <<<"$each"
  name="between nodes $one and $two"
  [ "$directions" = 2 ] || name="from node $one to node $two"
  timed "$name" cut_link "$one" "$two" "$directions"
done
finish_loads "${!helpers[@]}"
require_nodes

# A line of pgbench's log has a transaction's microseconds, or "failed", and the second and microsecond of its end.
awk -v bound="$bound_millis" '
  FNR == NR { split($0, fault, "\t"); name[++n] = fault[1]; from[n] = fault[2]; to[n] = fault[3]; next }
  {
    node = FILENAME; sub(/.*times/, "", node); node = substr(node, 1, 1)
    end = $5 * 1000 + $6 / 1000
    if ($3 !~ /^[0-9]+$/) { bad += end < to[n]; next }
    for (i = 1; i <= n; i++)
      if (end > from[i] && end - $3 / 1000 < to[i] && $3 / 1000 > longest[i, node]) longest[i, node] = $3 / 1000
  }
  END {
    print "| link cut | longest transaction at node 1, s | at node 2 | at node 3 |\n|---|---|---|---|"
    for (i = 1; i <= n; i++) {
      printf "| %s |", name[i]
      for (node = 1; node <= 3; node++) {
        printf " %.2f |", longest[i, node] / 1000
        bad += !longest[i, node] || longest[i, node] > bound
      }
      print ""
    }
    exit bad > 0
  }' "$work/faults" "$work"/times[1-3].* || fail "a transaction failed, or took more than $bound_millis ms"
passed "${#cuts[@]} cuts of $fault_seconds s; no client waited more than $bound_millis ms"
