# shellcheck shell=bash
# Starts and ends PostgreSQL 15 on loopback, and asks the tests' harness for MassifDB's nodes. The scripts beside it set
# -euo pipefail and source it. POSTGRES_BIN and MASSIF name other programs, FIRST_PORT where to look for PostgreSQL's ports.
# PostgreSQL does not run as root: then it runs as 'postgres'.
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../../../.." && pwd)
massif=${MASSIF:-$root/massif}
postgres_bin=${POSTGRES_BIN:-/usr/lib/postgresql/15/bin}
work=$(mktemp -d "${TMPDIR:-/tmp}/massif-compare.XXXXXX")
chmod 755 "$work"

as_postgres() { # COMMAND...
  if [ "$(id -u)" = 0 ]; then
    su postgres -s /bin/bash -c 'cd / && exec "$@"' -- bash "$@"
  else
    "$@"
  fi
}

cleanup() {
  local status=$? directory job
  trap - EXIT
  for directory in "$work"/pg*; do
    [ ! -f "$directory/postmaster.pid" ] || as_postgres "$postgres_bin/pg_ctl" -D "$directory" -m immediate stop >/dev/null 2>&1 || true
  done
  # The harness is one of the jobs, and kills its nodes as it ends.
  for job in $(jobs -p); do kill "$job" 2>/dev/null || true; done
  wait
  [ "$status" = 0 ] || tail -n 5 "$work"/*.log "$work"/clusters/*/node*.err 2>/dev/null || true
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

postgres_primary() { # DIRECTORY PORT SETTING...
  mkdir "$1"
  [ "$(id -u)" != 0 ] || { chown postgres "$1"; chmod 777 "$work"; }
  as_postgres "$postgres_bin/initdb" -D "$1" --locale=C.UTF-8 --encoding=UTF8 -U massif -A trust >/dev/null
  postgres_start "$@"
}

# A commit waits until one of the two standbys has flushed it too: two of three copies, as a Raft quorum of three.
postgres_replicated() { # PORT SETTING...
  local port=$1 standby i
  postgres_primary "$work/pgs" "$@"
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

# Sends a command to the tests' harness, and sets 'hosts' to the SQL addresses of the latest cluster, with commas between,
# 'pages' to its HTTP addresses and 'pids' to its processes. The nodes get the environment of the first call.
# shellcheck disable=SC2034  # not every script that sources this file needs all three
tell_harness() { # WORD...
  local java http processes
  if [ -z "${harness_PID:-}" ]; then
    "$root/massif" build
    java=$(bash -c '. "$1" && find_java javac' - "$root/distribution/src/main/launcher/massif")
    coproc harness {
      exec "$java" -Xmx256m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -cp "$(cat "$root/distribution/target/test-class-path")" \
        "$root/distribution/src/test/java/io/massifdb/distribution/harness/HeldClusters.java"
    }
  fi
  printf '%s\n' "$(IFS=$'\t' && echo "$*")" >&"${harness[1]}"
  read -r hosts http processes <&"${harness[0]}"
  IFS=, read -ra pages <<<"$http"
  IFS=, read -ra pids <<<"$processes"
}

# Starts nodes with the options in 'start_options', beside those that run already. Their data and logs are in $cluster_folder.
massif_start() { # COUNT
  mkdir -p "$work/clusters"
  cluster_folder=$(mktemp -d "$work/clusters/XXXXXX")
  # shellcheck disable=SC2086  # a list of options
  tell_harness start "$cluster_folder" "$1" "$massif" --insecure ${start_options:-}
}

massif_restart() { tell_harness restart; }

# Kills all nodes and removes their data.
massif_kill() {
  tell_harness kill
  rm -rf "$work/clusters"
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
