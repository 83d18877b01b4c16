#!/usr/bin/env bash
# Advisory locks of eight pgbench clients on three processes, beside one PostgreSQL 15, which keeps them in its memory.
# Each client takes a lock and releases it at once. With the defaults, a run takes about 75 s.
#
#   benchmarks/src/main/sh/advisory-locks.sh [SECONDS [WARM-UP-SECONDS]]
#
# SECONDS is the time for each of the 18 figures. MASSIF names another program.
set -euo pipefail
# shellcheck source=servers.sh
. "$(dirname "${BASH_SOURCE[0]}")/servers.sh"
out=$root/benchmarks/target/advisory-locks.md
mkdir -p "${out%/*}"
seconds=${1:-2}
warm_up=${2:-25}

declare -A key=([own]=':first + :client_id' [new]='random(100, 1000000000)' [same]=0)
declare -A title=([own]='one for each client' [new]='a new one each time' [same]='one for all')
declare -A body=(
  [session]=$'SELECT pg_advisory_lock(:key);\nSELECT pg_advisory_unlock(:key);'
  [transaction]=$'BEGIN;\nSELECT pg_advisory_xact_lock(:key);\nCOMMIT;'
)
for level in session transaction; do
  for keys in own new same; do
    printf '\\set key %s\n%s\n' "${key[$keys]}" "${body[$level]}" >"$work/$level-$keys.sql"
  done
done

# Divides the clients among the addresses, and prints their locks per second.
rate() { # SECONDS DATABASE ADDRESSES SCRIPT...
  local time=$1 database=$2 addresses clients=() i script scripts=()
  IFS=, read -ra addresses <<<"$3"
  shift 3
  for script; do scripts+=(-f "$script"); done
  rm -f "$work"/pgbench*.log
  for i in "${!addresses[@]}"; do
    pgbench -n -M prepared -c $(((8 + i) / ${#addresses[@]})) -T "$time" -D first=$((10 * i + 1)) "${scripts[@]}" \
      -h "${addresses[i]%:*}" -p "${addresses[i]##*:}" -U massif "$database" >"$work/pgbench$i.log" 2>&1 &
    clients+=($!)
  done
  for i in "${clients[@]}"; do wait "$i" || return 1; done
  awk '/^tps = / { sum += $3 } END { printf "%.0f", sum }' "$work"/pgbench*.log
}

free_port port
postgres_primary "$work/pg" "$port"
massif_start 3
rate "$warm_up" massif "$hosts" "$work"/*.sql >/dev/null

rows=()
for level in session transaction; do
  for keys in own new same; do
    script=$work/$level-$keys.sql
    theirs=$(rate "$seconds" postgres "127.0.0.1:$port" "$script")
    one=$(rate "$seconds" massif "${hosts%%,*}" "$script")
    spread=$(rate "$seconds" massif "$hosts" "$script")
    rows+=("| $level | ${title[$keys]} | $theirs | $one | $spread |")
    echo "${rows[-1]}"
  done
done

{
  echo "Made by \`benchmarks/src/main/sh/advisory-locks.sh $seconds $warm_up\` on $(date -u +%F), $(massif_version) $(cache_use "${pids[0]}")."
  echo "Machine: $(machine); one disk, a synced write of 4 KiB takes $(disk_probe). Locks per second of eight clients."
  echo
  echo "| level | keys | PostgreSQL | MassifDB, clients at one node | MassifDB, spread |"
  echo "|---|---|--:|--:|--:|"
  printf '%s\n' "${rows[@]}"
} >"$out"
echo "wrote $out"
