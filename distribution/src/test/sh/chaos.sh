#!/usr/bin/env bash
# Faults on real processes while two loads run through the JDBC driver: transfers (conserved, none lost) and appends to
# lists, whose history is checked for strict serializability. Faults: kill -9, SIGSTOP for longer than a lease, a node cut
# off, one link of three cut, a link slowed down, a full disk. Ends with a table of the longest unavailability per fault.
#
#   distribution/src/test/sh/chaos.sh                     each fault once, about a minute and a half
#   CHAOS_SECONDS=3600 distribution/src/test/sh/chaos.sh  faults at random for an hour
#
# CHAOS_NODES: processes (3). CHAOS_FAULTS: which ones. Without root everything runs on loopback, and the faults of network
# and disk are skipped. Delays take netem, or the packages vde-switch and vde-wirefilter.
# MASSIF names another massif script. MASSIF_KEEP_LOGS=1 keeps the logs of a run that passed.
set -euo pipefail
# The bridge gets a network of its own: the host's firewall sees bridged packets, and once Docker has run it drops them.
if [ -z "${CHAOS_OWN_NETWORK:-}" ] && command -v ip >/dev/null && unshare --net true 2>/dev/null; then
  "${MASSIF:-$(dirname "${BASH_SOURCE[0]}")/../../../../massif}" build # Maven reaches nothing from there
  # shellcheck disable=SC2016  # the inner shell expands $0
  CHAOS_OWN_NETWORK=yes exec unshare --net bash -c 'ip link set lo up && exec bash "$0"' "${BASH_SOURCE[0]}"
fi
# shellcheck source=distribution/src/test/sh/cluster.sh
. "$(dirname "${BASH_SOURCE[0]}")/cluster.sh"

total_seconds=${CHAOS_SECONDS:-0}
read -ra faults <<<"${CHAOS_FAULTS:-kill pause isolate link delay disk}"
read -ra nodes <<<"$(seq -s ' ' 1 "${CHAOS_NODES:-3}")"
fault_seconds=3
recovery_seconds=4
disk_node=${nodes[-1]}
bridge=mbr$((RANDOM % 10000))
network=
tmpfs=
delay_line=
disk_stops=0
skipped=

chaos_cleanup() {
  local status=$?
  set +e
  trap - EXIT
  for i in "${nodes[@]}"; do [ -z "${pid[$i]:-}" ] || kill -CONT "${pid[$i]}" 2>/dev/null; done
  for job in "${append:-}" "${bank:-}"; do [ -z "$job" ] || kill -9 "$job" 2>/dev/null; done
  for i in "${nodes[@]}"; do
    [ -z "${pid[$i]:-}" ] || { kill -9 "${pid[$i]}"; wait "${pid[$i]}"; } 2>/dev/null
    [ -z "$network" ] || ip netns del "$bridge-$i" 2>/dev/null
  done
  [ -z "$delay_line" ] || remove_delay_line
  [ -z "$network" ] || ip link del "$bridge"
  [ -z "$tmpfs" ] || umount -l "$tmpfs"
  (exit "$status")
  cleanup
}
trap chaos_cleanup EXIT

skip() { # FAULT REASON
  echo "SKIPPED: fault '$1': $2"
  skipped="$skipped $1"
}

is_skipped() { [[ " $skipped " == *" $1 "* ]]; }

# A namespace for each node, all on one bridge, on which the clients are too.
make_network() {
  local subnet=10.213.$((RANDOM % 250))
  if [ "$(id -u)" != 0 ] || ! ip link add "$bridge" type bridge 2>/dev/null; then
    for fault in isolate link delay; do skip $fault "network namespaces need root"; done
    choose_ports
    return
  fi
  network=$subnet
  ip addr add "$subnet.254/24" dev "$bridge"
  ip link set "$bridge" up
  for i in "${nodes[@]}"; do
    ip netns add "$bridge-$i"
    ip link add "$bridge-$i" type veth peer name eth0 netns "$bridge-$i"
    ip link set "$bridge-$i" master "$bridge" up
    ip netns exec "$bridge-$i" ip addr add "$subnet.$i/24" dev eth0
    ip netns exec "$bridge-$i" ip link set eth0 up
    ip netns exec "$bridge-$i" ip link set lo up
    sql[i]=$subnet.$i:7432 rpc[i]=$subnet.$i:7532 http[i]=$subnet.$i:7480
  done
  if ip netns exec "$bridge-1" tc qdisc add dev eth0 root netem delay 1ms 2>/dev/null; then
    ip netns exec "$bridge-1" tc qdisc del dev eth0 root
  elif command -v wirefilter >/dev/null && command -v vde_switch >/dev/null && [ -c /dev/net/tun ]; then
    make_delay_line
  else
    skip delay "neither netem nor wirefilter is there"
  fi
}

# For kernels without netem: a second bridge, joined to the first by a process that holds each packet back.
make_delay_line() {
  delay_line=$bridge-slow
  ip link add "$delay_line" up type bridge
  for end in a b; do ip tuntap add "$bridge-$end" mode tap; done
  ip link set "$bridge-a" master "$delay_line" up
  ip link set "$bridge-b" master "$bridge" up
  vde_switch --daemon --hub --tap "$bridge-a" --sock "$work/hub" --pidfile "$work/hub.pid" </dev/null >"$work/hub.log" 2>&1
  # It ends with its input, so that is a pipe which never does.
  mkfifo "$work/wire"
  wirefilter -v "$work/hub:tap://$bridge-b" -d 100+50 -l 1 <>"$work/wire" >"$work/wire.log" 2>&1 &
  echo $! >"$work/wire.pid"
}

remove_delay_line() {
  for process in wire hub; do kill "$(cat "$work/$process.pid")"; done 2>/dev/null
  for link in "$bridge-a" "$bridge-b" "$delay_line"; do ip link del "$link"; done
}

make_disk() {
  mkdir "$work/data$disk_node"
  if [ "$(id -u)" != 0 ] || ! mount -t tmpfs -o size=400m tmpfs "$work/data$disk_node" 2>/dev/null; then
    skip disk "a small file system cannot be mounted"
    return
  fi
  tmpfs=$work/data$disk_node
}

start_node() { # NUMBER
  local prefix=()
  [ -z "$network" ] || prefix=(ip netns exec "$bridge-$1")
  runs[$1]=$((${runs[$1]:-0} + 1))
  MASSIF_INSECURE_LISTEN=yes "${prefix[@]}" "$massif" start --data "$work/data$1" --sql "${sql[$1]}" \
    --rpc "${rpc[$1]}" --http "${http[$1]}" --join "$(join_list)" "${security[@]}" >"$work/node$1.${runs[$1]}.log" 2>&1 &
  pid[$1]=$!
}

restart_node() { # NUMBER
  kill -9 "${pid[$1]}" 2>/dev/null || true
  wait "${pid[$1]}" 2>/dev/null || true
  start_node "$1"
  wait_ready "$1"
}

other() { # NUMBER: another node
  echo $(($1 % ${#nodes[@]} + 1))
}

now_millis() { date +%s%3N; }

# Each fault begins, lasts, and is over when the function returns.
fault_kill() { # NODE
  kill_node "$1"
  sleep "$fault_seconds"
  start_node "$1"
  wait_ready "$1"
}

fault_pause() {
  kill -STOP "${pid[$1]}"
  sleep "$fault_seconds"
  kill -CONT "${pid[$1]}"
}

fault_isolate() {
  ip link set "$bridge-$1" down
  sleep "$fault_seconds"
  ip link set "$bridge-$1" up
}

# Neither of two nodes reaches the other; both reach everybody else.
fault_link() {
  local peer one=${sql[$1]%:*} two
  peer=$(other "$1")
  two=${sql[$peer]%:*}
  ip netns exec "$bridge-$1" ip route add blackhole "$two/32"
  ip netns exec "$bridge-$peer" ip route add blackhole "$one/32"
  sleep "$fault_seconds"
  ip netns exec "$bridge-$1" ip route del blackhole "$two/32"
  ip netns exec "$bridge-$peer" ip route del blackhole "$one/32"
}

# A line that is dead, or as fast as ever, would be another fault or none: so it is tried.
fault_delay() {
  local begun
  if [ -n "$delay_line" ]; then
    ip link set "$bridge-$1" master "$delay_line"
  else
    ip netns exec "$bridge-$1" tc qdisc add dev eth0 root netem delay 100ms 50ms loss 1%
  fi
  sleep "$fault_seconds"
  begun=$(now_millis)
  http_get "${http[$1]}" /health >/dev/null || fail "node $1 is not reached over the slow link"
  [ $(($(now_millis) - begun)) -ge 100 ] || fail "the link of node $1 is not slow"
  if [ -n "$delay_line" ]; then
    ip link set "$bridge-$1" master "$bridge"
  else
    ip netns exec "$bridge-$1" tc qdisc del dev eth0 root
  fi
}

# The log is preallocated and would not notice. So the zeroes ahead of it lose their blocks, as on a file system that
# copies on write. The node must stop by itself rather than go on with what it could not write.
fault_disk() {
  kill -STOP "${pid[$disk_node]}"
  while grep -qv ') [TZ] ' /proc/"${pid[$disk_node]}"/task/*/stat 2>/dev/null; do sleep 0.01; done
  find "$tmpfs" -path '*/raft/*.log' -exec fallocate --dig-holes {} \;
  dd if=/dev/zero of="$tmpfs/filler" bs=1M >/dev/null 2>&1 || true
  kill -CONT "${pid[$disk_node]}"
  sleep "$fault_seconds"
  kill -0 "${pid[$disk_node]}" 2>/dev/null || disk_stops=$((disk_stops + 1))
  rm -f "$tmpfs/filler"
  restart_node "$disk_node"
}

inflict() { # FAULT NODE
  local begun ended
  kill -0 "$append" 2>/dev/null || fail "the append load ended early: $(tail -3 "$work/append.log")"
  kill -0 "$bank" 2>/dev/null || fail "the bank load ended early: $(tail -3 "$work/bank.log")"
  begun=$(now_millis)
  "fault_$1" "$2"
  ended=$(now_millis)
  printf '%s\t%s\t%s\n' "$1" "$begun" "$ended" >>"$work/faults"
  sleep "$recovery_seconds"
}

# The longest time without any success that overlaps a fault or its aftermath.
fault_table() {
  awk -F'\t' -v after="$recovery_seconds" '
    FNR == NR { from[++n] = $1; to[n] = $2; next }
    {
      if (!($1 in count)) order[++kinds] = $1
      count[$1]++
      for (i = 1; i <= n; i++)
        if (to[i] > $2 && from[i] < $3 + after * 1000 && to[i] - from[i] > longest[$1]) longest[$1] = to[i] - from[i]
    }
    END {
      print "| fault | times | longest time without a success, s |\n|---|---|---|"
      for (k = 1; k <= kinds; k++) printf "| %s | %d | %.2f |\n", order[k], count[order[k]], longest[order[k]] / 1000
    }' "$work/gaps" "$work/faults"
}

run_faults() { # END
  local round=0
  while :; do
    for fault in "${faults[@]}"; do
      is_skipped "$fault" && continue
      [ "$total_seconds" = 0 ] || [ "$SECONDS" -lt "$1" ] || return 0
      if [ "$total_seconds" = 0 ]; then
        inflict "$fault" $((round % ${#nodes[@]} + 1))
      else
        inflict "${fault}" $((RANDOM % ${#nodes[@]} + 1))
      fi
      round=$((round + 1))
    done
    [ "$total_seconds" != 0 ] || return 0
  done
}

step "chaos"
make_network
make_disk
for i in "${nodes[@]}"; do start_node "$i"; done
initialise >/dev/null
for i in "${nodes[@]}"; do wait_ready "$i"; done
# The driver spreads the clients over the nodes: a node that hangs need not look like a cluster that does.
url="$(jdbc_url)?socketTimeout=20&massif.connectionsTogether=1"
"$massif" workload bank --url "$url" --init --accounts 1000 --ranges 3 --seconds 0 >"$work/bank.log" 2>&1 ||
  fail "bank --init: $(tail -3 "$work/bank.log")"
# The loads end when a file appears: how long the faults take is not known before.
"$massif" workload bank --url "$url" --accounts 1000 --connections 4 --seconds 100000 --until "$work/end" >"$work/bank.log" 2>&1 &
bank=$!
"$massif" workload append --url "$url" --connections 4 --seconds 100000 --until "$work/end" --check \
  --edn "$work/history.edn" --gaps "$work/gaps" >"$work/append.log" 2>&1 &
append=$!
until grep -qs '^running' "$work/append.log" || ! kill -0 "$append" 2>/dev/null; do sleep 0.5; done
sleep 4
: >"$work/faults"
run_faults $((SECONDS + total_seconds))
touch "$work/end"
for job in append bank; do
  status=0
  wait "${!job}" || status=$?
  declare "$job="
  if [ "$status" != 0 ]; then
    cp "$work/history.edn" "$root/distribution/target/history.edn" 2>/dev/null || true
    fail "$job ended with $status: $(tail -30 "$work/$job.log")"
  fi
done
grep -h '^append:\|^bank:' "$work/append.log" "$work/bank.log"
fault_table | tee "$root/distribution/target/chaos.md" 2>/dev/null
echo "full disk: the node stopped by itself $disk_stops times of $(grep -c ^disk "$work/faults")"
passed "$(wc -l <"$work/faults") faults; skipped:${skipped:- none}; history strictly serializable, bank conserved"
