#!/usr/bin/env bash
# The Docker demo as a user runs it: builds the image, starts three nodes and the bank, and kills each node in turn.
# Then it pauses each, because only a paused container leaves its connections open and silent, as a dead host does.
#
# It uses the machine's engine if one answers, and otherwise docker/private-engine.sh. It needs the demo's ports, and
# replaces the image massifdb. The containers and volumes are its own.
set -euo pipefail
here=$(dirname "${BASH_SOURCE[0]}")

if docker compose version >/dev/null 2>&1; then program=(docker compose); else program=(docker-compose); fi
if ! { docker info && "${program[@]}" version; } >/dev/null 2>&1; then
  [ -z "${MASSIF_PRIVATE_ENGINE:-}" ] || { echo "FAILED: the private engine does not answer" >&2; exit 1; }
  exec bash "$here/docker/private-engine.sh" bash "$0"
fi
. "$here/steps.sh"

nodes=(1 2 3)
stall_seconds_max=5
# Longer than the JVM remembers an address, so that the other nodes look up the name of the dead container.
down_seconds=35
paused_seconds=8
http=([1]=127.0.0.1:7480 [2]=127.0.0.1:7481 [3]=127.0.0.1:7482)

compose() { "${program[@]}" --project-name massif-test --file "$root/compose.yaml" "$@"; }

quietly() { # OPTIONS of compose
  compose "$@" >"$work/compose.log" 2>&1 || fail "compose $*: $(tail -20 "$work/compose.log")"
}

remove_containers() {
  local status=$? node
  for node in "${nodes[@]}"; do compose logs --no-log-prefix "n$node" >"$work/node$node.log" 2>&1 || true; done
  compose logs --no-log-prefix --timestamps bank >"$work/bank.log" 2>&1 || true
  compose down --volumes --timeout 1 >/dev/null 2>&1 || true
  set +e
  (exit "$status")
  cleanup
}
trap remove_containers EXIT

await() { # WHAT SECONDS COMMAND...
  local deadline=$((SECONDS + $2))
  until "${@:3}" 2>/dev/null; do
    [ "$SECONDS" -lt "$deadline" ] || fail "not within $2 s: $1; the bank says: $(bank_log | tail -5)"
    sleep 1
  done
}

bank_log() { compose logs --no-log-prefix bank; }

# Every five seconds the bank prints its rate.
transfers() { bank_log | awk '$2 == "s" && $3 ~ /\/s$/ { sum += 5 * $3 } END { printf "%.0f", sum }'; }

has_transferred_more_than() { [ "$(transfers)" -gt "$1" ]; }

await_transfers() { await "the bank transfers" "$1" has_transferred_more_than "$(transfers)"; }

http_get() { # ADDRESS PATH: status line, headers and body
  local host=${1%:*} port=${1##*:}
  exec 4<>"/dev/tcp/$host/$port" || return 1
  printf 'GET %s HTTP/1.0\r\nHost: %s\r\nConnection: close\r\n\r\n' "$2" "$1" >&4
  timeout 10 cat <&4
  exec 4>&-
}

# This asks through the published port.
is_healthy() { [[ $(http_get "${http[$1]}" /health) == HTTP/1.?' 200'* ]]; }

# The bank prints a stall when it ends. So this waits for two lines of progress, of which the second began after the call.
judge_stalls() { # WHAT
  local longest
  await_transfers 60
  await_transfers 60
  bank_log | awk '/^no success for / { print $4 }' >"$work/stalls"
  longest=$(tail -n "+$((stalls_seen + 1))" "$work/stalls" | sort -g | tail -1)
  stalls_seen=$(wc -l <"$work/stalls")
  echo "| $1 | ${longest:-below 0.5} |" | tee -a "$work/table"
  awk -v longest="${longest:-0}" -v most="$stall_seconds_max" 'BEGIN { exit longest >= most }' || too_long+=("$1")
}

step "image"
quietly build
passed "built"

step "start"
# The monitoring is left out, because its images would have to be pulled.
quietly up --detach bank
await_transfers 300
for i in "${nodes[@]}"; do await "node $i is healthy" 60 is_healthy "$i"; done
answer=$(compose exec -T n1 massif sql -h n1 -A -t -e "SELECT count(*) FROM massif_internal.massif_nodes")
[ "$answer" = 3 ] || fail "the shell counts '$answer' nodes"
bank=$(compose ps --quiet bank)
started=$(docker inspect --format '{{.State.StartedAt}}' "$bank")
passed "three nodes and the bank"

step "faults"
stalls_seen=$(bank_log | grep -c '^no success for ' || true)
too_long=()
printf '| fault | longest time without a transfer, s |\n|---|--:|\n' | tee "$work/table"
for i in "${nodes[@]}"; do
  quietly kill "n$i"
  sleep $((down_seconds - 5))
  judge_stalls "kill n$i"
  quietly start "n$i"
  await "node $i is healthy" 120 is_healthy "$i"
  judge_stalls "start n$i"
done
for i in "${nodes[@]}"; do
  quietly pause "n$i"
  sleep "$paused_seconds"
  quietly unpause "n$i"
  await "node $i is healthy" 120 is_healthy "$i"
  judge_stalls "pause n$i"
done
mkdir -p "$root/distribution/target" && cp "$work/table" "$root/distribution/target/docker.md"
[ "$(docker inspect --format '{{.State.StartedAt}}' "$bank")" = "$started" ] || fail "the bank has failed and was restarted"
[ ${#too_long[@]} = 0 ] || fail "no transfer for $stall_seconds_max s after: ${too_long[*]}"
passed "the bank still runs, and never stood still for $stall_seconds_max s"

step "check"
quietly stop bank
report=$(compose exec -T n1 massif workload bank --url jdbc:massif://n1:7432/massif --check) || fail "$report"
[[ $report =~ check\ passed.*\ ([0-9]+)\ transfers\ stored ]] || fail "$report"
[ "${BASH_REMATCH[1]}" -ge "$(transfers)" ] || fail "$(transfers) transfers were acknowledged, but: $report"
passed "$report"
