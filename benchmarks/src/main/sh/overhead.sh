#!/usr/bin/env bash
# Processor time of a read by key and of a TPC-C new order, in this build with all monitoring on, over that of another.
# Needs Linux, psql, pgbench, curl and python3.
#
#   benchmarks/src/main/sh/overhead.sh OTHER-MASSIF
#
# A difference of a few percent drowns in what a shared machine does between two windows, so both clusters run under the
# same load at the same time. Six JVMs would compile for too long, so they use the quick compiler alone.
# WINDOWS (6) of WINDOW (10) seconds count. MASSIF names another script for this build.
set -euo pipefail
[ $# = 1 ] && [ -x "$1" ] || { sed -n '2,9s/^# \{0,1\}//p' "$0" >&2; exit 2; }
# shellcheck source=servers.sh
. "$(dirname "${BASH_SOURCE[0]}")/servers.sh"
windows=${WINDOWS:-6}
window=${WINDOW:-10}
export MASSIF_MEMORY=2GiB
export MASSIF_JAVA_OPTS='-XX:-UseDynamicNumberOfCompilerThreads -XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=240m'
both=$work
declare -A addresses servers

sql() { # SIDE ARGUMENT...
  psql -XqAt -v ON_ERROR_STOP=1 "postgresql://massif@${addresses[$1]%%,*}/massif" "${@:2}"
}

url() { echo "jdbc:postgresql://${addresses[$1]}/massif?loadBalanceHosts=true&user=massif"; }

start() { # SIDE LAUNCHER
  local before=${#pids[@]}
  mkdir "$both/$1"
  work=$both/$1 massif=$2 massif_start 3
  addresses[$1]=$hosts servers[$1]=${pids[*]:before}
  # Many ranges, so that it matters little which node leads which.
  sql "$1" -c 'CREATE TABLE kv (id int PRIMARY KEY, n bigint NOT NULL)' \
    -c 'INSERT INTO kv SELECT i, 0 FROM generate_series(1, 90000) i' \
    -c "ALTER TABLE kv SPLIT AT VALUES $(seq -s , -f '(%.0f)' 5000 5000 85000)"
  "$massif" workload tpcc --url "$(url "$1")" --init --shrink 20 --warehouses 2 --seconds 0 >"$both/init.log"
}

collect_traces() { # PORT
  exec python3 -c '
import http.server, sys
class Collector(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        self.rfile.read(int(self.headers["Content-Length"]))
        self.send_response(200); self.send_header("Content-Length", "0"); self.end_headers()
http.server.HTTPServer(("127.0.0.1", int(sys.argv[1])), Collector).serve_forever()' "$1" 2>"$both/collector.log"
}

# As Prometheus does, and a browser that shows the console's first page.
watch() {
  local turn page
  for ((turn = 0; ; turn++)); do
    for page in "${pages[@]}"; do ((turn % 7)) || curl -fsS -o /dev/null "http://$page/metrics"; done
    curl -fsS "http://${pages[0]}/api/overview" "http://${pages[0]}/api/charts?minutes=10" >/dev/null
    sleep 2
  done
}

run_reads() { # SIDE SECONDS: prints their number
  local address
  for address in ${addresses[$1]//,/ }; do
    pgbench -n -M prepared -c 3 -T "$2" -f "$both/read.sql" "postgresql://massif@$address/massif?sslmode=disable" &
  done | awk '/actually processed/ {n += $NF} END {print n}'
}

run_orders() { # SIDE SECONDS: prints how many were made meanwhile
  local count='SELECT sum(d_next_o_id) FROM tpcc_district' before
  before=$(sql "$1" -c "$count")
  sleep "$2"
  echo $(($(sql "$1" -c "$count") - before))
}

measure() { # LOAD
  local i side running
  for ((i = 0; i <= windows; i++)); do
    running=()
    for side in other this; do
      # shellcheck disable=SC2086  # a list of process ids
      {
        used=$(processor_micros ${servers[$side]})
        count=$("run_$1" "$side" "$window")
        ((i == 0)) || echo "$(($(processor_micros ${servers[$side]}) - used)) $count" >>"$both/$1.$side"
      } &
      running+=($!)
    done
    for side in "${running[@]}"; do wait "$side"; done
  done
  paste "$both/$1.other" "$both/$1.this" | awk -v name="$1" '
    {each = each sprintf(" %.3f", $3 / $4 / ($1 / $2)); for (i = 1; i <= 4; i++) sum[i] += $i}
    END {printf "%s: %.0f µs over %.0f µs = %.3f; windows:%s\n", name, sum[3] / sum[4], sum[1] / sum[2],
      sum[3] / sum[4] / (sum[1] / sum[2]), each}'
}

printf '\\set id random(1, 90000)\nSELECT n FROM kv WHERE id = :id;\n' >"$both/read.sql"
free_port collector
collect_traces "$collector" &
pids+=($!)
start other "$1"
OTEL_EXPORTER_OTLP_ENDPOINT=http://127.0.0.1:$collector start_options='--log-min-duration-statement 1s' start this "$massif"
watch &
pids+=($!)

for side in other this; do
  "$massif" workload tpcc --url "$(url "$side")" --seconds 3600 >"$both/tpcc-$side.log" &
  pids+=($!)
done
sleep "$window"
measure orders
kill "${pids[@]: -2}"
measure reads
echo "batches of traces: $(grep -c POST "$both/collector.log")"
