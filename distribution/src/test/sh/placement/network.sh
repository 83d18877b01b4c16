# shellcheck shell=bash
# The network of placement.sh. Each zone is a bridge with two nodes, and has a slow line to the bridge "middle".
# The processes of the lines are pid[21] and up, and so they end with the nodes.

subnet=10.226.76
delay=${ZONE_DELAY_MS:-2}
slot=21

zone_of() { # NUMBER
  local zones=(a b c)
  echo "${zones[($1 - 1) / 2]}"
}

make_network() {
  ip link add middle up type bridge
  ip addr add "$subnet.254/24" dev middle
  for zone in a b c; do
    ip link add "zone-$zone" up type bridge
    make_line $zone
    ip link set "$zone-inner" master "zone-$zone" up
    join_zone $zone
  done
  for i in "${nodes[@]}"; do
    ip netns add "zone-node$i"
    ip link add "node$i" type veth peer name eth0 netns "zone-node$i"
    ip link set "node$i" master "zone-$(zone_of "$i")" up
    ip -n "zone-node$i" addr add "$subnet.$i/24" dev eth0
    ip -n "zone-node$i" link set eth0 up
    ip -n "zone-node$i" link set lo up
    sql[i]=$subnet.$i:7432 rpc[i]=$subnet.$i:7532 http[i]=$subnet.$i:7480
  done
}

# From ZONE-inner to ZONE-outer. Without netem, a process holds each packet back.
make_line() { # ZONE
  ip link add "$1-inner" type veth peer name "$1-outer"
  if tc qdisc add dev "$1-inner" root netem delay "${delay}ms" 2>/dev/null; then
    tc qdisc add dev "$1-outer" root netem delay "${delay}ms"
    return
  fi
  ip link del "$1-inner"
  if ! command -v wirefilter >/dev/null || ! command -v vde_switch >/dev/null || [ ! -c /dev/net/tun ]; then
    echo "SKIPPED: neither netem nor wirefilter is there"
    exit 0
  fi
  for end in inner outer; do ip tuntap add "$1-$end" mode tap; done
  # Both end with their input, so that is a pipe which never does.
  mkfifo "$work/$1-input"
  vde_switch --hub --tap "$1-inner" --sock "$work/$1-hub" <>"$work/$1-input" >"$work/$1-hub.log" 2>&1 &
  pid[slot]=$!
  until [ -S "$work/$1-hub/ctl" ]; do
    kill -0 "${pid[slot]}" || fail "vde_switch: $(cat "$work/$1-hub.log")"
    sleep 0.05
  done
  wirefilter -v "$work/$1-hub:tap://$1-outer" -d "$delay" <>"$work/$1-input" >"$work/$1-wire.log" 2>&1 &
  pid[slot + 1]=$!
  slot=$((slot + 2))
}

# Its packets are dropped, and nobody is told.
cut_zone() { ip link set "$1-outer" nomaster; } # ZONE

join_zone() { ip link set "$1-outer" master middle up; } # ZONE

# The quickest of some connections from zone c to zone a. A line without delay would make this another test.
round_trip_millis() {
  local least
  # shellcheck disable=SC2016
  least=$(ip netns exec zone-node6 bash -c 'for _ in 1 2 3 4 5; do
    begun=${EPOCHREALTIME/./}; : <>"/dev/tcp/$0/7480"; echo $(((${EPOCHREALTIME/./} - begun) / 1000)); done' "$subnet.1" |
    sort -n | sed -n 1p)
  [ "$least" -ge $((3 * delay)) ] || fail "a round trip between zones takes only $least ms"
  echo "$least"
}
