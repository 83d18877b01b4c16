#!/usr/bin/env bash
# Three processes of MassifDB beside PostgreSQL 15 with two synchronous standbys, all on loopback and on one disk. Both are
# up all the time and take turns. Prints each window, and rewrites benchmarks/target/sql.md after each load; the exit code
# is 1 if a load failed. Needs psql, pgbench and sysbench.
#
#   benchmarks/src/main/sh/compare.sh [--out FILE] [--peer postgres|LAUNCHER] [--also LAUNCHER] [OPTION...]
#
# --peer LAUNCHER compares with three processes of another build of MassifDB. --also LAUNCHER keeps PostgreSQL as the peer,
# and gives that build the same turns.
# The options are those of 'massif workload compare', and may be in COMPARE_OPTIONS too:
#   --loads read,tpcc,...   some loads only; so does LOADS
#   --spread-only           without the windows in which all clients use one node
#   --windows N, --window-millis MS, --warm-up-millis MS, --settle-millis MS, --cold-millis MS   longer or shorter
#   --connections N, --warehouses N, --shrink N   other sizes
#
# PostgreSQL does not run as root: then it runs as the user 'postgres'. MASSIF names another massif script.
set -euo pipefail
# shellcheck source=servers.sh
. "$(dirname "${BASH_SOURCE[0]}")/servers.sh"
out=$root/benchmarks/target/sql.md
peer=postgres
other=
read -ra options <<<"${COMPARE_OPTIONS:-} ${LOADS:+--loads $LOADS}"
usage() {
  sed -n '2,16s/^# \{0,1\}//p' "$0"
  exit 2
}
while [ $# -gt 0 ]; do
  [ "$1" != --spread-only ] || { options+=("$1"); shift; continue; }
  [ $# -gt 1 ] || usage
  case $1 in
    --out) out=$2 ;;
    --peer) peer=$2 ;;
    --also) other=$2 ;;
    --loads | --windows | --*-millis | --connections | --warehouses | --shrink) options+=("$1" "$2") ;;
    *) usage ;;
  esac
  shift 2
done
if [ "$peer" != postgres ]; then
  [ -z "$other" ] || usage
  other=$peer
fi
[[ -z $other || -x $other ]] || usage
[ -w "$(dirname "$out")" ] || { echo "cannot write $out" >&2; exit 2; }
# The nodes are new, so a run that has pgbench also measures its cold rate.
if [[ ${options[*]} != *--cold-millis* && (${options[*]} != *--loads* || " ${options[*]} " == *[\ ,]pgbench[\ ,]*) ]]; then
  options+=(--cold-millis 20000)
fi

# A statement that hangs fails its load, not the run.
properties='socketTimeout=120'
servers=()
version=
their_cache=

# Sets 'build' to what runs, and 'cache' to whether it uses the start-up cache.
start_nodes() { # URL-OPTION PIDS-OPTION METRICS-OPTION
  local host page pid
  massif_start 3
  for host in ${hosts//,/ }; do servers+=("$1" "jdbc:postgresql://$host/massif?$properties"); done
  for pid in "${pids[@]}"; do servers+=("$2" "$pid"); done
  for page in "${pages[@]}"; do servers+=("$3" "http://$page/metrics"); done
  cache=$(cache_use "${pids[0]}")
  build="$(massif_version) $cache"
}

setting() { # NAME
  echo "\`$1 = $(postgres_query "$port" "SHOW $1")\`"
}

synced_write=$(disk_probe)
if [ "$peer" = postgres ]; then
  free_port port
  postgres_replicated "$port"
  servers+=(--postgres "jdbc:postgresql://127.0.0.1:$port/postgres?$properties" --postgres-pids "$(postgres_pids)")
  version="PostgreSQL $(postgres_query "$port" 'SHOW server_version' | cut -d' ' -f1)"
  note="PostgreSQL's settings: $(setting synchronous_standby_names), $(setting synchronous_commit), $(setting fsync), $(setting shared_buffers)."
else
  note="Each build has three nodes, and the ratio is this build's rate divided by the other's."
fi
if [ -n "$other" ]; then
  massif=$other start_nodes --other --other-pids --other-metrics
  version="${version:+$version, }beside $build"
  their_cache=$cache
fi
start_nodes --massif --massif-pids --metrics
[ "$cache" = "${their_cache:-$cache}" ] || { echo "this build runs $cache, but the other $their_cache; run 'massif train'" >&2; exit 1; }

# The client is always that of this checkout, since an older build may lack some options.
status=0
rm -f "$out"
"$root/massif" workload compare "${servers[@]}" "${options[@]}" --out "$out" || status=$?
[ -f "$out" ] || exit "$status"
table=$(cat "$out")
cat >"$out" <<EOF
Made by \`benchmarks/src/main/sh/compare.sh${options[*]:+ ${options[*]}}\` on $(date -u +%F) in $((SECONDS / 60)) min $((SECONDS % 60)) s, $build, $version.
Machine: $(machine); one disk, a synced write of 4 KiB takes $synced_write.

$note

$table
EOF
echo "wrote $out"
exit "$status"
