#!/usr/bin/env bash
# Times short scripts of every feature on three MassifDB nodes and on PostgreSQL with two synchronous standbys, in turns.
# Each row goes to the standard error as it ends, and a Markdown table with the worst first to the standard output.
#
#   POSTGRES_BIN=DIR sweep.sh [OPTION OF massif workload sweep]...
#
# DIR has the programs of PostgreSQL 18 with pgvector.
set -euo pipefail
[ -n "${POSTGRES_BIN:-}" ] || { sed -n '2,7s/^# \{0,1\}//p' "$0" >&2; exit 2; }
# shellcheck source=servers.sh
. "$(dirname "${BASH_SOURCE[0]}")/servers.sh"
PATH=$postgres_bin:$PATH

free_port port
# At its defaults PostgreSQL refuses XA, and a transaction that locks thousands of tables.
postgres_replicated "$port" 'max_prepared_transactions = 10' 'max_locks_per_transaction = 512'
massif_start 3
status=0
"$root/massif" workload sweep --massif "${hosts##*,}" --postgres "127.0.0.1:$port" --scratch "$work/scratch" \
  --launcher "$massif" "$@" || status=$?
echo
echo "Three nodes of $(massif_version) $(cache_use "${pids[0]}"), beside PostgreSQL" \
  "$(postgres_query "$port" 'SHOW server_version' | cut -d' ' -f1) with two synchronous standbys; $(machine); $(date -u +%F)."
exit "$status"
