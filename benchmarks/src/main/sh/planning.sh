#!/usr/bin/env bash
# Microseconds for a statement that the node has not seen, and how many of them go to parsing, binding and planning: those
# that it takes beyond a statement whose plan is cached. Compares this build with another, each on one node with empty
# tables; ends with a Markdown table. Needs psql.
#
#   planning.sh OTHER-LAUNCHER
set -euo pipefail
[ $# = 1 ] && [ -x "$1" ] || { echo "usage: planning.sh OTHER-LAUNCHER" >&2; exit 2; }
# shellcheck source=servers.sh
. "$(dirname "${BASH_SOURCE[0]}")/servers.sh"
statements=500
warm_rounds=6
rounds=${ROUNDS:-11}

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

start() { # VARIABLE-FOR-THE-PORT
  mkdir "$work/node-$1"
  work=$work/node-$1 massif_start 1
  printf -v "$1" %s "${hosts##*:}"
  ask -p "${!1}" -c 'CREATE TABLE customers (id int PRIMARY KEY, name text)' \
    -c 'CREATE TABLE orders (id int PRIMARY KEY, customer int, total numeric, note text)' \
    -c 'CREATE TABLE lines (id int PRIMARY KEY, of_order int, amount int)' \
    -c 'CREATE INDEX ON orders (customer)' -c 'CREATE INDEX ON lines (of_order)'
}

script() { # SQL FIRST-NUMBER STEP
  awk -v sql="$1" -v from="$2" -v step="$3" -v count=$statements \
    'BEGIN { for (i = 0; i < count; i++) { text = sql; gsub(/@/, from + i * step, text); print text ";" } }'
}

micros() { # PORT FILE
  local started=${EPOCHREALTIME//[.,]/}
  ask -p "$1" -f "$2" >/dev/null
  echo $(((${EPOCHREALTIME//[.,]/} - started) / statements))
}

median() { # KIND COLUMN
  awk -F'\t' -v kind="$1" -v column="$2" '$1 == kind { print $column }' "$work/times" | sort -n | sed -n "$(((rounds + 1) / 2))p"
}

this='' other=''
start this
massif=$1 start other
# The builds take turns, so that both meet the same moods of the machine. The first rounds train the JIT compiler.
for ((round = 0; round < warm_rounds + rounds; round++)); do
  while IFS=$'\t' read -r kind sql; do
    script "$sql" $((1 + round * statements)) 1 >"$work/unseen.sql"
    script "$sql" 0 0 >"$work/seen.sql"
    line=$kind
    for port in "$other" "$this"; do
      unseen=$(micros "$port" "$work/unseen.sql")
      line+=$'\t'$unseen$'\t'$((unseen - $(micros "$port" "$work/seen.sql")))
    done
    [ "$round" -lt "$warm_rounds" ] || echo "$line"
  done <"$work/kinds"
done >"$work/times"

echo "$(massif_version); $(machine)."
printf '\n| statement | round trip: other, µs | this, µs | ratio | planning: other, µs | this, µs | ratio |\n|---|---|---|---|---|---|---|\n'
while IFS=$'\t' read -r kind _; do
  printf '%s\t%s\t%s\t%s\t%s\n' "$kind" "$(median "$kind" 2)" "$(median "$kind" 4)" "$(median "$kind" 3)" "$(median "$kind" 5)"
done <"$work/kinds" | awk -F'\t' '{ printf "| %s | %s | %s | %.2f | %s | %s | %.2f |\n", $1, $2, $3, $3 / $2, $4, $5, $5 / $4 }'
