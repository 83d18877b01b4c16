# shellcheck shell=bash
# What the steps of scale.sh share.
export PGHOST=127.0.0.1 PGUSER=massif PGDATABASE=massif PGCONNECT_TIMEOUT=10

sized() { if [ -n "$full" ]; then echo "$2"; else echo "$1"; fi; } # SMALL FULL

limit=$(sized 90 900)

new_cluster() {
  local i
  choose_ports
  for i in "${nodes[@]}"; do start_node "$i"; done
  initialise >/dev/null
  for i in "${nodes[@]}"; do wait_ready "$i"; done
}

port_of() { echo "${sql[$1]##*:}"; }

millis() { date +%s%3N; }

run() { # NODE SQL: within $limit seconds
  timeout "$limit" psql -XAtq -v ON_ERROR_STOP=1 -v VERBOSITY=verbose -p "$(port_of "$1")" <<<"$2"
}

expect() { # NODE SQL ANSWER
  local out
  out=$(run "$1" "$2" 2>&1) || fail "${2:0:100}: ended with $? (124: no answer in $limit s): ${out:0:300}"
  [ "$out" = "$3" ] || fail "${2:0:100}: expected $3, got ${out:0:300}"
}

bench() { # NODE ARGUMENTS...
  local port
  port=$(port_of "$1")
  shift
  timeout "$limit" pgbench -p "$port" "$@" >"$work/pgbench.$port" 2>&1 || fail "pgbench $*: $(tail -5 "$work/pgbench.$port")"
}

rate() { # NODE SQL: statements per second
  echo "$2" >"$work/rate.sql"
  bench "$1" -n -T "$(sized 2 10)" -f "$work/rate.sql"
  sed -n 's/^tps = \([0-9]*\).*/\1/p' "$work/pgbench.$(port_of "$1")"
}

await_health() { # NODE PATH PATTERN
  local deadline=$((SECONDS + 40)) out
  until out=$(http_get "${http[$1]}" "$2") && [[ $out =~ $3 ]]; do
    [ "$SECONDS" -lt "$deadline" ] || fail "$2 of node $1: $out"
    sleep 0.3
  done
}
