-- section: DISTINCT ON among other clauses
CREATE TABLE t (id int PRIMARY KEY, a int, b text);
INSERT INTO t VALUES (1, 10, 'x'), (2, 20, 'y'), (3, 30, 'x'), (4, NULL, 'z');
CREATE TABLE u (id int PRIMARY KEY, t_id int, a int);
INSERT INTO u VALUES (1, 1, 5), (2, 1, 25), (3, 2, 7);
WITH q AS (SELECT * FROM t) SELECT DISTINCT ON (b) b, a FROM q ORDER BY b, a DESC;
(WITH q AS (SELECT * FROM t) SELECT DISTINCT ON (b) b, a FROM q) ORDER BY b, a DESC;
WITH q AS (SELECT * FROM t) SELECT b FROM q ORDER BY b FETCH FIRST 1 ROW WITH TIES;
WITH q AS (SELECT 1) SELECT id FROM t GROUP BY id ORDER BY a DESC;
WITH q AS (SELECT 1) SELECT b FROM t FULL JOIN u USING (id) ORDER BY id + 1 DESC;
SELECT DISTINCT ON (b) * FROM t ORDER BY 3, 2 DESC;
SELECT DISTINCT ON (t.id) * FROM t JOIN u ON u.t_id = t.id ORDER BY t.id, u.a DESC;
SELECT DISTINCT ON (id) id, b FROM t JOIN (SELECT t_id AS id, a AS n FROM u) v USING (id) ORDER BY id, n;
SELECT id, (SELECT DISTINCT ON (t_id) u2.a FROM u u2 WHERE t_id = t.id ORDER BY t_id, u2.a DESC) FROM t JOIN u USING (id) ORDER BY 1;
UPDATE t SET (a, b) = (SELECT DISTINCT ON (t_id) a, 'w' FROM u WHERE t_id = 1 ORDER BY t_id, a DESC) WHERE id = 4 RETURNING *;
WITH q AS (SELECT DISTINCT ON (b) b FROM t) UPDATE u SET a = a WHERE id = 1 RETURNING (SELECT count(*) FROM q);
SELECT DISTINCT ON (b) id FROM t ORDER BY a;
SELECT DISTINCT ON (b, id) id FROM t ORDER BY b, a, id;
SELECT DISTINCT ON (b, id) id FROM t ORDER BY t.id, b, a;
-- section: stars over columns of one name
WITH q AS (SELECT * FROM t JOIN u ON u.t_id = t.id) SELECT b FROM q ORDER BY 1;
WITH q AS (SELECT * FROM t JOIN u ON u.t_id = t.id) SELECT * FROM q ORDER BY 4;
WITH q AS (SELECT * FROM t JOIN u ON u.t_id = t.id) SELECT id FROM q;
SELECT *, count(*) OVER () FROM (SELECT * FROM (SELECT t.*, u.* FROM t, u WHERE t_id = t.id) p) q ORDER BY 4;
SELECT *, count(*) OVER () FROM (SELECT * FROM t, u, jsonb_each('{"k": 1}') e WHERE t_id = t.id) q ORDER BY 4;
-- section: aggregates of an outer query
SELECT (SELECT sum(t.a)) FROM t;
SELECT b, (SELECT count(*) FROM u WHERE u.a < max(t.a)) FROM t GROUP BY b ORDER BY b;
SELECT b FROM t GROUP BY b HAVING EXISTS (SELECT 1 FROM u WHERE u.a > min(t.a)) ORDER BY count(*), 1;
SELECT id % 2, sum(count(*)) OVER (), (SELECT max(a) FROM u WHERE a <= avg(t.a)) FROM t GROUP BY id % 2 ORDER BY 1;
SELECT b AS name, (SELECT string_agg(b, '' ORDER BY t.id) || count(*) FROM u) FROM t GROUP BY 1 ORDER BY name;
SELECT (SELECT count(*) FILTER (WHERE t.a > 10) FROM u WHERE id = 1) FROM t;
SELECT (SELECT max((SELECT u.a FROM u WHERE u.id = t.id))) FROM t;
SELECT b, (SELECT grouping(b)) FROM t GROUP BY ROLLUP (b) ORDER BY 1;
SELECT id, (SELECT sum(t.a + u.a) FROM u) FROM t ORDER BY 1;
SELECT id, (SELECT sum(a) FROM u) FROM t ORDER BY 1;
SELECT id, (SELECT sum(t.a)) FROM t;
SELECT id, b, (SELECT sum(t.a)) FROM t GROUP BY id ORDER BY id;
-- section: GROUP BY DISTINCT and rare syntax
SELECT b, a, count(*) FROM t GROUP BY DISTINCT ROLLUP (b, a), CUBE (b) ORDER BY 1, 2;
SELECT b FROM t GROUP BY DISTINCT b, b ORDER BY 1;
SELECT count(*) FROM t GROUP BY DISTINCT GROUPING SETS ((), ());
SELECT U&'\00E4' IS NORMALIZED, U&'\00E4' IS NOT NFD NORMALIZED, is_normalized('a', 'NFKC');
SELECT ARRAY[1, 'NaN']::float8[], ARRAY['abcd', NULL]::varchar(2)[], ARRAY[[1, 'inf'], [2, 3]]::float4[];
-- section: names in WHEN NOT MATCHED
MERGE INTO t USING (VALUES (9, 90)) AS s (id, a) ON t.id = s.id WHEN NOT MATCHED AND a > 0 THEN INSERT VALUES (id, a + (SELECT max(a) FROM u));
SELECT * FROM t WHERE id = 9;
MERGE INTO t USING (VALUES (8)) AS s (id) ON t.id = s.id WHEN NOT MATCHED THEN INSERT VALUES (s.id, t.a);
MERGE INTO t USING (VALUES (8)) AS s (id) ON t.id = s.id WHEN NOT MATCHED THEN INSERT VALUES (s.id, a);
-- section: ties, whole rows and conflicts
SELECT DISTINCT t.b, t.id % 2 FROM t ORDER BY t.id % 2 DESC, t.b FETCH FIRST 2 ROWS WITH TIES;
SELECT b FROM t UNION ALL SELECT 'w' ORDER BY 1 FETCH FIRST 1 ROW WITH TIES;
SELECT DISTINCT ON (s::text) s::text, count(*) OVER (PARTITION BY s) FROM (SELECT b FROM t) s ORDER BY 1;
SELECT * FROM (SELECT t.*, u.* FROM t JOIN u USING (id)) q ORDER BY 1;
CREATE VIEW renamed AS SELECT * FROM (t JOIN (SELECT id FROM u) v ON t.id = v.id) AS j (k);
SELECT * FROM renamed ORDER BY 1;
CREATE TABLE people (mail text, gone bool);
CREATE UNIQUE INDEX ON people (lower(mail)) WHERE NOT gone;
INSERT INTO people VALUES ('a', false);
INSERT INTO people VALUES ('A', false) ON CONFLICT ((lower("people"."mail"))) WHERE mail > '' AND (NOT "gone") DO NOTHING;
INSERT INTO people VALUES ('A', false) ON CONFLICT (lower(mail)) WHERE mail > '' DO NOTHING;
INSERT INTO people VALUES ('A', false) ON CONFLICT (upper(mail)) WHERE NOT gone DO NOTHING;
-- section: INSERT of a query that groups and orders
CREATE TABLE s (a int, b text, d date);
INSERT INTO s SELECT id / 4.0, 'q' FROM u GROUP BY 1;
INSERT INTO s SELECT id / 4.0 AS k, 'r' AS c FROM u GROUP BY k, c;
INSERT INTO s SELECT DISTINCT ON (1) id / 4.0, 's' FROM u;
INSERT INTO s SELECT id, id, '2020-01-02' FROM u ORDER BY a DESC LIMIT 1;
INSERT INTO s WITH q AS (SELECT 7 AS n) SELECT n, NULL, '2020-01-03' FROM q;
INSERT INTO s (d, a, b) SELECT '2020-01-04', q.* FROM (SELECT 8, 't') q;
SELECT * FROM s ORDER BY b, a;
-- section: queries in parentheses and in ARRAY
(SELECT id FROM u LIMIT 2) ORDER BY id DESC;
WITH q AS (SELECT 1) (SELECT id FROM u ORDER BY id DESC) OFFSET 1;
(SELECT id FROM u ORDER BY id) ORDER BY a;
(SELECT id FROM u LIMIT 1) LIMIT 2;
SELECT id, ARRAY(WITH q AS (SELECT a FROM u WHERE t_id = t.id) SELECT a FROM q ORDER BY a DESC) FROM t ORDER BY 1;
SELECT ARRAY(SELECT 1 UNION SELECT 1), ARRAY(VALUES (1), (2)), ARRAY(SELECT 1 UNION SELECT 2 ORDER BY 1 DESC);
-- section: names of results and of merged columns
SELECT id % 2 AS id, count(*), (SELECT max(u.a)) FROM u GROUP BY id ORDER BY 1, 3;
SELECT id % 2 AS id, unnest(array_agg(a ORDER BY a)), count(*) FROM u GROUP BY id ORDER BY 1, 2;
SELECT -id AS id FROM t JOIN u USING (id) ORDER BY id DESC;
SELECT -id AS id FROM t FULL JOIN u USING (id) ORDER BY id NULLS FIRST;
SELECT DISTINCT ON (id) id % 2 AS id FROM t JOIN u USING (id) ORDER BY id;
SELECT id, z FROM t JOIN u USING (id), LATERAL (SELECT id + 1 AS z) l ORDER BY 1;
SELECT (SELECT id FROM u v ORDER BY id DESC LIMIT 1), (SELECT -a AS id FROM (SELECT a FROM u) v ORDER BY id LIMIT 1) FROM t JOIN u USING (id);
SELECT (SELECT count(*) FROM unnest(ARRAY[1, 2]) x WHERE x >= id) FROM t JOIN u USING (id) ORDER BY 1;
SELECT (SELECT max(key) FROM jsonb_each('{"z": 1}')) FROM (SELECT 'k' AS key) a JOIN (SELECT 'k' AS key) b USING (key);
-- section: DISTINCT ON after windows and sets
SELECT DISTINCT ON (t_id) t_id, rank() OVER (ORDER BY a) AS r FROM u ORDER BY t_id, r DESC;
SELECT DISTINCT ON (id) id, generate_series(1, id) FROM u ORDER BY id, 2 DESC;
SELECT DISTINCT ON (t_id) t_id, generate_series(1, 3) FROM u ORDER BY t_id, 2;
SELECT id, generate_series(1, 2) FROM u ORDER BY t_id FETCH FIRST 0 ROWS WITH TIES;
-- section: merged columns in RETURNING
UPDATE u SET a = x FROM (SELECT id AS k, a AS x FROM t) p JOIN (SELECT 2 AS k) q USING (k) WHERE t_id = k RETURNING k, x;
DELETE FROM u USING (SELECT id AS k FROM t) p NATURAL JOIN (SELECT 2 AS k) q WHERE t_id = k RETURNING *;
-- section: the reach of WITH, and what is computed once
SELECT * FROM (WITH u AS (SELECT 1 AS id, 2 AS z) SELECT * FROM u) x, (SELECT * FROM t JOIN u USING (id)) y ORDER BY 3;
SELECT * FROM (SELECT (WITH t AS (SELECT 1 AS q) SELECT q FROM t), * FROM t, u WHERE t.id = u.id) s ORDER BY 2;
CREATE SEQUENCE n CACHE 1;
SELECT i, CASE nextval('n') % 4 WHEN 0 THEN 'a' WHEN 1 THEN CASE random() < 2 WHEN false THEN '' WHEN true THEN 'b' END WHEN i % 4 THEN 'c' END FROM generate_series(1, 6) i ORDER BY i;
SELECT count(CASE floor(random() * 3) WHEN 0 THEN 1 WHEN 1 THEN 1 WHEN 2 THEN 1 END) FROM generate_series(1, 3000);
INSERT INTO s (a, b) WITH r AS (SELECT nextval('n') AS v) SELECT x.v, y.v FROM r x, r y RETURNING a, b;
CREATE TABLE drawn AS WITH r AS (SELECT random() AS v) SELECT x.v = y.v AS same FROM r x, r y;
SELECT * FROM drawn;
SELECT * FROM (WITH r AS (SELECT random() AS v) SELECT x.v = y.v FROM r x, r y) q;
SELECT (ARRAY['a', 'b'])[ceil(random() * 0 + 1.5)], (ARRAY[1, 2, 3])[count(*):2.2] FROM u WHERE id = 1;
SELECT sum(id) OVER (ORDER BY id ROWS BETWEEN 9223372036854775807 PRECEDING AND 9223372036854775807 FOLLOWING) FROM u;
-- section: operators within position and substring
SELECT position('a' || 'b' IN 'c' || 'ab'), substring('ab' || 'cd' FROM 2 FOR 2), substring('{"k": "abc"}'::jsonb ->> 'k', 1, 2);
SELECT substring('foo' || 'bar' SIMILAR '%#"o_b' || '#"%' ESCAPE '#'), trim(BOTH 'x' || 'y' FROM 'xya' || 'x'), overlay('ab' || 'c' PLACING 'x' || 'y' FROM 2);
