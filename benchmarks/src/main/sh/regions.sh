#!/usr/bin/env bash
# Reads, writes and stale reads from three regions with about 30 ms between them, and the loss of a region. Prints two tables.
#
#   regions.sh [SECONDS]     of the warm-up, and again of the measurement (40); the rest takes about two minutes
#
# It runs RegionsIT, which needs root, psql, pgbench, and netem or the packages vde-switch and vde-wirefilter.
# MASSIF names another massif script.
set -euo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../../../.." && pwd)
report=$root/distribution/target/regions.md
launcher=$(realpath "${MASSIF:-$root/massif}")
rm -f "$report"
"$launcher" build
"$root/massif" test RegionsIT -Dmassif.long=true -Dmassif.regions.seconds="${1:-40}" -Dmassif.launcher="$launcher" >&2
[ -s "$report" ] || { echo "nothing was measured" >&2; exit 1; }
tail -n +2 "$report"
