#!/usr/bin/env bash
# Three processes of MassifDB beside PostgreSQL 15 with two synchronous standbys, all on loopback and on one disk. Both are
# up all the time and take turns. Writes benchmarks/target/sql.md; the exit code is 1 if a load failed. Needs psql, pgbench
# and sysbench.
#
#   benchmarks/src/main/sh/compare.sh [--out FILE] [--passes N] [OPTION...]
#
# Only the last of the passes counts (default 1): the others let the JVMs compile for longer.
# The options are those of 'massif workload compare', and may be in COMPARE_OPTIONS too:
#   --loads read,tpcc,...   some loads only; so does LOADS
#   --windows N, --window-millis MS, --warm-up-millis MS, --settle-millis MS   longer or shorter
#   --connections N, --warehouses N, --shrink N   other sizes
#
# PostgreSQL does not run as root: then it runs as the user 'postgres'. MASSIF names another massif script.
set -euo pipefail
# shellcheck source=servers.sh
. "$(dirname "${BASH_SOURCE[0]}")/servers.sh"
out=$root/benchmarks/target/sql.md
passes=1
read -ra options <<<"${COMPARE_OPTIONS:-} ${LOADS:+--loads $LOADS}"
usage() {
  sed -n '2,14s/^# \{0,1\}//p' "$0"
  exit 2
}
while [ $# -gt 0 ]; do
  [ $# -gt 1 ] || usage
  case $1 in
    --out) out=$2 ;;
    --passes) passes=$2 ;;
    --loads | --windows | --*-millis | --connections | --warehouses | --shrink) options+=("$1" "$2") ;;
    *) usage ;;
  esac
  shift 2
done
[[ $passes =~ ^[1-9][0-9]*$ ]] || usage
[ -w "$(dirname "$out")" ] || { echo "cannot write $out" >&2; exit 2; }

free_port port
postgres_replicated "$port"
synced_write=$(disk_probe)
massif_start 3

# A statement that hangs fails its load, not the run.
properties='socketTimeout=120'
servers=(--postgres "jdbc:postgresql://127.0.0.1:$port/postgres?$properties")
for directory in "$work"/pgs*; do servers+=(--postgres-pids "$(head -1 "$directory/postmaster.pid")"); done
for host in ${hosts//,/ }; do servers+=(--massif "jdbc:postgresql://$host/massif?$properties"); done
for i in "${!pids[@]}"; do servers+=(--massif-pids "${pids[i]}" --metrics "http://${pages[i]}/metrics"); done

setting() { # NAME
  echo "\`$1 = $(postgres_query "$port" "SHOW $1")\`"
}
version=$(postgres_query "$port" 'SHOW server_version' | cut -d' ' -f1)
settings="$(setting synchronous_standby_names), $(setting synchronous_commit), $(setting fsync), $(setting shared_buffers)"

for ((pass = 1; pass <= passes; pass++)); do
  echo "pass $pass of $passes"
  status=0
  rm -f "$work/table.md"
  "$massif" workload compare "${servers[@]}" "${options[@]}" --out "$work/table.md" || status=$?
  [ -f "$work/table.md" ] || exit "$status"
done

cat >"$out" <<EOF
Made by \`benchmarks/src/main/sh/compare.sh --passes $passes${options[*]:+ ${options[*]}}\` on $(date -u +%F) in $((SECONDS / 60)) min $((SECONDS % 60)) s, $(massif_version), PostgreSQL $version.
Machine: $(machine); one disk, a synced write of 4 KiB takes $synced_write.

PostgreSQL's settings: $settings.

$(cat "$work/table.md")
EOF
echo "wrote $out"
exit "$status"
