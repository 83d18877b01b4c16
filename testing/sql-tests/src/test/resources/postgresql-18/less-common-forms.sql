-- section: parts of columns from a query
CREATE TYPE place AS (city text, codes int[]);
CREATE TABLE parts (id int DEFAULT 7, a int[], p place, ps place[]);
INSERT INTO parts (id, a[1], a[2]) SELECT n, n * 10, '5' FROM generate_series(1, 2) n;
INSERT INTO parts (p.city, id, p.codes[3]) SELECT 'Bonn', 3, (SELECT max(id) FROM parts);
INSERT INTO parts (ps[1].city, ps[2].codes[1], a[2:3]) SELECT NULL, count(*), '{8,9}' FROM parts RETURNING *;
INSERT INTO parts (id, a[1]) SELECT 8, generate_series(1, 2) UNION ALL SELECT 9, 3;
INSERT INTO parts (id, a[1]) SELECT 10, generate_series(1, 2);
INSERT INTO parts (id, a[1]) VALUES (12, 1), (11, 2) ORDER BY 1 LIMIT 1;
SELECT * FROM parts ORDER BY id, a;
INSERT INTO parts (a[1], a[2]) SELECT 1;
INSERT INTO parts (a[1]) SELECT 1, 2;
INSERT INTO parts (a[1]) SELECT true;
INSERT INTO parts (a[n]) SELECT n FROM generate_series(1, 2) n;
-- section: plans of cursors and new tables
DO $$ BEGIN EXECUTE 'EXPLAIN DECLARE c SCROLL CURSOR WITH HOLD FOR SELECT * FROM parts'; END $$;
DO $$ BEGIN EXECUTE 'EXPLAIN ANALYZE DECLARE c CURSOR FOR SELECT * FROM parts WHERE id = $1' USING 1; END $$;
DO $$ BEGIN EXECUTE 'EXPLAIN CREATE TABLE planned (x) AS SELECT id FROM parts WITH DATA'; END $$;
DO $$ BEGIN EXECUTE 'EXPLAIN SELECT id INTO planned FROM parts'; END $$;
DO $$ BEGIN EXECUTE 'EXPLAIN CREATE MATERIALIZED VIEW planned AS TABLE parts'; END $$;
DO $$ BEGIN EXECUTE 'EXPLAIN CREATE TABLE planned AS TABLE missing'; END $$;
SELECT to_regclass('planned'), (SELECT count(*) FROM pg_cursors WHERE name = 'c');
-- section: a merged column that only the right side has in its type
CREATE TABLE narrow (k int2, x int);
CREATE TABLE wide (k int8, y int);
INSERT INTO narrow VALUES (1, 1), (2, 2);
INSERT INTO wide VALUES (2, 20), (3, 30);
CREATE VIEW met AS SELECT * FROM narrow JOIN wide USING (k);
SELECT pg_get_viewdef('met', true);
ALTER TABLE wide RENAME k TO key;
SELECT * FROM met;
-- section: the first spelling of aggregates
CREATE AGGREGATE total (basetype = int4, sfunc1 = int4pl, stype1 = int4, initcond1 = '100');
CREATE AGGREGATE tally (basetype = 'ANY', sfunc = int8inc, stype = int8, initcond = '0');
SELECT total(x), tally(*) FROM narrow;
CREATE AGGREGATE nothing (sfunc = int8inc, stype = int8, initcond = '0');
-- section: deferrable transactions
BEGIN READ ONLY DEFERRABLE;
SHOW transaction_deferrable;
COMMIT AND CHAIN;
SHOW transaction_deferrable;
COMMIT;
SHOW transaction_deferrable;
SET default_transaction_deferrable = on;
SHOW transaction_deferrable;
BEGIN NOT DEFERRABLE;
SHOW transaction_deferrable;
ROLLBACK;
RESET default_transaction_deferrable;
-- section: a row as a partition key
CREATE TABLE by_row (a int, b int) PARTITION BY LIST ((ROW(a, b)));
-- section: a literal in a call that has the name of its type
SELECT cidr('10.1.0.0/16'), date('2026-03-04'), int4('12'), point('1,2'), box('(1,2),(3,4)'), text('a'), name('b'), "char"('xy'), bpchar('abc'), "numeric"('1.50');
SELECT cidr('10.1.2.3/16');
SELECT cidr('10.1.2.3/16'::inet), circle('<(0,0),2>'), polygon('((0,0),(1,1),(1,0))'), "time"('10:30'), "interval"('2 days');
CREATE VIEW literals AS SELECT cidr('10.1.0.0/16') AS c, date('2026-03-04') AS d;
SELECT pg_get_viewdef('literals');
SELECT * FROM literals;
-- section: a column definition list for the fields of an argument
SELECT * FROM json_populate_record(ROW(1, 'x'::text), '{"f1": 5}') AS t(n int, s text);
SELECT * FROM jsonb_populate_recordset(ROW(1, 2), '[{"f1": 5}, {"f2": 6}]') AS t(a int, b int);
SELECT * FROM jsonb_populate_recordset(ROW(1, 2), '[{}]') AS t(a int, b text);
SELECT * FROM jsonb_populate_recordset(ROW(1), '[{}]') AS t(a int, b int);
SELECT * FROM jsonb_populate_record(NULL::place, '{}') AS t(city text, codes int[]);
SELECT t.* FROM (VALUES (ROW(1, true))) v(r), coalesce(r) AS t(n int, b bool);
SELECT * FROM coalesce(1) AS t(n int);
SELECT json_populate_record(NULL::record, '{"a": 1}');
SELECT jsonb_populate_recordset(NULL::record, '[]');
SELECT json_object('{{a,b},{c,d}}', '{{1,2},{3,4}}');
-- section: a cursor without SCROLL goes back among a few rows
BEGIN;
DECLARE few CURSOR FOR SELECT n FROM generate_series(1, 5) n;
FETCH 3 FROM few;
FETCH PRIOR FROM few;
FETCH LAST FROM few;
MOVE BACKWARD ALL IN few;
FETCH ALL FROM few;
DECLARE held CURSOR WITH HOLD FOR SELECT n FROM generate_series(1, 100000) n;
FETCH 2 FROM held;
COMMIT;
FETCH ABSOLUTE 90000 FROM held;
FETCH FIRST FROM held;
CLOSE held;
BEGIN;
DECLARE many CURSOR FOR SELECT n FROM generate_series(1, 100000) n;
MOVE 50000 IN many;
-- differs: without SCROLL, a cursor keeps only a small result
FETCH PRIOR FROM many;
ROLLBACK;
BEGIN;
DECLARE many CURSOR FOR SELECT n FROM generate_series(1, 100000) n;
-- differs: the same from the end
FETCH ABSOLUTE -3 FROM many;
ROLLBACK;
BEGIN;
DECLARE locking CURSOR FOR SELECT x FROM narrow ORDER BY x FOR UPDATE;
FETCH 2 FROM locking;
FETCH PRIOR FROM locking;
ROLLBACK;
-- section: a multirange type lives as long as its range type
-- differs: the range type would lose its multirange type at the end of the session
CREATE TYPE lasting AS RANGE (subtype = int4, multirange_type_name = pg_temp.passing);
