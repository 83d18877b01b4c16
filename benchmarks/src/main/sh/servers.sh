# shellcheck shell=bash
# Starts and ends PostgreSQL 15 and MassifDB on loopback for a comparison; sourced by the scripts beside it, which set
# -euo pipefail. POSTGRES_BIN and MASSIF name other programs, FIRST_PORT where to look for free ports.
# PostgreSQL does not run as root: then it runs as 'postgres'.
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../../../.." && pwd)
massif=${MASSIF:-$root/massif}
postgres_bin=${POSTGRES_BIN:-/usr/lib/postgresql/15/bin}
work=$(mktemp -d "${TMPDIR:-/tmp}/massif-compare.XXXXXX")
chmod 755 "$work"
pids=()

as_postgres() { # COMMAND...
  if [ "$(id -u)" = 0 ]; then
    su postgres -s /bin/bash -c 'cd / && exec "$@"' -- bash "$@"
  else
    "$@"
  fi
}

cleanup() {
  local status=$? directory
  trap - EXIT
  for directory in "$work"/pg*; do
    [ ! -f "$directory/postmaster.pid" ] || as_postgres "$postgres_bin/pg_ctl" -D "$directory" -m immediate stop >/dev/null 2>&1 || true
  done
  massif_kill
  [ "$status" = 0 ] || tail -n 5 "$work"/*.log 2>/dev/null || true
  rm -rf "$work"
  exit "$status"
}
trap cleanup EXIT
trap 'exit 130' INT TERM

is_free() { # PORT
  ! (exec 3<>"/dev/tcp/127.0.0.1/$1") 2>/dev/null
}

next_port=${FIRST_PORT:-$((21000 + RANDOM % 8000))}
free_port() { # VARIABLE
  while ! is_free "$next_port"; do next_port=$((next_port + 1)); done
  printf -v "$1" %s "$next_port"
  next_port=$((next_port + 1))
}

postgres_start() { # DIRECTORY PORT SETTING...
  local directory=$1 port=$2
  shift 2
  {
    printf "port = %s\nlisten_addresses = '127.0.0.1'\nunix_socket_directories = '%s'\n" "$port" "$work"
    printf '%s\n' "$@"
  } >>"$directory/postgresql.auto.conf"
  as_postgres "$postgres_bin/pg_ctl" -D "$directory" -l "$directory/log" -w start >/dev/null
}

postgres_primary() { # DIRECTORY PORT
  mkdir "$1"
  [ "$(id -u)" != 0 ] || { chown postgres "$1"; chmod 777 "$work"; }
  as_postgres "$postgres_bin/initdb" -D "$1" --locale=C.UTF-8 --encoding=UTF8 -U massif -A trust >/dev/null
  postgres_start "$1" "$2"
}

# A commit waits until one of the two standbys has flushed it too: two of three copies, as a Raft quorum of three.
postgres_replicated() { # PORT
  local port=$1 standby i
  postgres_primary "$work/pgs" "$port"
  for i in 1 2; do
    as_postgres "$postgres_bin/pg_basebackup" -D "$work/pgs$i" -h 127.0.0.1 -p "$port" -U massif -R -c fast \
      -d "host=127.0.0.1 port=$port user=massif application_name=s$i"
    free_port standby
    postgres_start "$work/pgs$i" "$standby"
  done
  postgres_query "$port" "ALTER SYSTEM SET synchronous_standby_names = '${SYNCHRONOUS_STANDBYS:-ANY 1 (s1, s2)}'" >/dev/null
  postgres_query "$port" 'SELECT pg_reload_conf()' >/dev/null
  local deadline=$((SECONDS + 20))
  until [ "$(postgres_query "$port" "SELECT count(*) FROM pg_stat_replication WHERE sync_state IN ('quorum', 'sync')")" = 2 ]; do
    [ "$SECONDS" -lt "$deadline" ] || { echo "the standbys are not synchronous"; exit 1; }
    sleep 0.2
  done
}

postgres_query() { # PORT SQL
  psql -X -At -h 127.0.0.1 -p "$1" -U massif -d postgres -c "$2"
}

postgres_stop() { # DIRECTORY
  as_postgres "$postgres_bin/pg_ctl" -D "$1" -m fast -w stop >/dev/null
}

# Starts nodes and sets 'hosts' to their SQL addresses, with commas between, and 'pages' to their HTTP addresses.
massif_start() { # COUNT
  local i addresses=() join=() ports=() started
  pages=()
  for ((i = 0; i < $1; i++)); do
    local sql rpc http
    free_port sql
    free_port rpc
    free_port http
    addresses+=("127.0.0.1:$sql")
    pages+=("127.0.0.1:$http")
    join+=("127.0.0.1:$rpc")
    ports[i]="--sql 127.0.0.1:$sql --rpc 127.0.0.1:$rpc --http 127.0.0.1:$http"
  done
  local IFS=,
  local joined="${join[*]}"
  # shellcheck disable=SC2034  # not every script that sources this file connects by itself
  hosts="${addresses[*]}"
  unset IFS
  rm -rf "$work"/massif[0-9]*
  node_options=("${ports[@]/%/ --join $joined}")
  massif_launch
  started=$SECONDS
  until "$massif" init --rpc "${join[0]}" >"$work/init.log" 2>&1; do
    [ $((SECONDS - started)) -lt 60 ] || { cat "$work/init.log"; exit 1; }
    sleep 1
  done
  massif_await
}

massif_restart() {
  massif_stop
  massif_launch
  massif_await
}

massif_launch() {
  local i
  for i in "${!node_options[@]}"; do
    massif_launch_node "$i"
    pids+=($!)
  done
}

massif_launch_node() { # INDEX
  local i=$1
  : >"$work/massif$i.log"
  # shellcheck disable=SC2086  # a list of options
  "$massif" start --data "$work/massif$i" ${node_options[i]} ${start_options:-} --insecure >>"$work/massif$i.log" 2>&1 &
}

massif_await() {
  local i started=$SECONDS
  for i in "${!node_options[@]}"; do
    until grep -q '^ready' "$work/massif$i.log"; do
      [ $((SECONDS - started)) -lt 90 ] || { echo "node $i is not ready"; exit 1; }
      sleep 0.3
    done
  done
}

massif_node_id() { # INDEX
  sed -n 's/^ready node=\([0-9]*\).*/\1/p' "$work/massif$1.log"
}

massif_stop() {
  for pid in "${pids[@]}"; do kill -TERM "$pid" 2>/dev/null || true; done
  wait "${pids[@]}" 2>/dev/null || true
  pids=()
}

# For nodes whose data nobody needs again, so they do not hand over their leases.
massif_kill() {
  local pid
  for pid in "${pids[@]}"; do { kill -9 "$pid" && wait "$pid"; } 2>/dev/null || true; done
  pids=()
}

# So far, without the JVMs' compiler threads. With -XX:-UseDynamicNumberOfCompilerThreads none of those ends unseen.
processor_micros() { # PID...
  local pid
  for pid; do
    sed 's/.*) /+ /' "/proc/$pid/stat"
    { grep -hs 'CompilerThre' "/proc/$pid"/task/*/stat || true; } | sed 's/.*) /- /'
  done | awk -v hz="$(getconf CLK_TCK)" '{ticks += ($1 "1") * ($13 + $14)} END {printf "%.0f", ticks * 1e6 / hz}'
}

massif_version() {
  if [ "$massif" = "$root/massif" ]; then
    echo "MassifDB of commit $(git -C "$root" rev-parse --short HEAD 2>/dev/null || echo unknown)"
  else
    "$massif" --version
  fi
}

# The JVM ignores a start-up cache of other jars without a word, so only the running node tells.
cache_use() { # PID
  if grep -qs '\.aot$' "/proc/$1/maps"; then echo 'with the start-up cache'; else echo 'without the start-up cache'; fi
}

# The process ids of the primary and its standbys, with commas between.
postgres_pids() {
  local directory
  for directory in "$work"/pgs*; do head -1 "$directory/postmaster.pid"; done | paste -sd,
}

disk_probe() {
  dd if=/dev/zero of="$work/probe" bs=4k count=2000 2>/dev/null
  LC_ALL=C dd if=/dev/zero of="$work/probe" bs=4k count=500 conv=notrunc oflag=dsync 2>&1 |
    awk '/copied/ {for (i = 1; i <= NF; i++) if ($i == "s,") printf "%.2f ms", $(i - 1) / 500 * 1000}'
}

machine() {
  echo "$(nproc) cores shared by client and all servers, $(awk '/MemTotal/ {printf "%d GiB", $2 / 1048576}' /proc/meminfo)"
}
