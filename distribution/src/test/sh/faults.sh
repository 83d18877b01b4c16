# shellcheck shell=bash
# Faults on real nodes, for the scripts that source this file in place of cluster.sh. They set nodes[], fault_seconds,
# recovery_seconds and disk_node, and may set launcher[] by node number. helpers[] holds the other processes by name.

# The bridge gets a network of its own: the host's firewall sees bridged packets, and once Docker has run it drops them.
if [ -z "${CHAOS_OWN_NETWORK:-}" ] && command -v ip >/dev/null && unshare --net true 2>/dev/null; then
  "${MASSIF:-$(dirname "${BASH_SOURCE[0]}")/../../../../massif}" build # Maven reaches nothing from there
  # shellcheck disable=SC2016  # the inner shell expands its arguments
  CHAOS_OWN_NETWORK=yes exec unshare --net bash -c 'ip link set lo up && exec bash "$0" "$@"' "$0" "$@"
fi
# shellcheck source=distribution/src/test/sh/cluster.sh
. "$(dirname "${BASH_SOURCE[0]}")/cluster.sh"

declare -a launcher
declare -A helpers=()
bridge=mbr$((RANDOM % 10000))
network=
tmpfs=
delay_line=
disk_stops=0
skipped=

faults_cleanup() {
  local status=$?
  set +e
  trap - EXIT
  for i in "${nodes[@]}"; do [ -z "${pid[$i]:-}" ] || kill -CONT "${pid[$i]}" 2>/dev/null; done
  for job in "${helpers[@]}"; do { kill -9 "$job"; wait "$job"; } 2>/dev/null; done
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
trap faults_cleanup EXIT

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

launch_node() { # NUMBER OPTIONS
  local prefix=()
  [ -z "$network" ] || prefix=(ip netns exec "$bridge-$1")
  runs[$1]=$((${runs[$1]:-0} + 1))
  MASSIF_INSECURE_LISTEN=yes "${prefix[@]}" "${launcher[$1]:-$massif}" start --data "$work/data$1" --sql "${sql[$1]}" \
    --rpc "${rpc[$1]}" --http "${http[$1]}" --join "$(join_list)" "${security[@]}" "${@:2}" \
    >"$work/node$1.${runs[$1]}.log" 2>&1 &
  pid[$1]=$!
}

# A script whose nodes need more options defines this again.
start_node() { # NUMBER
  launch_node "$1"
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

timed() { # NAME COMMAND: runs the command, and notes when it began and ended
  local begun
  begun=$(now_millis)
  "${@:2}"
  printf '%s\t%s\t%s\n' "$1" "$begun" "$(now_millis)" >>"$work/faults"
}

start_load() { # NAME OPTIONS: a load that runs until finish_loads
  "$massif" workload "$@" --seconds 1000000 --until "$work/end" >"$work/$1.log" 2>&1 &
  helpers[$1]=$!
}

require_helpers() {
  local name
  for name in "${!helpers[@]}"; do
    kill -0 "${helpers[$name]}" 2>/dev/null || fail "$name ended early: $(tail -5 "$work/$name.log")"
  done
}

# With a node that died unnoticed, the next fault would take the majority and look like a stall.
require_nodes() {
  local node
  for node in "${nodes[@]}"; do
    kill -0 "${pid[$node]}" 2>/dev/null || fail "node $node ended by itself"
  done
}

finish_loads() { # NAMES
  local name status
  touch "$work/end"
  for name; do
    status=0
    wait "${helpers[$name]}" || status=$?
    unset "helpers[$name]"
    if [ "$status" != 0 ]; then
      cp "$work/history.edn" "$root/distribution/target/history.edn" 2>/dev/null || true
      fail "$name ended with $status: $(tail -30 "$work/$name.log")"
    fi
  done
}

# The longest time without any success that overlaps a fault or its aftermath. A stall begins with the last success, so one
# that begins less than a second before the next fault, and reaches into it, counts for that fault alone.
fault_table() { # GAPS
  awk -F'\t' -v after="$recovery_seconds" '
    FNR == NR { from[++n] = $1; to[n] = $2; next }
    { kind[++faults] = $1; began[faults] = $2; ended[faults] = $3 }
    END {
      for (f = 1; f <= faults; f++) {
        if (!(kind[f] in count)) order[++kinds] = kind[f]
        count[kind[f]]++
        for (i = 1; i <= n; i++) {
          if (f < faults && from[i] > began[f + 1] - 1000 && to[i] > began[f + 1]) continue
          if (to[i] > began[f] && from[i] < ended[f] + after * 1000 && to[i] - from[i] > longest[kind[f]])
            longest[kind[f]] = to[i] - from[i]
        }
      }
      print "| fault | times | longest time without a success, s |\n|---|---|---|"
      for (k = 1; k <= kinds; k++) printf "| %s | %d | %.2f |\n", order[k], count[order[k]], longest[order[k]] / 1000
    }' "$1" "$work/faults"
}
