#!/usr/bin/env bash
# Durable appends: the Raft log, RocksDB and a bare file, and benchmarks/target/appends.md made of them. Arguments go to JMH
# (-i, -r, -f ...). Measured on the disk of TMPDIR. JMH names another command than './massif jmh'.
set -euo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../../../.." && pwd)
out=${OUT:-$root/benchmarks/target/appends.md}
work=$(mktemp -d "${TMPDIR:-/tmp}/massif-appends.XXXXXX")
trap 'rm -rf "$work"' EXIT

# The log and the bare file call back, so their appenders are virtual threads, as the sessions of a node are; a call of RocksDB holds
# its thread, so its appenders are threads of the system. For comparison, 64 appenders of the others are measured with those too.
measure() { # EXECUTOR BENCHMARKS JMH-ARGUMENT...
  local executor=$1 benchmarks=$2
  shift 2
  # shellcheck disable=SC2086  # a command with words
  ${JMH:-$root/massif jmh} -rf csv -rff "$work/$executor.csv" -jvmArgsAppend "-Djava.io.tmpdir=$work -Djmh.executor=$executor" \
    "LogAppendBenchmark.($benchmarks)" "$@"
}
measure VIRTUAL 'raftLog.*|bareFile.*' "$@"
measure PLATFORM 'raftLog64|bareFile64|.*[rR]ocks.*' "$@"

score() { # EXECUTOR BENCHMARK
  awk -F, -v name="$2" '{gsub(/"/, "")} $1 ~ "[.]" name "$" {print $5}' "$work/$1.csv"
}

row() { # TITLE EXECUTOR NUMBER
  local own all
  all=$(score PLATFORM "rocksPutSync$3")
  own=$(score PLATFORM "ownRocksPutSync$3")
  awk -v n="$1" -v l="$(score "$2" "raftLog$3")" -v r="$all" -v b="$(score "$2" "bareFile$3")" -v o="${own:-$all}" \
    'BEGIN { printf "| %s | %d | %d | %d | %d | %.0f %% | **%.1f** | %.1f |\n", n, l, b, o, r, 100 * l / b, l / o, l / r }'
}

{
  echo "# Appends of 200 bytes, each waited for until it is on disk"
  echo
  echo "Made by \`benchmarks/src/main/sh/appends.sh $*\` on $(date -u +%F) at commit $(git -C "$root" rev-parse --short HEAD). JMH, one fork; $(nproc) cores; appends per second of all appenders."
  echo
  echo "| appenders | Raft log | bare preallocated file | RocksDB, one for each appender | RocksDB, one for all | log / bare file | log / RocksDB for each | log / RocksDB for all |"
  echo "|---|---|---|---|---|---|---|---|"
  row 1 VIRTUAL 01
  row 8 VIRTUAL 08
  row 64 VIRTUAL 64
  row "64, each a thread of the system" PLATFORM 64
  echo
  echo "Each appender is a range of the Raft log and waits for its own append. The log writes records with checksums, keeps its index, and truncates as it goes. The bare file is preallocated and has one thread that writes everything that waits at once and calls fdatasync: the most that can be had, without records. Both call back, so their appenders are virtual threads, as the sessions of a node are; a call of RocksDB holds its thread, so its appenders are threads of the system. The last row measures all with those."
  echo
  echo "RocksDB is measured twice. *One for each appender*: each has a RocksDB with a log of its own and syncs it with each put, as a store without a log common to its ranges does; no appender's sync serves another one. *One for all*: 64 writers of one RocksDB wait in one queue, and the first of them writes and syncs for all (group commit), as our log does. So the first comparison tells what a shared log is worth, the second what ours is worth beside another shared log; the bare file, which does nothing but group commit, says how much there is to be had over it."
} >"$out"
echo "wrote $out"
