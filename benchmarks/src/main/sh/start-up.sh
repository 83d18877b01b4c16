#!/usr/bin/env bash
# Milliseconds from the command until a single node is ready, and until the shell has answered. Prints Markdown.
#
#   start-up.sh [RUNS]     (5)
set -euo pipefail
runs=${1:-5}
[[ $runs =~ ^[1-9][0-9]*$ ]] || { echo "usage: start-up.sh [RUNS]" >&2; exit 2; }
# shellcheck source=servers.sh
. "$(dirname "${BASH_SOURCE[0]}")/servers.sh"
declare sql rpc http
free_port sql
free_port rpc
free_port http

# The script starts the node itself, because that command is what it measures.
start_node() {
  : >"$work/node.log"
  "$massif" start --data "$work/node" --sql "127.0.0.1:$sql" --rpc "127.0.0.1:$rpc" --http "127.0.0.1:$http" \
    >>"$work/node.log" 2>&1 &
  node=$!
  local deadline=$((SECONDS + 90))
  until grep -q '^ready' "$work/node.log"; do
    [ "$SECONDS" -lt "$deadline" ] || { echo "the node is not ready" >&2; exit 1; }
    sleep 0.02
  done
}

stop_node() {
  kill "$node"
  wait "$node" || true
}

timed() { # SERIES COMMAND...
  local started
  started=$(date +%s%3N)
  "${@:2}" >/dev/null
  echo $(($(date +%s%3N) - started)) >>"$work/$1"
}

measure() { # NAME
  for _ in $(seq "$runs"); do
    rm -rf "$work/node"
    timed "new.$1" start_node
    timed "shell.$1" "$massif" sql -h 127.0.0.1 -p "$sql" -c 'SELECT 1'
    stop_node
    timed "again.$1" start_node
    stop_node
  done
}

median() { sort -n "$work/$1" | sed -n "$(((runs + 1) / 2))p"; }
row() { echo "| $1 | $(median "$2.cached") | $(median "$2.plain") |"; }

measure cached
export MASSIF_NO_CACHE=1
measure plain
echo "$(massif_version); $(machine)."
printf '\n| median of %d | with the cache, ms | without, ms |\n|---|--:|--:|\n' "$runs"
row 'a new node is ready' new
row 'the same node is ready again' again
row 'the shell has answered a query' shell
