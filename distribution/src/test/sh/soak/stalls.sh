# shellcheck shell=bash
# Collects evidence while a load stalls, and reports the stalls at the end.

stall_seconds_max=5

# The threads of all nodes show who waits for what. The kernel's pressure shows whether the machine is to blame.
collect_evidence() {
  local folder node
  folder=$work/stall-$(date -u +%H%M%S)
  mkdir -p "$folder"
  grep -s . /proc/pressure/{cpu,io,memory} /proc/loadavg >"$folder/pressure" || true
  for node in "${steady_nodes[@]}"; do
    ! timeout 20 "$massif" debug bundle "$folder/bundle.zip" --rpc "${rpc[$node]}" "${security[@]}" || break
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

report_stalls() { # LOADS
  local name status=0
  for name; do
    echo "$name:"
    fault_table "$work/$name.gaps"
    paste "$work/faults" "$work/fault-nodes" | awk -F'\t' -v load="$name" -v most="$stall_seconds_max" '
      function clock(millis) { millis %= 86400000; return sprintf("%02d:%02d:%06.3f", millis / 3600000, millis / 60000 % 60, millis % 60000 / 1000) }
      FNR == NR { what[++n] = $1 " of node " $4; from[n] = $2; next }
      $2 - $1 > most * 1000 {
        for (i = n; i > 0 && from[i] > $1 + 1000; i--) {}
        printf "%s stalled for %.1f s from %s UTC", load, ($2 - $1) / 1000, clock($1)
        print i ? sprintf(", %.1f s after the %s began", ($1 - from[i]) / 1000, what[i]) : ""
        found = 1
      }
      END { exit found }' - "$work/$name.gaps" || status=1
  done
  return "$status"
}
