#!/usr/bin/env bash
# Fails if Surefire's reports or the log of the scripts ($1) show a skip that is not listed in .ci/allowed-skips,
# nor in the file that MASSIF_MORE_SKIPS names.
set -eu

allowed=$(grep -h '^[^#]' .ci/allowed-skips ${MASSIF_MORE_SKIPS:+"$MASSIF_MORE_SKIPS"})

skipped_tests() {
  find . -path '*/surefire-reports/TEST-*.xml' -exec awk -F '"' '
    /^ *<testcase / { method = $2; class = $4; sub(/.*\./, "", class) }
    /^ *<skipped/ { print class "#" method }' {} +
}

unlisted=$({ skipped_tests; grep '^SKIPPED' "$1"; } | grep -vF "$allowed" || true)
if [ -n "$unlisted" ]; then
  printf 'These checks were skipped, and .ci/allowed-skips does not list them:\n%s\n' "$unlisted" >&2
  exit 1
fi
