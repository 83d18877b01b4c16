# shellcheck shell=bash
# Samples the live heap, native memory, threads and open files of the steady nodes, and judges whether they level off.

samples_per_node=30

# A histogram of the classes shows what has grown. It pauses the node for longer, so only every ninth sample has one.
sample() { # NODE ROUND
  local process=${pid[$1]} heap cached resident threads files command=GC.run report=/dev/null
  [ $(($2 % 9)) != 0 ] || command=GC.class_histogram report=$work/classes$1.$2.txt
  "$(dirname "$(readlink "/proc/$process/exe")")/jcmd" -J-XX:TieredStopAtLevel=1 -J-Xmx32m "$process" "$command" >"$report" || return 0
  heap=$(sed -n 's/.*Pause Full.*->\([0-9]*\)M(.*/\1/p' "$work/gc$1.${runs[$1]}.txt" | tail -1)
  # The row cache has a limit of its own, and grows and shrinks with the leases that the node holds.
  cached=$(http_get "${http[$1]}" /metrics | awk '$1 == "massif_row_cache_bytes" { print int($2 / 1048576) }' | grep .) || return 0
  read -r resident threads < <(awk '/^VmRSS/ { kib = $2 } /^Threads/ { print int(kib / 1024), $2 }' "/proc/$process/status")
  files=$(find "/proc/$process/fd" -mindepth 1 2>/dev/null | wc -l || true)
  printf '%s\t%s\t%s\t%s\t%s\n' "$1" $((heap - cached)) $((resident - heap_mib)) "$threads" "$files"
}

watch_levels() { # SECONDS
  local pause=$(($1 / samples_per_node / ${#steady_nodes[@]})) node round
  : >"$work/levels"
  for ((round = 0; ; round++)); do
    for node in "${steady_nodes[@]}"; do
      sleep $((pause > 10 ? pause : 10))
      sample "$node" "$round" >>"$work/levels"
    done
  done 2>"$work/levels.log" &
  helpers["levels"]=$!
}

stop_watching_levels() {
  kill "${helpers["levels"]}"
  unset 'helpers[levels]'
}

# Compares the medians of the thirds. Caches and compiled code may fill in the first. From the second to the last, a
# figure may grow by a tenth, or by the little that it also swings.
judge_levels() {
  awk -F'\t' '
    function median(node, column, from, to,    i, j, n, sorted) {
      for (i = from; i <= to; i++) {
        for (j = n++; j > 0 && sorted[j] > value[node, column, i]; j--) sorted[j + 1] = sorted[j]
        sorted[j + 1] = value[node, column, i]
      }
      return sorted[int((n + 1) / 2)]
    }
    {
      if (!count[$1]++) order[++nodes] = $1
      for (c = 2; c <= 5; c++) value[$1, c, count[$1]] = $c + 0
    }
    END {
      split("|live heap without the row cache, MiB|native memory, MiB|threads|open files", name, "|")
      split("|5|10|4|10", swing, "|")
      print "| node | median of | first third | second third | last third |\n|---|---|---|---|---|"
      for (k = 1; k <= nodes; k++) {
        node = order[k]
        third = int(count[node] / 3)
        if (third == 0) { bad = 1; print "node " node " has too few samples"; continue }
        for (c = 2; c <= 5; c++) {
          second = median(node, c, count[node] - 2 * third + 1, count[node] - third)
          last = median(node, c, count[node] - third + 1, count[node])
          grows = last - second > swing[c] && last > second * 1.1
          bad += grows
          printf "| %s | %s | %d | %d | %d%s |\n", node, name[c], median(node, c, 1, third), second, last, grows ? " (grows)" : ""
        }
      }
      exit bad || !nodes
    }'
}

report_levels() {
  local minute
  # The judgement must notice a heap that grows by 1 MiB a minute.
  if for minute in {0..50}; do printf '1\t%s\t300\t60\t100\n' $((80 + minute)); done | judge_levels >/dev/null; then
    fail "a planted leak was not noticed"
  fi
  judge_levels <"$work/levels"
}
