# shellcheck shell=bash
# Collects evidence while a load stalls, and reports the stalls at the end.

stall_seconds_max=5
catalog_lease_seconds=10

# The threads of all nodes show who waits for what. The kernel's pressure shows whether the machine is to blame.
collect_evidence() {
  local folder node
  folder=$work/stall-$(date -u +%H%M%S)
  mkdir -p "$folder"
  grep -s . /proc/pressure/{cpu,io,memory} /proc/loadavg >"$folder/pressure" || true
  top -bH -n 2 -d 0.5 -w 120 | awk '/^top - / { sample++ } sample == 2 && ++lines <= 40' >"$folder/busiest-threads" || true
  # A bundle waits up to 10 s for the status, and again for each node that does not answer.
  for node in "${steady_nodes[@]}"; do
    ! timeout 90 "$massif" debug bundle "$folder/bundle-$node.zip" --rpc "${rpc[$node]}" "${security[@]}" || break
  done
}

watch_stalls() { # LOADS
  local seen=0 count logs=() name
  for name; do logs+=("$work/$name.log"); done
  while sleep 0.3; do
    count=$(cat "${logs[@]}" | grep -c '^stalled since' || true)
    [ "$count" = "$seen" ] || collect_evidence
    seen=$count
  done >"$work/stalls.log" 2>&1 &
  helpers["stalls"]=$!
}

# Two causes allow a longer stall; docs/internals/soak.md explains them. Any other stall fails.
judge_stalls() { # LOAD FAULTS LOCKS GAPS
  awk -F'\t' -v load="$1" -v most=$((stall_seconds_max * 1000)) -v lease=$((catalog_lease_seconds * 1000)) '
    function clock(millis) { millis %= 86400000; return sprintf("%02d:%02d:%06.3f", millis / 3600000, millis / 60000 % 60, millis % 60000 / 1000) }
    function cause(start, end, i,    k) {
      if (kind[i] == "halves" && start < to[i] && end <= to[i] + most) return "a range had its majority on the smaller side"
      if (start > to[i] || end - start > lease + most || (finalized && start >= finalized)) return ""
      for (k = 1; k <= locks; k++) {
        if (locked[k] <= start + 1000 && freed[k] >= start) return "a migration waited for the node while the releases were mixed"
      }
      return ""
    }
    FILENAME == ARGV[1] { kind[++n] = $1; from[n] = $2; to[n] = $3; node[n] = $4; if ($1 == "finalize") finalized = $2; next }
    FILENAME == ARGV[2] { locked[++locks] = $1; freed[locks] = $2; next }
    $2 - $1 > most {
      for (i = n; i > 0 && from[i] > $1 + 1000; i--) {}
      printf "%s stalled for %.1f s from %s UTC", load, ($2 - $1) / 1000, clock($1)
      if (i) printf ", %.1f s after the %s of node %s began", ($1 - from[i]) / 1000, kind[i], node[i]
      why = i ? cause($1, $2, i) : ""
      print ": " (why ? why : "NO KNOWN CAUSE")
      bad += !why
    }
    END { exit bad > 0 }' "$2" "$3" "$4"
}

# The judgement must not excuse a stall that outlasts the halves, one at a cut link, one behind a migration after
# finalizing, or one before that without a migration or beyond the lease.
require_strict_judge() {
  local gap
  printf '%s\t%s\t%s\t1\n' kill 10000 30000 pause 50000 60000 finalize 90000 91000 halves 100000 110000 \
    kill 200000 220000 link 400000 410000 >"$work/planted.faults"
  printf '%s\t%s\n' 9900 30000 199900 210000 >"$work/planted.locks"
  for gap in '10000\t26000' '50000\t56000' '100000\t116000' '200000\t206000' '300000\t305500' '400000\t406000'; do
    if judge_stalls planted "$work/planted.faults" "$work/planted.locks" <(printf '%b\n' "$gap") >/dev/null; then
      fail "a planted stall was not noticed"
    fi
  done
}

report_stalls() { # LOADS
  local name status=0
  require_strict_judge
  paste "$work/faults" "$work/fault-nodes" >"$work/events"
  for name; do
    echo "$name:"
    fault_table "$work/$name.gaps"
    judge_stalls "$name" "$work/events" "$work/$name.locks" "$work/$name.gaps" || status=1
  done
  return "$status"
}
