#!/usr/bin/env bash
# Vector search on MassifDB and then on one PostgreSQL with pgvector, whose programs POSTGRES_BIN must name.
#
#   vectors.sh [--only massif|postgres] [--nodes 1] [--memory SIZE] [--buffers 8GB] [-- OPTION...]
#
# --memory is the budget of each node. --buffers is PostgreSQL's shared_buffers, which should hold table and index.
# The options after -- go to 'massif workload vectors', such as --file, --rows and --phases.
set -euo pipefail
# shellcheck source=servers.sh
. "$(dirname "${BASH_SOURCE[0]}")/servers.sh"
usage() { sed -n '2,7s/^# \{0,1\}//p' "$0" >&2; exit 2; }
only=
nodes=1
memory=
buffers=8GB
while [ $# -gt 0 ] && [ "$1" != -- ]; do
  [ $# -gt 1 ] || usage
  case $1 in
    --only) only=$2 ;;
    --nodes) nodes=$2 ;;
    --memory) memory=$2 ;;
    --buffers) buffers=$2 ;;
    *) usage ;;
  esac
  shift 2
done
[[ $only =~ ^(massif|postgres)?$ && $nodes =~ ^[1-9]$ && $buffers =~ ^[0-9]+[MG]B$ ]] || usage
start_options=${memory:+--memory $memory}
servers=()

if [ "$only" != massif ]; then
  free_port port
  postgres_primary "$work/pg" "$port"
  postgres_stop "$work/pg"
  # With the default max_wal_size, checkpoints would slow the load and the replacement.
  postgres_start "$work/pg" "$port" "shared_buffers = $buffers" 'max_wal_size = 8GB'
  postgres_query "$port" 'CREATE EXTENSION vector' >/dev/null
  echo "pgvector $(postgres_query "$port" "SELECT extversion FROM pg_extension WHERE extname = 'vector'") without standbys."
  servers+=(--postgres "jdbc:postgresql://127.0.0.1:$port/postgres")
fi
if [ "$only" != postgres ]; then
  massif_start "$nodes"
  echo "$(massif_version) $(cache_use "${pids[0]}"); nodes: $nodes${memory:+, each with $memory of memory}."
  servers+=(--massif "jdbc:postgresql://${hosts##*,}/massif")
  for page in "${pages[@]}"; do servers+=(--metrics "http://$page/metrics"); done
fi
printf '%s; %s.\n\n' "$(machine)" "$(date -u +%F)"
"$root/massif" workload vectors "${servers[@]}" "${@:2}"
