# Joins the lines of 'massif workload bulk' into Markdown: those of a peer, which may have fewer or none, and then ours.
# The variable 'peer' has the peer's title. The exit code is 1 if the two systems' scans gave different answers.
BEGIN { ROWS = 2; TIME = 3; SCAN = 4; DURING = 5; AFTER = 8; CPU = 11; PEAK = 14; ANSWER = 15; LABEL = 16 }

FNR > 1 {
  side = FILENAME == ARGV[1] ? "peer" : "ours"
  if (side == "ours") steps[++count] = $1
  for (i = 2; i <= NF; i++) field[side, $1, i] = $i
}

function grouped(number, text) {
  text = sprintf("%d", number)
  while (text ~ /[0-9][0-9][0-9][0-9]/) sub(/[0-9][0-9][0-9](,|$)/, ",&", text)
  return text
}

function has(side, step) { return (side, step, TIME) in field }

function seconds(side, step, column, value) {
  if (!has(side, step)) return "–"
  value = field[side, step, column] + 0
  return sprintf(value < 1 ? "%.3f" : value < 10 ? "%.2f" : "%.1f", value)
}

function share(baseline, time) { return baseline > 0 && time > 0 ? sprintf("%.2f", baseline / time) : "–" }

function times(step, column, baseline) {
  if (peer == "") return seconds("ours", step, column)
  baseline = has("peer", step) ? field["peer", step, column] : 0
  return seconds("peer", step, column) " | " seconds("ours", step, column) " | " share(baseline, field["ours", step, column])
}

function latencies(side, step, first) {
  if (field[side, step, first] == "-") return "–"
  return field[side, step, first] " / " field[side, step, first + 1] " / " field[side, step, first + 2]
}

function surroundings(label, side, step, title) {
  printf "| %s | %s | %s | %s | %s | %s | %s | %s |\n", label, title, latencies(side, step, DURING), latencies(side, step, AFTER),
    field[side, step, CPU], field[side, step, CPU + 1], field[side, step, CPU + 2] == "-" ? "–" : field[side, step, CPU + 2],
    title == "PostgreSQL" ? "–" : grouped(field[side, step, PEAK])
}

END {
  if (peer == "") print "\n| statement | rows | s | next scan, s |\n|---|--:|--:|--:|"
  else {
    print "\n| statement | rows | " peer ", s | MassifDB, s | ratio | next scan: " peer ", s | MassifDB, s | ratio |"
    print "|---|--:|--:|--:|--:|--:|--:|--:|"
  }
  for (i = 1; i <= count; i++) {
    step = steps[i]
    printf "| %s | %s | %s | %s |\n", field["ours", step, LABEL], grouped(field["ours", step, ROWS]), times(step, TIME), times(step, SCAN)
    if (has("peer", step) && field["peer", step, ANSWER] != field["ours", step, ANSWER]) differs = 1
  }
  if (has("ours", "undo")) {
    printf "\nThe undo takes %s times as long as the INSERT of the same rows from the copy.\n",
      share(field["ours", "undo", TIME], field["ours", "refill", TIME])
  }
  print "\n| statement | system | small writes during it, p50 / p99 / max ms | after it | CPU s during it | after it | garbage collection or VACUUM | peak MiB of a node |"
  print "|---|---|--:|--:|--:|--:|--:|--:|"
  for (i = 1; i <= count; i++) {
    step = steps[i]
    if (has("peer", step)) surroundings(field["ours", step, LABEL], "peer", step, peer)
    surroundings(has("peer", step) ? "" : field["ours", step, LABEL], "ours", step, "MassifDB")
  }
  if (differs) print "\n**The scans of the two systems gave different answers.**"
  exit differs
}
