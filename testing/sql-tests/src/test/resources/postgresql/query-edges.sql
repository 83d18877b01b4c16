-- section: sub-queries in ON
CREATE TABLE a (x int PRIMARY KEY, f float8);
CREATE TABLE b (y int PRIMARY KEY, n numeric);
INSERT INTO a VALUES (0, 0), (1, 1), (2, 2), (3, NULL);
INSERT INTO b VALUES (2, 1), (3, 1.000000000000000000001), (4, NULL);
SELECT x, y FROM a RIGHT JOIN b ON x = (SELECT max(c.x) FROM a c WHERE c.x = y) ORDER BY 1, 2;
SELECT x, y FROM a FULL JOIN b ON x = y AND EXISTS (SELECT FROM b c WHERE c.y = x + b.y) ORDER BY 1, 2;
SELECT a.x, y, c.x FROM a LEFT JOIN (b JOIN a c ON c.x IN (SELECT y - 1)) ON a.x = (SELECT y) ORDER BY 1, 2;
SELECT x, g FROM a FULL JOIN LATERAL generate_series(0, x) g ON true;
MERGE INTO a USING b ON x = y AND (SELECT count(*) > 0 FROM a) WHEN MATCHED THEN UPDATE SET f = f;
CREATE TABLE keyless (k int);
MERGE INTO keyless USING b ON k = y AND (SELECT count(*) > 0 FROM a) WHEN MATCHED THEN DELETE;
-- section: IN and FILTER
SELECT x FROM a WHERE f IN (SELECT n FROM b) ORDER BY 1;
SELECT x FROM a WHERE x = 0 OR x IN (SELECT y / 2 FROM b WHERE y IN (SELECT x FROM a) OR n IS NULL) ORDER BY 1;
SELECT sum(6 / x) FILTER (WHERE x <> 0), count(DISTINCT 6 / x) FILTER (WHERE x > 1) FROM a;
SELECT (SELECT CASE WHEN x > 0 THEN (SELECT CASE WHEN x > 1 THEN (SELECT x + 1) END) END) FROM a ORDER BY x;
SELECT (SELECT x + 1), (SELECT CASE WHEN x > 0 THEN (SELECT CASE WHEN x > 1 THEN (SELECT x + 1) END) END) FROM a ORDER BY x;
SELECT x, count(*) FROM a GROUP BY GROUPING SETS ((), GROUPING SETS (x, GROUPING SETS (()))) ORDER BY 1;
-- section: rows and arrays
SELECT ROW(9, a.*), row_to_json(ROW(x)), ROW() IS NULL FROM a ORDER BY x;
SELECT ARRAY(SELECT ROW(x, f) FROM a ORDER BY x), ARRAY(SELECT ARRAY[x, 1] FROM a ORDER BY x);
SELECT ARRAY[ROW(1, 2)] || ROW(3, 4);
SELECT min(generate_series(1, 3)) FROM a;
UPDATE a SET f = generate_series(1, 2);
DELETE FROM a RETURNING generate_series(1, 2);
-- section: SEARCH and CYCLE
WITH RECURSIVE t (n) AS (SELECT 1 UNION ALL SELECT n * 2 + x FROM t, a WHERE x < 2 AND n < 4) SEARCH DEPTH FIRST BY n SET o SELECT * FROM t ORDER BY o;
WITH RECURSIVE t (n) AS (SELECT 1 UNION ALL SELECT n * 2 + x FROM t, a WHERE x < 2 AND n < 4) SEARCH BREADTH FIRST BY n SET o SELECT * FROM t ORDER BY o;
WITH RECURSIVE t AS (SELECT 1 AS n UNION ALL SELECT r.n % 3 + 1 FROM t r) CYCLE n SET c TO 'y' DEFAULT 'n' USING p SELECT * FROM t ORDER BY p;
WITH RECURSIVE t (n) AS (SELECT 1 UNION ALL SELECT n FROM t) CYCLE m SET c USING p SELECT * FROM t;
WITH RECURSIVE t (n) AS (SELECT 1 UNION ALL SELECT max(n) FROM t) SELECT * FROM t;
WITH RECURSIVE t (n) AS (SELECT 1 UNION ALL SELECT n FROM a LEFT JOIN t ON n = x) SELECT * FROM t;
WITH RECURSIVE t (n) AS (SELECT 1 UNION ALL SELECT t.n FROM t, t u) SELECT * FROM t;
WITH RECURSIVE t (k) AS (SELECT 0 UNION ALL SELECT k + 1 FROM t WHERE k < 4), u AS (INSERT INTO keyless SELECT * FROM t RETURNING *) SELECT * FROM u JOIN keyless USING (k) ORDER BY k;
-- section: views with correlated sub-queries
CREATE VIEW with_queries AS SELECT x, (SELECT count(*) FROM b WHERE y > x) AS c FROM a WHERE x <> (SELECT min(y) FROM b WHERE y >= x) OR EXISTS (SELECT FROM b WHERE y = x + 2);
SELECT * FROM with_queries ORDER BY x;
SELECT y, (SELECT sum(c) FROM with_queries WHERE x < y) FROM b ORDER BY y;
SELECT * FROM with_queries v, LATERAL (SELECT c FROM with_queries w WHERE w.x = v.x + 1) l ORDER BY x;
SELECT (SELECT max(v) FROM (VALUES ((SELECT x + 1)), (2)) l (v)) FROM a ORDER BY x;
-- section: rare corners
SELECT * FROM generate_series(1, 2) s(i), LATERAL (VALUES ((SELECT s.i + 1)), (s.i + 101), (NULL)) v ORDER BY 1, 2;
SELECT (SELECT sum(x) FROM (VALUES ((SELECT i + 1)), (i)) v(x)) FROM generate_series(1, 2) i ORDER BY 1;
WITH RECURSIVE x(n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM x WHERE n IN (SELECT * FROM x)) SELECT * FROM x;
SELECT power(-1::float8, 'inf'), power(-1::numeric, 'inf'), to_char(date '0097-02-16 BC', 'CC');
