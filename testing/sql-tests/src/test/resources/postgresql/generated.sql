-- section: found by generated queries
CREATE TABLE g1 (x int, y varchar(5));
CREATE TABLE g2 (x int PRIMARY KEY, z text);
INSERT INTO g1 VALUES (1, 'p'), (2, 'q'), (NULL, 'r');
INSERT INTO g2 VALUES (1, 'u'), (3, 'v');
-- constants of types that Calcite does not know, in what it simplifies
SELECT DISTINCT 0 FROM (VALUES (0, NULL::interval), (0, '0'::interval)) AS a(x1, x2);
SELECT CASE WHEN (NULL::date = ANY (SELECT b.d FROM (VALUES ('2000-01-01'::date)) AS b(d) WHERE c.t !~ 'b$')) THEN NULL::time END FROM (SELECT '0'::interval) AS a(i) LEFT JOIN (VALUES ('a')) AS c(t) ON false;
SELECT '0'::interval * (0 % 10) FROM g2;
SELECT ('"a"'::jsonb)::int4 * 2;
-- rows and null
SELECT ROW(NULL::int, 'a') IS NOT NULL, ROW(1, 'a') IS NOT NULL, ROW(NULL, NULL) IS NULL, NOT ROW(1, NULL) IS NULL;
SELECT (SELECT 1 FROM g2 WHERE ROW(0, g1.x) IS NOT NULL LIMIT 1) FROM g1 ORDER BY 1;
-- jsonb
SELECT '[]'::jsonb < '"a"'::jsonb, '[]'::jsonb < '[1]'::jsonb, '[]'::jsonb < 'null'::jsonb, '[[]]'::jsonb < '[1]'::jsonb;
SELECT '1'::jsonb -> 0, '1'::jsonb -> -1, '1'::jsonb -> 1, '"a"'::jsonb ->> 0, '1'::json -> 0, '{}'::jsonb -> 0;
SELECT to_jsonb('{{1,2},{3,4}}'::int[]), to_json(ARRAY['a, b', 'c']), to_jsonb('{}'::int[]);
SELECT j FROM (VALUES ('[1, 2]'::jsonb), ('null'::jsonb), (NULL::jsonb), ('"b"'::jsonb), ('12'::jsonb), ('2'::jsonb), ('{}'::jsonb), ('[]'::jsonb), ('true'::jsonb)) AS v(j) ORDER BY 1;
-- grouping sets of several columns
SELECT a.x, a.y, count(*) FROM (VALUES (1, 2)) AS a(x, y) GROUP BY GROUPING SETS ((a.x, a.y), (a.x), ()) ORDER BY 1, 2;
SELECT a.x, a.y, a.z, count(*) FROM (VALUES (1, 2, 3)) AS a(x, y, z) GROUP BY ROLLUP ((a.x, a.y), a.z) ORDER BY 1, 2, 3;
-- outer columns in grouped queries
SELECT g1.x, l.* FROM g1 LEFT JOIN LATERAL (SELECT g1.x + count(*) AS s, g1.y FROM g2 WHERE g2.x >= g1.x) l ON true ORDER BY 1;
SELECT g1.x, l.* FROM g1 LEFT JOIN LATERAL (SELECT g1.y, g2.x FROM g2 GROUP BY g2.x HAVING g1.x > 1) l ON true ORDER BY 1, 2, 3;
-- sub-queries in window functions
SELECT max((SELECT count(*) FROM g2 WHERE g2.x >= g1.x)) OVER (ORDER BY g1.x) FROM g1 ORDER BY 1;
SELECT a.m NOT IN (SELECT z FROM g2) FROM (SELECT max(y) OVER (ORDER BY x) FROM g1) AS a(m);
-- sub-queries in sub-queries
SELECT (SELECT (SELECT count(*) FROM g2 b WHERE b.x >= g1.x AND b.x = g2.x) FROM g2 ORDER BY 1 DESC LIMIT 1) FROM g1 ORDER BY 1;
SELECT (SELECT (SELECT z FROM g2 WHERE g1.y = 'p' ORDER BY 1 DESC LIMIT 1) FROM g2 ORDER BY 1 DESC NULLS LAST LIMIT 1) FROM g1 ORDER BY 1;
SELECT (SELECT a.x FROM (VALUES (0)) AS b(x) LEFT JOIN (VALUES (7)) AS a(x) ON ('' NOT IN (SELECT z FROM g2)) ORDER BY 1 LIMIT 1) FROM g1;
SELECT ((g1.x, g1.y) NOT IN (SELECT x, z FROM g2)) FROM g1 ORDER BY 1;
-- the first row of a correlated query
SELECT g1.x, (SELECT z FROM g2 WHERE g2.x >= coalesce(g1.x, 0) ORDER BY z DESC LIMIT 1) FROM g1 ORDER BY 1;
SELECT g1.x, (SELECT nullif(z, 'v') AS n FROM g2 WHERE g2.x >= coalesce(g1.x, 0) ORDER BY 1 DESC LIMIT 1) FROM g1 ORDER BY 1;
SELECT g1.x, (SELECT g2.x > 1 FROM g2 WHERE g2.x >= coalesce(g1.x, 0) ORDER BY 1 LIMIT 1) FROM g1 ORDER BY 1;
-- an outer column as a condition
SELECT DISTINCT a.t FROM (VALUES (0, false)) AS b(x, c), LATERAL (SELECT g2.z FROM g2 WHERE b.c) AS a(t);
-- an ordered aggregate in a correlated query
SELECT (SELECT array_agg(g2.x ORDER BY g2.x DESC) FROM g2 WHERE g1.y <> g2.z) FROM g1;
-- sub-queries in ON
SELECT g1.x, g2.x FROM g1 JOIN g2 ON (SELECT true FROM g2 c WHERE c.x = g2.x AND g1.x <= c.x) ORDER BY 1, 2;
SELECT g1.x, g2.x FROM g1 LEFT JOIN g2 ON (SELECT true FROM g2 c WHERE c.x = g2.x AND g1.x <= c.x) ORDER BY 1, 2;
SELECT g1.x, g2.x FROM g1 LEFT JOIN g2 ON g1.x IN (SELECT c.x FROM g2 c WHERE c.x <= g2.x) ORDER BY 1, 2;
-- LATERAL behind a comma and before a join
SELECT g1.x, l.t, c.x FROM g1, LATERAL (SELECT g1.y) AS l(t) CROSS JOIN g2 AS c ORDER BY 1, 3;
-- types
SELECT ntile(2) OVER (ORDER BY x), x FROM g1 ORDER BY 1, 2;
SELECT CASE WHEN x = 1 THEN y END, coalesce(y, 'a'), CASE WHEN x = 1 THEN y ELSE y END FROM g1 ORDER BY 2;
SELECT 1 IN (SELECT ARRAY['a']);
SELECT sign('NaN'::float8), sign('-0'::float8), sign(-2.5::float8);
-- numbers and arrays
SELECT ((0 / 2.0) % 10) ^ 3, 0.00 ^ 2, 0.0 ^ 0;
SELECT array_fill(0, ARRAY[NULL]::int[]);
SELECT chr(-1);
-- rows with a NULL in a list of rows: each outer row once, unknown only where no column differs
SELECT g1.x FROM g1 WHERE (g1.x, g1.y) NOT IN (SELECT x, z FROM g2) ORDER BY 1;
SELECT g1.x FROM g1 WHERE (g1.x, g1.y) NOT IN (SELECT x, z FROM g2 WHERE g2.x <= g1.x) ORDER BY 1;
SELECT x, (x, y) IN (SELECT a, b FROM (VALUES (1, NULL), (NULL, 'p')) AS v(a, b)) FROM g1 ORDER BY 1, 2;
SELECT max(x), (max(x), 3) NOT IN (SELECT x, x FROM g2) FROM g1 GROUP BY y ORDER BY 1;
-- correlated by NULL, beside one that is not
SELECT g1.x, (SELECT count(*) FROM g2 WHERE g2.x = g1.x), (SELECT count(*) FROM g2 WHERE nullif(g2.x, 3) IS NOT DISTINCT FROM g1.x) FROM g1 ORDER BY 1;
-- a filter over a column that is not delivered, below an outer join
SELECT (SELECT 7 FROM g2 WHERE false LIMIT 1) FROM g1 WHERE x = 1;
SELECT g2.x FROM g1 LEFT JOIN g2 ON false WHERE g1.x = 2;
-- LATERAL in a join on the right of another
SELECT g1.x, l.k FROM g1 JOIN (g2 CROSS JOIN LATERAL (SELECT g2.x + 1 AS k) AS l) ON g1.x = l.k - 1;
SELECT g1.x, l.* FROM g1 JOIN (g2 LEFT JOIN LATERAL (SELECT g2.z AS k, g2.x) AS l ON l.x = 3) ON l.x > g1.x ORDER BY 1, 2;
-- a window function below HAVING
SELECT x FROM g1 GROUP BY x HAVING x IN (SELECT row_number() OVER (ORDER BY z) FROM g2) ORDER BY 1;
-- the types of NULLIF, GREATEST, LEAST, LAG
SELECT nullif(y, 'a') AS a, greatest(y, 'a') AS b, least(y, 'a'::text) AS c, lag(y) OVER () AS d, lag(x, 1, 2.5) OVER (ORDER BY x) AS e, nullif(1, 1.5) AS f, nullif(1, 2::int8) AS g FROM g1 WHERE x = 1;
SELECT nullif(x, 1), x FROM g1 ORDER BY 2;
-- arrays of several dimensions
SELECT array_remove('{{1,2}}'::int[], 1);
SELECT array_position('{{1,2}}'::int[], 1);
SELECT array_positions('{{1,2}}'::int[], 1);
SELECT array_position(ARRAY[1,2], 1, NULL);
SELECT array_append('{{1,2}}'::int[], 1);
SELECT 1 || '{{1,2}}'::int[];
SELECT '{1}'::int[] || '{{{1}}}'::int[];
SELECT trim_array('{{1,2},{3,4}}'::int[], 1), trim_array('[3:4]={1,2}'::int[], 1), array_remove('[3:5]={1,2,3}'::int[], 2);
-- columns of one name
(SELECT x, x FROM g1 UNION SELECT x, 2 FROM g2) ORDER BY 1, 2;
SELECT 1 AS c, 2 AS c UNION SELECT 3, 1 ORDER BY c;
SELECT * FROM (SELECT 1 AS c, 2 AS c) AS q;
SELECT c FROM (SELECT 1 AS c, 2 AS c) AS q;
SELECT row_to_json(q) FROM (SELECT 1 AS c, 2 AS c) AS q;
WITH q AS (SELECT 1, 2) SELECT * FROM q;
SELECT x, x FROM g1 ORDER BY x DESC;
SELECT x AS a, y AS a FROM g1 ORDER BY a;
-- ELSE comes first among the types of CASE; modifiers stay where all have them
SELECT CASE WHEN true THEN y ELSE z END AS a, CASE WHEN true THEN z ELSE y END AS b, CASE WHEN true THEN y ELSE 'a'::varchar(5) END AS c, CASE WHEN true THEN ARRAY[y] ELSE ARRAY[z] END AS d, coalesce(y, z) AS e, coalesce(y, 'a'::varchar(5)) AS f FROM g1, g2 WHERE g1.x = 1 AND g2.x = 1;
SELECT y FROM g1 UNION SELECT z FROM g2 ORDER BY 1;
SELECT CASE WHEN true THEN 1 ELSE 'a'::text END;
-- JSON shows times in the zone of the session
SET TIME ZONE 'America/New_York';
SELECT json_agg(t), jsonb_agg(t), json_object_agg(t, t), jsonb_object_agg(1, t), json_agg(ROW(t)) FROM (VALUES ('2020-01-01 00:00Z'::timestamptz)) AS v(t);
SELECT json_build_object(t, 1, 1.50, 2, true, 3), jsonb_build_object(t, 1, 1.50, 2) FROM (VALUES ('2020-01-01 00:00Z'::timestamptz)) AS v(t);
SELECT json_build_object(ARRAY[1], 1);
SELECT json_agg(t) OVER () FROM (VALUES ('2020-01-01 00:00Z'::timestamptz)) AS v(t);
RESET TIME ZONE;
SELECT l.* FROM g1 LEFT JOIN LATERAL (SELECT (SELECT g1.y FROM g2 ORDER BY 1 LIMIT 1), g1.x, (SELECT g1.x FROM g2 ORDER BY 1 LIMIT 1) FROM generate_series(1, 2)) AS l(a, b, c) ON true ORDER BY 1;
-- which row a sub-query reads: after GROUP BY, two levels up, in what is compared, on the left of LATERAL
SELECT (SELECT count(*) FROM g2 WHERE g2.x >= b.x AND a.y <> g2.z) FROM g1 AS a FULL JOIN g2 AS b ON false GROUP BY a.y, b.x ORDER BY 1;
SELECT CASE WHEN b.z NOT IN (SELECT 'u'::text FROM g2 WHERE length(b.z) >= a.x) THEN 1 ELSE 2 END FROM g1 AS a JOIN g2 AS b ON true GROUP BY b.z, b.x, a.x ORDER BY 1;
SELECT 'a' >= ANY (SELECT b.y FROM g2 HAVING b.x > b.x) FROM g1 AS a JOIN g1 AS b ON a.x = b.x GROUP BY b.x, b.y;
SELECT ((SELECT g1.x FROM g2 ORDER BY 1 DESC NULLS LAST LIMIT 1) <> ALL (SELECT g2.x FROM g2)) FROM g1 ORDER BY 1;
SELECT x FROM g1 WHERE (SELECT max(x) FROM g2 WHERE g2.x = g1.x) IN (SELECT x FROM g2 WHERE g2.x = g1.x);
SELECT x, (SELECT (SELECT count(*) FROM g1 AS c WHERE c.x <= g1.x AND c.x <= g2.x) FROM g2 WHERE g2.x >= g1.x ORDER BY 1 LIMIT 1) FROM g1 ORDER BY 1;
SELECT * FROM g1 AS a, LATERAL (SELECT * FROM g2 AS b, LATERAL (SELECT (SELECT a.x + b.x + count(*) FROM g2 AS q WHERE q.x < a.x) AS s) AS c) AS d ORDER BY 1, 3;
SELECT * FROM g1 LEFT JOIN (g2 CROSS JOIN LATERAL (SELECT g2.x + 1 AS k) AS l) ON g1.x = l.k - 1 ORDER BY 1;
SELECT * FROM g1 FULL JOIN (g2 LEFT JOIN LATERAL (SELECT g2.x + 1 AS k) AS l ON k > 2) ON g1.x = l.k - 1 ORDER BY 1, 3;
SELECT * FROM g1, LATERAL (SELECT g2.z, g1.x + 1 AS k FROM g2 WHERE EXISTS (SELECT 1 FROM g1 AS c WHERE c.x = g2.x AND c.x = g1.x)) AS l;
-- what Calcite's decorrelation gets wrong: conditions on the outer row alone; NULL before IN over no rows
SELECT g1.x, l.* FROM g1 LEFT JOIN LATERAL (SELECT (SELECT max(b.z) FROM g2 AS b WHERE ROW(g1.x, b.z) IS NULL), count(*) FROM g2 AS a WHERE a.x <= CASE WHEN g1.y = 'q' THEN 5 END) AS l ON true ORDER BY 1;
SELECT a.x FROM g1 AS a JOIN g1 AS b ON a.x = b.x WHERE NULL::int NOT IN (SELECT b.x FROM g2 WHERE NULL::bool) ORDER BY 1;
SELECT * FROM (g1 JOIN g2 ON g1.x = g2.x) AS j(k) ORDER BY 1, 2, 3, 4;
SELECT g1.x FROM (g1 CROSS JOIN g2) AS j;
SELECT string_agg(z, ',' ORDER BY (SELECT max(b.x) FROM g2 AS a CROSS JOIN g1 AS b WHERE b.x <> g2.x)) FILTER (WHERE true) FROM g2;
WITH q AS (SELECT 1) (SELECT x, x FROM g1 EXCEPT SELECT 1, 1) ORDER BY 1, 2;
SELECT to_char(interval '-1 day', 'DD DDD HH24:MI:SS'), to_char(interval '-13 mons -2 days -3:04:05', 'YYYY YYY YY Y MM DD DDD HH24:MI:SS'), to_char(interval '5 days', 'DD DDD FMDD'), to_char(interval '-100 days', 'DD');
DROP TABLE g1, g2;
WITH RECURSIVE r(x) AS (SELECT 1 UNION ALL SELECT x + 1 FROM r WHERE x < 6) SELECT count(*) FROM r AS a CROSS JOIN LATERAL (SELECT a.x FROM r AS b) AS c;
WITH RECURSIVE r(x) AS (SELECT 1 UNION SELECT x + 1 FROM r WHERE x < 4) SELECT a.x, (SELECT sum(b.x) FROM r AS b WHERE b.x <= a.x) FROM r AS a ORDER BY 1;
WITH RECURSIVE r(x) AS (SELECT 1 UNION ALL SELECT x + 1 FROM r WHERE x < 3), s(y) AS (SELECT 10 UNION ALL SELECT y + x FROM s, r WHERE y < 13) SELECT y, count(*) FROM s GROUP BY y ORDER BY y;
SELECT to_char(date '0001-01-01' - 1, 'IYYY-IW-ID IYY YYYY'), to_char(date '0001-01-01' - 800, 'IYYY-IW-ID I YYYY');
CREATE TABLE g3 (x int, y int);
SELECT 0 IN (SELECT 2 FROM g3 AS a WHERE a.y > (SELECT max(b.x) FROM g3 AS b WHERE b.y = a.y)), 0 IN (SELECT 0 FROM g3 AS a WHERE a.y > (SELECT max(b.x) FROM g3 AS b WHERE b.y = a.y)), EXISTS (SELECT 1 FROM g3 AS a WHERE a.y > (SELECT max(b.x) FROM g3 AS b WHERE b.y = a.y));
INSERT INTO g3 VALUES (1, 2), (3, 1);
SELECT 0 IN (SELECT 2 FROM g3 AS a WHERE a.y > (SELECT max(b.x) FROM g3 AS b WHERE b.y = a.y)), 0 IN (SELECT 0 FROM g3 AS a WHERE a.y > (SELECT max(b.x) FROM g3 AS b WHERE b.y = a.y)), EXISTS (SELECT 1 FROM g3 AS a WHERE a.y > (SELECT max(b.x) FROM g3 AS b WHERE b.y = a.y));
SELECT 1 WHERE 0 IN (SELECT 0 FROM g3 AS a WHERE a.y > 5 AND a.y > (SELECT max(b.x) FROM g3 AS b WHERE b.y = a.y));
DROP TABLE g3;
