#!/usr/bin/env bash
# Large writes on PostgreSQL 15 with two synchronous standbys, and then on three MassifDB nodes. Each statement's line
# goes to the standard error when its rest has ended, and Markdown tables go to the standard output at the end.
#
#   bulk.sh [--rows 1000000] [--rest 60] [--idle SECONDS] [--until STEP] [--peer postgres|none|LAUNCHER] [--memory SIZE]
#
# --rest is the seconds after each scan; with --idle it ends early once the servers were nearly idle for that long.
# --until names the last step: index, insert, update, delete, gap, copy or undo.
# --peer LAUNCHER compares with another build of MassifDB. --memory is the budget of each node.
set -euo pipefail
# shellcheck source=servers.sh
. "$(dirname "${BASH_SOURCE[0]}")/servers.sh"
usage() { sed -n '2,9s/^# \{0,1\}//p' "$0" >&2; exit 2; }
rows=1000000
rest=60
idle=
last=undo
peer=postgres
memory=
while [ $# -gt 0 ]; do
  [ $# -gt 1 ] || usage
  case $1 in
    --rows) rows=$2 ;;
    --rest) rest=$2 ;;
    --idle) idle=$2 ;;
    --until) last=$2 ;;
    --peer) peer=$2 ;;
    --memory) memory=$2 ;;
    *) usage ;;
  esac
  shift 2
done
[[ $rows =~ ^[1-9][0-9]{2,}$ && $rest =~ ^[0-9]+$ && $idle =~ ^[0-9]*$ && $last =~ ^(index|insert|update|delete|gap|copy|undo)$ ]] || usage
[[ $peer == postgres || $peer == none || -x $peer ]] || usage
start_options=${memory:+--memory $memory}
# The output names no path of this machine.
case $peer in postgres) other='' ;; none) other=none ;; *) other=LAUNCHER ;; esac
status=0

# The client is always that of this checkout, since an older build may lack the command.
measure() { # NAME URL PIDS LAST-STEP
  echo "== $1, after $SECONDS s" >&2
  "$root/massif" workload bulk --url "$2" --pids "$3" --until "$4" --rows "$rows" --rest "$rest" --idle "${idle:-0}" \
    --out "$work/$1.tsv" >&2 || status=1
}

# Sets 'build' to what has run.
measure_massif() { # NAME
  massif_start 3
  build="$(massif_version) $(cache_use "${pids[0]}")"
  measure "$1" "jdbc:postgresql://${hosts##*,}/massif" "$(IFS=,; echo "${pids[*]}")" "$last"
  [ "$status" = 0 ] || tail -n 20 "$cluster_folder"/node*.err >&2
  massif_kill
}

touch "$work/peer.tsv" "$work/ours.tsv"
case $peer in
  none) title='' beside='' ;;
  postgres)
    free_port port
    postgres_replicated "$port"
    title=PostgreSQL
    beside=", beside PostgreSQL $(postgres_query "$port" 'SHOW server_version' | cut -d' ' -f1) with two synchronous standbys"
    measure peer "jdbc:postgresql://127.0.0.1:$port/postgres" "$(postgres_pids)" "${last/undo/copy}"
    for directory in pgs1 pgs2 pgs; do postgres_stop "$work/$directory"; done
    rm -rf "$work"/pgs*
    ;;
  *)
    massif=$peer measure_massif peer
    title='other build' beside=", beside $build"
    ;;
esac
# The peer's unwritten files would otherwise slow the next system's syncs.
sync --file-system "$work"
measure_massif ours

echo "Made by \`benchmarks/src/main/sh/bulk.sh --rows $rows --rest $rest${idle:+ --idle $idle} --until $last${other:+ --peer $other}${memory:+ --memory $memory}\` on $(date -u +%F)."
echo "Three nodes of $build${memory:+ and $memory of memory each}$beside; $(machine)."
echo "One run without warm-up, with rests of $rest s${idle:+ at most}."
LC_ALL=C awk -F'\t' -v peer="$title" -f "$root/benchmarks/src/main/sh/bulk-tables.awk" "$work/peer.tsv" "$work/ours.tsv" || status=1
[ "$status" = 0 ] || printf '\n**The run failed.**\n'
exit "$status"
