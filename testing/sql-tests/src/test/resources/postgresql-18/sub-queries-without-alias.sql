-- section: sub-queries without an alias
CREATE TABLE t (id int PRIMARY KEY, v int);
INSERT INTO t SELECT * FROM (VALUES (1, 10), (2, 20), (3, 30));
SELECT * FROM (SELECT 1 AS a), (SELECT 2 AS b), (VALUES (3, 'x'));
SELECT id, twice FROM t, LATERAL (SELECT v * 2 AS twice) ORDER BY id;
SELECT * FROM (SELECT id FROM t) LEFT JOIN (SELECT 2 AS id, 'two' AS name) USING (id) ORDER BY id;
SELECT * FROM ((SELECT 1 AS a) CROSS JOIN (SELECT 2 AS b)) AS j;
SELECT * FROM ((SELECT 1 AS a));
SELECT * FROM (SELECT * FROM (SELECT 1 AS a) WHERE a > 0) WHERE EXISTS (SELECT FROM (SELECT a));
SELECT a FROM (SELECT 1 AS a), (SELECT 2 AS a);
SELECT unnamed_subquery.a FROM (SELECT 1 AS a);
SELECT unnamed_subquery FROM (SELECT 1 AS a);
SELECT unnamed_subquery.id, a FROM (SELECT 1 AS a), t AS unnamed_subquery ORDER BY 1;
SELECT a, count(*) FROM (SELECT 1 AS a);
SELECT * FROM (SELECT 1) (a);
-- section: locks
SELECT * FROM (SELECT * FROM t WHERE id = 1) FOR UPDATE;
SELECT * FROM (SELECT * FROM t WHERE id = 1) FOR UPDATE OF unnamed_subquery;
SELECT * FROM (SELECT count(*) FROM t), t AS unnamed_subquery WHERE id = 1 FOR UPDATE OF unnamed_subquery;
-- section: sources of changes
UPDATE t SET v = n FROM (SELECT 1 AS k, 11 AS n) WHERE id = k RETURNING *;
DELETE FROM t USING (VALUES (2)) WHERE id = column1 RETURNING *;
MERGE INTO t USING (VALUES (3, 33), (4, 44)) ON id = column1
  WHEN MATCHED THEN UPDATE SET v = column2 WHEN NOT MATCHED THEN INSERT VALUES (column1, column2);
SELECT * FROM t ORDER BY id;
-- section: stored definitions
CREATE VIEW v AS SELECT * FROM (SELECT 1 AS a), (SELECT 2 AS b), t, LATERAL (SELECT id + b AS c);
SELECT * FROM v ORDER BY id;
SELECT pg_get_viewdef('v');
CREATE VIEW same AS SELECT a, id FROM (SELECT 1 AS a), t AS unnamed_subquery FOR UPDATE;
SELECT * FROM same ORDER BY id;
CREATE FUNCTION f() RETURNS bigint RETURN (SELECT count(*) FROM (SELECT FROM t));
SELECT f();
CREATE TABLE s (id int);
CREATE POLICY p ON s USING (id IN (SELECT column1 FROM (VALUES (1), (2))));
SELECT qual FROM pg_policies WHERE tablename = 's';
