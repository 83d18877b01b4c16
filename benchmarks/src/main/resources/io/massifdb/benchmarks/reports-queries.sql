-- Reports on reports-schema.sql. Each reads much of a table and gives few rows.

SET search_path = reports;
PREPARE unshipped (text, date, date) AS
  SELECT l.order_id, sum(l.price * (1 - l.discount)) AS revenue, o.placed, o.priority
  FROM customer c JOIN orders o ON o.customer = c.id JOIN line l ON l.order_id = o.id
  WHERE c.segment = $1 AND o.placed < $2 AND l.shipped > $3
  GROUP BY l.order_id, o.placed, o.priority ORDER BY revenue DESC, l.order_id LIMIT 10;

---- A join shaped like TPC-H's query 3

-- name: join_prepared
EXECUTE unshipped ('segment 1', '1995-03-15', '1995-03-15');

-- name: join_prepared_early_date
EXECUTE unshipped ('segment 3', '1992-06-01', '1992-06-01');

-- name: join_with_literals
SELECT l.order_id, sum(l.price * (1 - l.discount)) AS revenue, o.placed, o.priority
FROM customer c JOIN orders o ON o.customer = c.id JOIN line l ON l.order_id = o.id
WHERE c.segment = 'segment 1' AND o.placed < '1995-03-15' AND l.shipped > '1995-03-15'
GROUP BY l.order_id, o.placed, o.priority ORDER BY revenue DESC, l.order_id LIMIT 10;

---- Filters on jsonb

-- name: jsonb_field
SELECT count(*) FROM document WHERE body ->> 'kind' = 'k7';

-- name: jsonb_nested_field
SELECT count(*) FROM document WHERE body -> 'user' ->> 'city' = 'c42';

-- name: jsonb_contains
SELECT count(*) FROM document WHERE body @> '{"tags": ["t3"], "kind": "k3"}';

-- name: jsonb_has_key
SELECT count(*) FROM document WHERE body ? 'option3';

-- name: jsonb_path_match
SELECT count(*) FROM document WHERE body @@ '$.user.age > 70';

-- name: jsonb_path_exists
SELECT count(*) FROM document WHERE body @? '$.tags[*] ? (@ == "t3")';

-- name: jsonb_text_as_integer
SELECT count(*) FROM document WHERE (body #>> '{user,age}')::int > 70;

-- name: jsonb_text_as_numeric
SELECT count(*) FROM document WHERE (body ->> 'price')::numeric > 90;

-- name: jsonb_as_numeric
SELECT count(*) FROM document WHERE (body -> 'price')::numeric > 90;

-- name: jsonb_grouped
SELECT body ->> 'kind', sum((body -> 'user' -> 'age')::int) FROM document GROUP BY 1;

---- Filters that ignore case

-- name: ilike_infix
SELECT count(*) FROM document WHERE title ILIKE '%brown fox 77%';

-- name: ilike_prefix
SELECT count(*) FROM document WHERE title ILIKE 'the quick a_c%';

-- name: ilike_cyrillic
SELECT count(*) FROM document WHERE russian ILIKE '%рыжая лиса 7%';

-- name: ilike_in_jsonb
SELECT count(*) FROM document WHERE body -> 'user' ->> 'name' ILIKE '%user 77%';
