#!/usr/bin/env bash
# The everyday queries on PostgreSQL 15 and on MassifDB, each with 400,000 posts and default settings. Ends with a Markdown
# table. NODES is the size of the cluster (default 1); the options are those of "massif workload everyday".
#
#   benchmarks/src/main/sh/everyday.sh [--scale 400] [--queries REGEX] [--warm-up 20] [--runs 11] [--out FILE]
set -euo pipefail
# shellcheck source=servers.sh
. "$(dirname "${BASH_SOURCE[0]}")/servers.sh"

free_port port
postgres_primary "$work/pg" "$port"
massif_start "${NODES:-1}"
echo "$(massif_version), ${NODES:-1} node(s); $(postgres_query "$port" 'SELECT version()' | cut -d, -f1); $(machine)."
echo
"$massif" workload everyday --init --massif "jdbc:massif://$hosts/massif" \
  --postgres "jdbc:postgresql://127.0.0.1:$port/postgres" "$@"
