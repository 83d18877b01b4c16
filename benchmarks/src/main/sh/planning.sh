#!/usr/bin/env bash
# Microseconds for a statement that the node has not seen, on empty tables, so that parsing, binding and planning are
# most of it. Compares this build with another, each on one node; ends with a Markdown table. Needs psql.
#
#   planning.sh OTHER-LAUNCHER
set -euo pipefail
[ $# = 1 ] && [ -x "$1" ] || { echo "usage: planning.sh OTHER-LAUNCHER" >&2; exit 2; }
# shellcheck source=servers.sh
. "$(dirname "${BASH_SOURCE[0]}")/servers.sh"
statements=1500
rounds=8

# Each @ becomes a number, so that no two statements have the same shape and the plan cache never answers.
cat >"$work/kinds" <<'KINDS'
read by key	SELECT total AS t@ FROM orders WHERE id = 7
filter and order	SELECT id, total * 2 AS t@ FROM orders WHERE total > 5 AND note LIKE 'a%' ORDER BY total DESC LIMIT 10
expressions	SELECT CASE WHEN total BETWEEN 1 AND 9 THEN upper(note) ELSE coalesce(note, '') || id END AS t@ FROM orders
aggregate	SELECT customer, count(*), sum(total) AS t@ FROM orders GROUP BY customer HAVING count(*) > 1
join of three	SELECT c.name AS t@, l.amount FROM customers c JOIN orders o ON o.customer = c.id JOIN lines l ON l.of_order = o.id WHERE c.id < 9
IN sub-query	SELECT name AS t@ FROM customers WHERE id IN (SELECT customer FROM orders WHERE total > 5)
EXISTS	SELECT name AS t@ FROM customers c WHERE EXISTS (SELECT 1 FROM orders o WHERE o.customer = c.id)
CTE and window	WITH r@ AS (SELECT id, rank() OVER (PARTITION BY customer ORDER BY total) AS n FROM orders) SELECT id FROM r@ WHERE n = 1
UPDATE	UPDATE orders AS o@ SET total = total + 1 WHERE customer = 7
KINDS

export PGHOST=127.0.0.1 PGUSER=massif PGDATABASE=massif
ask() { psql -XAtq -v ON_ERROR_STOP=1 "$@"; }

# The best of the rounds, since the first ones train the JIT compiler.
measure() {
  local round kind sql started
  massif_start 1
  export PGPORT=${hosts##*:}
  ask -c 'CREATE TABLE customers (id int PRIMARY KEY, name text)' \
    -c 'CREATE TABLE orders (id int PRIMARY KEY, customer int, total numeric, note text)' \
    -c 'CREATE TABLE lines (id int PRIMARY KEY, of_order int, amount int)' \
    -c 'CREATE INDEX ON orders (customer)' -c 'CREATE INDEX ON lines (of_order)'
  for ((round = 0; round < rounds; round++)); do
    while IFS=$'\t' read -r kind sql; do
      awk -v sql="$sql" -v from=$((round * statements)) -v count=$statements \
        'BEGIN { for (i = from; i < from + count; i++) { text = sql; gsub(/@/, i, text); print text ";" } }' >"$work/round.sql"
      started=$(date +%s%6N)
      ask -f "$work/round.sql" >/dev/null
      printf '%s\t%s\n' "$kind" $((($(date +%s%6N) - started) / statements))
    done <"$work/kinds"
  done | awk -F'\t' '!($1 in best) { order[n++] = $1; best[$1] = $2 } $2 < best[$1] { best[$1] = $2 }
    END { for (i = 0; i < n; i++) print order[i] "\t" best[order[i]] }'
  massif_stop
}

measure >"$work/this"
massif=$1 measure >"$work/other"
echo "$(massif_version); $(machine)."
printf '\n| statement | other build, µs | this build, µs | ratio |\n|---|---|---|---|\n'
paste "$work/other" "$work/this" | awk -F'\t' '{ printf "| %s | %s | %s | %.2f |\n", $1, $2, $4, $4 / $2 }'
