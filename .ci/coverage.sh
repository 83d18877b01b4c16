#!/usr/bin/env bash
# Prints the line coverage of each module from JaCoCo's reports.
set -eu
cd "$(dirname "$0")/.."

printf '%-16s %8s %8s\n' module lines covered
for report in {.,embedded,testing}/*/target/site/jacoco/jacoco.csv; do
  awk -F , -v module="$(basename "${report%%/target/*}")" '
    NR > 1 { lines += $8 + $9; covered += $9 }
    END { if (lines) printf "%-16s %8d %7.1f%%\n", module, lines, 100 * covered / lines }' "$report"
done
echo "The HTML reports are in MODULE/target/site/jacoco."
