#!/usr/bin/env bash
# Reads, writes and stale reads from three regions with about 30 ms between them, and the loss of a region. Prints two tables.
#
#   regions.sh [SECONDS]     of the warm-up, and again of the measurement (40); the rest takes about two minutes
#
# It runs the step "regions" of distribution/src/test/sh/placement.sh, whose head lists what that needs.
set -euo pipefail
figures=$(mktemp)
trap 'rm -f "$figures"' EXIT
REGION_SECONDS=${1:-40} FIGURES=$figures "$(dirname "${BASH_SOURCE[0]}")/../../../../distribution/src/test/sh/placement.sh" regions >&2
[ -s "$figures" ] || { echo "nothing was measured" >&2; exit 1; }
cat "$figures"
