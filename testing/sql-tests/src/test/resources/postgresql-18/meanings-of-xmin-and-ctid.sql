-- The values of xmin and ctid differ between servers, so the statements only compare them.
-- section: each version of a row has its own ctid
BEGIN;
CREATE TABLE fee (amount int);
CREATE TABLE bill (id int PRIMARY KEY, amount int);
INSERT INTO fee VALUES (100), (200);
INSERT INTO bill VALUES (1, 100), (2, 200);
CREATE TABLE todo AS SELECT ctid AS place FROM fee;
CREATE TABLE due AS SELECT ctid AS place FROM bill;
UPDATE fee SET amount = amount + 1 WHERE ctid IN (SELECT place FROM todo);
UPDATE fee SET amount = amount + 1 WHERE ctid IN (SELECT place FROM todo);
DELETE FROM bill WHERE id = 1;
INSERT INTO bill VALUES (1, 100);
UPDATE bill SET amount = amount + 1 WHERE ctid IN (SELECT place FROM due) RETURNING id, old.ctid = new.ctid AS same_place, old.xmin = new.xmin AS same_writer;
TRUNCATE due;
WITH u AS (INSERT INTO bill VALUES (1, 0), (3, 0) ON CONFLICT (id) DO UPDATE SET amount = 7 RETURNING ctid) INSERT INTO due SELECT * FROM u;
WITH m AS (MERGE INTO bill USING (VALUES (2), (4)) v(k) ON id = k WHEN MATCHED THEN UPDATE SET amount = 8 WHEN NOT MATCHED THEN INSERT VALUES (k, 9) RETURNING bill.ctid) INSERT INTO due SELECT * FROM m;
SELECT id FROM bill JOIN due ON bill.ctid = place ORDER BY 1;
DO $$
DECLARE place tid; other tid;
BEGIN
  INSERT INTO fee VALUES (300) RETURNING ctid INTO place;
  FOR i IN 1..300 LOOP
    UPDATE fee SET amount = amount + 1 WHERE ctid = place RETURNING ctid INTO other;
    UPDATE fee SET amount = -1 WHERE ctid = place;
    place := other;
  END LOOP;
END $$;
SELECT count(DISTINCT xmin::text) FROM fee;
COMMIT;
SELECT amount FROM fee ORDER BY 1;
-- section: a savepoint has its own xmin
BEGIN;
UPDATE bill SET amount = 0 WHERE id = 1;
SAVEPOINT one;
UPDATE bill SET amount = 0 WHERE id = 2;
RELEASE one;
UPDATE bill SET amount = 0 WHERE id = 3;
SAVEPOINT two;
ROLLBACK TO two;
UPDATE bill SET amount = 0 WHERE id = 4;
COMMIT;
SELECT array_agg(id ORDER BY id) FROM bill GROUP BY xmin::text ORDER BY 1;
INSERT INTO bill VALUES (4, 0), (5, 0) ON CONFLICT (id) DO UPDATE SET amount = 1 RETURNING id, xmax = xmin AS replaced, xmax::text::int > 0 AS updated;
UPDATE bill SET amount = 2 WHERE xmin::text::bigint = (SELECT xmin::text::int FROM bill WHERE id = 5) RETURNING id;
-- section: keys of all kinds
CREATE TYPE mood AS ENUM ('calm', 'glad');
CREATE TABLE watched (rel regclass, at timestamptz, m mood, tags text[], long text, PRIMARY KEY (rel, at, m, tags, long));
INSERT INTO watched VALUES ('watched', '2026-01-01', 'glad', '{a,b}', repeat('x', 500)), ('bill', 'infinity', 'calm', '{}', '');
DO $$DECLARE r record; BEGIN FOR r IN SELECT ctid::text FROM watched WHERE m = 'calm' LOOP EXECUTE format('DELETE FROM watched WHERE ctid = %L', r.ctid); END LOOP; END$$;
DELETE FROM watched WHERE ctid IN (SELECT ctid FROM watched LIMIT 10) RETURNING rel;
CREATE TABLE log (day int, n int, PRIMARY KEY (day, n)) PARTITION BY LIST (day);
CREATE TABLE log_1 PARTITION OF log FOR VALUES IN (1);
CREATE TABLE log_2 PARTITION OF log FOR VALUES IN (2);
TRUNCATE due;
WITH i AS (INSERT INTO log VALUES (1, 1), (1, 2) RETURNING ctid) INSERT INTO due SELECT * FROM i;
SELECT n FROM log_1 WHERE ctid IN (TABLE due) ORDER BY 1;
WITH u AS (UPDATE log SET day = 2 WHERE ctid IN (TABLE due) AND n = 2 RETURNING ctid) INSERT INTO due SELECT * FROM u;
DELETE FROM log_2 WHERE ctid IN (TABLE due) RETURNING n;
SELECT b.id, l.ctid IS NULL FROM bill b LEFT JOIN log l ON l.n = b.id WHERE b.id < 3 ORDER BY 1;
-- section: the order of ctid
CREATE TABLE event (n int, note text);
INSERT INTO event VALUES (3, 'first'), (1, 'first'), (3, 'second');
INSERT INTO event VALUES (1, 'second');
SELECT * FROM event WHERE ctid > '(0,0)' ORDER BY ctid;
CREATE TABLE saved AS SELECT ctid AS place, n FROM event;
SELECT n FROM saved ORDER BY place DESC LIMIT 3;
SELECT n FROM event WHERE ctid > (SELECT min(place) FROM saved WHERE n = 1) ORDER BY ctid;
DELETE FROM event WHERE ctid NOT IN (SELECT min(place) FROM saved GROUP BY n) RETURNING note;
CREATE TABLE kept AS SELECT ctid AS place, id FROM bill;
SELECT count(DISTINCT place), count(*) FILTER (WHERE place = ANY (ARRAY(SELECT ctid FROM bill))) FROM kept;
-- differs: a row that is stored by its key has no place in the order of insertion
SELECT count(*) FROM bill a, bill b WHERE a.ctid > b.ctid;
-- differs: the same through an aggregate
SELECT count(*) FROM bill WHERE ctid NOT IN (SELECT min(ctid) FROM bill);
-- differs: the same through its text, a sub-query and a window
SELECT max(r) FROM (SELECT row_number() OVER (ORDER BY place) AS r FROM (SELECT ctid::text AS place FROM bill) s) w;
-- differs: the same for saved values
SELECT count(*) FROM (SELECT id FROM kept ORDER BY place LIMIT 2) s;
-- differs: the same for saved values
SELECT max(place) IS NULL FROM kept;
-- differs: the same for saved values
SELECT count(*) FROM kept a, kept b WHERE a.place < b.place;
-- section: places in pages
CREATE TABLE chunk (lo tid, hi tid);
INSERT INTO chunk VALUES ('(0,0)', '(2,0)'), ('(2,0)', '(4,0)');
SELECT lo FROM chunk WHERE hi > lo ORDER BY hi DESC;
CREATE DOMAIN early AS tid CHECK (VALUE < '(9,0)');
CREATE TABLE marks (at early, b tid CHECK (b > '(1,1)'), c bool GENERATED ALWAYS AS (b < '(5,5)') STORED);
CREATE INDEX ON marks (b) WHERE b > '(2,2)';
INSERT INTO marks VALUES ('(1,1)', '(3,3)') RETURNING *;
UPDATE marks SET b = '(0,1)';
UPDATE marks SET b = '(6,1)' WHERE b > '(2,2)' RETURNING c;
SELECT '(10,1)'::early;
-- differs: rows lie in no pages
SELECT count(*) FROM chunk c JOIN event e ON e.ctid > c.lo AND e.ctid <= c.hi;
-- differs: rows lie in no pages
SELECT n FROM event WHERE ctid = '(0,1)';
-- differs: rows lie in no pages
SELECT n FROM event WHERE ctid NOT IN ('(0,1)', '(0,9)');
-- differs: rows lie in no pages
SELECT n FROM event WHERE ctid = ANY ('{"(0,1)"}');
-- differs: rows lie in no pages
SELECT n FROM event WHERE ctid IN (SELECT format('(0,%s)', g)::tid FROM generate_series(1, 1) g);
-- differs: rows lie in no pages
SELECT DISTINCT (ctid::text::point)[0] FROM event;
-- differs: rows lie in no pages
SELECT n FROM event WHERE ctid::text = '(0,1)';
-- differs: rows lie in no pages
SELECT DISTINCT split_part(ltrim(ctid::text, '('), ',', 1)::numeric FROM event;
-- differs: rows lie in no pages
SELECT count(*) FROM bill WHERE split_part(ltrim(ctid::text, '('), ',', 1)::numeric = 0;
-- differs: rows lie in no pages
SELECT count(*) FROM bill GROUP BY split_part(ctid::text, ',', 1);
SELECT substring(ctid::text FROM '\d+')::numeric = 731942805 AS shows_a_key FROM bill;
-- differs: rows lie in no pages
SELECT count(*) FROM event WHERE split_part(concat(ctid), ',', 1) = '(0';
-- differs: rows lie in no pages
SELECT count(*) FROM event WHERE ctid::text ~ '^\(0,';
-- differs: rows lie in no pages
SELECT count(*) FROM event WHERE ctid::text LIKE '(0%';
-- differs: rows lie in no pages
SELECT count(*) FROM saved WHERE (place::text::point)[0] = 0;
CREATE FUNCTION page(place tid) RETURNS float8 LANGUAGE plpgsql AS 'BEGIN RETURN (place::text::point)[0]; END';
-- differs: rows lie in no pages
SELECT count(*) FROM event WHERE page(ctid) = 0;
CREATE TABLE spelt AS SELECT ctid::text AS place FROM event UNION ALL SELECT ctid::text FROM bill;
-- differs: rows lie in no pages
SELECT count(*) FROM spelt WHERE (place::point)[0] = 0;
SELECT count(DISTINCT replace('DELETE WHERE ctid = @', '@', ctid::text)), count(md5(ctid::text)) FROM event;
-- section: xmin has no order, and is no id of a transaction
CREATE VIEW versions AS SELECT id, xmin::text::bigint AS version FROM bill;
SELECT count(DISTINCT version) > 1 FROM versions WHERE id > 0;
SELECT id FROM versions WHERE version IS NOT NULL ORDER BY id LIMIT 1;
-- differs: xmin has no order
SELECT count(*) FROM bill WHERE xmin::text::bigint > (SELECT 3);
-- differs: xmin has no order
SELECT id FROM versions ORDER BY version, id LIMIT 1;
-- differs: xmin has no order
WITH v AS MATERIALIZED (SELECT version + 0 AS v FROM versions UNION ALL SELECT 1) SELECT max(v) > 1 FROM v;
-- differs: xmin has no order
SELECT count(*) FROM versions v WHERE EXISTS (SELECT FROM bill WHERE v.version BETWEEN id AND 1e10);
-- differs: xmin has no order
SELECT count(*) FROM versions WHERE version >= ALL (SELECT id FROM bill);
-- differs: xmin has no order
WITH u AS (UPDATE event SET n = n RETURNING xmin::text AS v) SELECT count(*) FROM u WHERE v > '';
CREATE TABLE mirror (version bigint);
-- differs: a later statement could order the number
DO $$DECLARE v bigint; BEGIN SELECT version INTO v FROM versions; END$$;
DO $$DECLARE v text; BEGIN SELECT xmin INTO v FROM bill; PERFORM FROM bill WHERE xmin::text = v; END$$;
-- differs: a later statement could order the number
INSERT INTO mirror SELECT version FROM versions;
-- differs: a later statement could order the number
CREATE TABLE copied AS SELECT version FROM versions;
-- differs: xmin is not the id of a transaction
SELECT count(*) FROM versions WHERE version = txid_current();
-- differs: xmin is not the id of a transaction
SELECT count(*) FROM bill, pg_stat_activity a WHERE bill.xmin = a.backend_xid;
