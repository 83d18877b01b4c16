#!/usr/bin/env bash
# pgbench on one node for each set of JVM options, which follow the launcher's own. Prints the rate of the first 20 s, and
# the warm rate and processor time from windows in which the nodes take turns. Needs Linux and pgbench.
#
#   benchmarks/src/main/sh/jvm-options.sh '' '-XX:+UseParallelGC' ...
#
# WARM_UP: seconds after the first 20 (15). ROUNDS: windows of 2 s for each node (5).
set -euo pipefail
[ $# -gt 0 ] && [ "$1" != --help ] || { sed -n '2,7s/^# \{0,1\}//p' "$0" >&2; exit 2; }
# shellcheck source=servers.sh
. "$(dirname "${BASH_SOURCE[0]}")/servers.sh"
variants=("$@")
rounds=${ROUNDS:-5}
common='-XX:+UnlockDiagnosticVMOptions -XX:-UseDynamicNumberOfCompilerThreads'
urls=()
first=()

transactions() { # VARIANT SECONDS
  pgbench -n -M prepared --max-tries 0 -c 8 -T "$2" "${urls[$1]}" | awk '/actually processed/ {print $NF}'
}

median() { sort -n "$1" | sed -n "$(((rounds + 1) / 2))p"; }

for i in "${!variants[@]}"; do
  mkdir "$work/$i"
  MASSIF_JAVA_OPTS="$common ${variants[i]}" work=$work/$i massif_start 1
  urls[i]=postgresql://massif@$hosts/massif
  pgbench -i -q -s 4 "${urls[i]}" >"$work/load.log" 2>&1
  first[i]=$(transactions "$i" 20)
  transactions "$i" "${WARM_UP:-15}" >/dev/null
done
for ((round = 0; round < rounds; round++)); do
  for i in "${!variants[@]}"; do
    used=$(processor_micros "${pids[i]}")
    count=$(transactions "$i" 2)
    echo $((count / 2)) >>"$work/$i/rates"
    echo $((($(processor_micros "${pids[i]}") - used) / count)) >>"$work/$i/micros"
  done
done
echo '| options | first 20 s, per second | warm, per second | warm, CPU µs |'
echo '|---|--:|--:|--:|'
for i in "${!variants[@]}"; do
  echo "| ${variants[i]:-none} | $((first[i] / 20)) | $(median "$work/$i/rates") | $(median "$work/$i/micros") |"
done
