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
  for node in "${steady_nodes[@]}"; do
    ! timeout 20 "$massif" debug bundle "$folder/bundle-$node.zip" --rpc "${rpc[$node]}" "${security[@]}" || break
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

# Three causes allow a longer stall; docs/internals/soak.md explains them. Any other stall fails.
judge_stalls() { # LOAD FAULTS LOCKS GAPS
  awk -F'\t' -v load="$1" -v most=$((stall_seconds_max * 1000)) -v lease=$((catalog_lease_seconds * 1000)) '
    function clock(millis) { millis %= 86400000; return sprintf("%02d:%02d:%06.3f", millis / 3600000, millis / 60000 % 60, millis % 60000 / 1000) }
    function cause(start, end, i,    k) {
      if (kind[i] == "halves" && start < to[i] && end <= to[i] + most) return "a range had its majority on the smaller side"
      if (kind[i] == "link" && start < to[i] && end <= to[i] + most) {
        if (!stalled[i]++) stalled_links++
        return stalled_links * 4 <= links ? "transactions needed the link that was cut" : ""
      }
      if (start > to[i] || end - start > lease + most) return ""
      for (k = 1; k <= locks; k++) {
        if (locked[k] > start + 1000 || freed[k] < start) continue
        if (!finalized || locked[k] < finalized) return "a migration waited for the node while the releases were mixed"
        if (locked[k] < from[i] + 500) return "the node failed in the middle of a migration"
      }
      return ""
    }
    FILENAME == ARGV[1] && $1 == "link" { links++ }
    FILENAME == ARGV[1] { kind[++n] = $1; from[n] = $2; to[n] = $3; node[n] = $4; if ($1 == "finalize") finalized = $3; next }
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

# The judgement must not excuse a stall that outlasts the halves or a cut link, one behind a migration that came after the
# fault, or stalls at half of the cut links.
require_strict_judge() {
  local gap
  printf 'finalize\t0\t1\tall\nhalves\t100000\t110000\t1\nkill\t200000\t220000\t3\n' >"$work/planted.faults"
  printf 'link\t%s00000\t%s10000\t1\n' 4 4 5 5 6 6 7 7 >>"$work/planted.faults"
  printf '202000\t210000\n' >"$work/planted.locks"
  for gap in '100000\t116000' '202500\t210000' '300000\t305500' '400000\t416000' '400000\t406000\n500000\t506000'; do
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
