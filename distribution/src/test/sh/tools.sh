#!/usr/bin/env bash
# Starts one node of MassifDB and a PostgreSQL 15, and runs these scripts of tools/ on both.
#
#   tools.sh [rails] [postgraphile] [pgtap]   without names, all three
#
# The scripts install their tools from Debian and npm, so this needs root and Node.js 26.
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd)
source "$here/two-servers.sh"
[ $# -gt 0 ] || set -- rails postgraphile pgtap

start postgresql
start massifdb
status=0
for tool; do
  started=$SECONDS
  if WORK=$work/$tool bash "$here/tools/$tool.sh" 127.0.0.1 "${ports[massifdb]}" "${ports[postgresql]}"; then
    echo "ok: $tool ($((SECONDS - started)) s)"
  else
    echo "FAILED: $tool; its results are in $work/$tool"
    status=1
  fi
done
exit "$status"
