#!/usr/bin/env bash
# The sqllogictest corpus on PostgreSQL 15 and then on three processes of MassifDB, one connection each. Fails when
# MassifDB fails a record that PostgreSQL passes, or with another SQLSTATE (two bit strings do). Writes a table.
#
#   benchmarks/src/main/sh/corpus.sh [--share 2] [--out FILE]
#
# MASSIF and POSTGRES_BIN name other programs.
set -euo pipefail
# shellcheck source=servers.sh
. "$(dirname "${BASH_SOURCE[0]}")/servers.sh"
out=$root/benchmarks/target/corpus.md
share=2
while [ $# -gt 0 ]; do
  case $1 in
    --out) out=$2; shift 2 ;;
    --share) share=$2; shift 2 ;;
    *) sed -n '2,7s/^# \{0,1\}//p' "$0"; exit 2 ;;
  esac
done

rates() { # NAME: script and records per second
  sed -n 's|^[a-zA-Z]* *test/\([^ ]*\)\.test: .* \([0-9]*\) records/s.*|\1 \2|p' "$work/$1.txt"
}

free_port port
postgres_primary "$work/pg" "$port"
# Compiling cross joins of tiny tables takes it many times longer than running them, which would flatter us.
postgres_query "$port" "ALTER DATABASE postgres SET jit = off" >/dev/null
"$massif" sqllogictest --share "$share" --url "jdbc:postgresql://127.0.0.1:$port/postgres?user=massif" \
  --record-failures "$work/expected" >"$work/postgres.txt" || true
postgres_stop "$work/pg"
massif_start 3
status=0
# Through one node: each script connects anew, and the driver would go on to the next host half way.
"$massif" sqllogictest --share "$share" --url "jdbc:massif://${hosts%%,*}/massif?user=massif&massif.discover=false" \
  --expected-failures "$work/expected" | tee "$work/massif.txt" || status=$?
massif_stop

{
  echo "# The sqllogictest corpus beside PostgreSQL 15"
  echo
  echo "Made by \`benchmarks/src/main/sh/corpus.sh --share $share\` on $(date -u +%F), $(massif_version)."
  echo "Machine: $(machine). One connection; PostgreSQL on one node with \`jit = off\`, MassifDB on three that have just started."
  echo
  echo "- PostgreSQL: $(grep -a records/s "$work/postgres.txt" | tail -1)"
  echo "- MassifDB: $(grep -a records/s "$work/massif.txt" | tail -1)"
  echo
  echo "| script | PostgreSQL, records/s | MassifDB | MassifDB / PostgreSQL |"
  echo "|---|---|---|---|"
  paste <(rates postgres) <(rates massif) | awk '$2 > 0 { printf "| %s | %d | %d | %.2f |\n", $1, $2, $4, $4 / $2 }'
} >"$out"
echo "wrote $out"
exit "$status"
