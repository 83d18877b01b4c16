-- section: parameters and variables
CREATE TABLE inbox (id int, body text);
INSERT INTO inbox VALUES (1, 'a'), (2, 'b'), (3, 'c'), (4, 'd');
CREATE FUNCTION discard_row(ctid tid) RETURNS void LANGUAGE sql AS 'DELETE FROM inbox WHERE ctid = $1';
SELECT discard_row((SELECT ctid FROM inbox WHERE id = 2));
CREATE FUNCTION discard_named(ctid tid) RETURNS void BEGIN ATOMIC DELETE FROM inbox WHERE ctid = discard_named.ctid; END;
SELECT discard_named((SELECT ctid FROM inbox WHERE id = 3));
SELECT * FROM inbox ORDER BY id;
CREATE FUNCTION of_version(xmin xid) RETURNS SETOF int LANGUAGE sql STABLE AS 'SELECT id FROM inbox WHERE xmin = $1';
UPDATE inbox SET body = 'new' WHERE id = 4;
SELECT * FROM of_version((SELECT xmin FROM inbox WHERE id = 4));
CREATE FUNCTION of_table(tableoid oid) RETURNS bigint LANGUAGE sql AS 'SELECT count(*) FROM inbox WHERE tableoid = $1';
SELECT of_table(1), of_table('inbox'::regclass);
CREATE FUNCTION inbox(ctid tid) RETURNS bigint LANGUAGE sql AS 'SELECT count(*) FROM inbox WHERE inbox.ctid = $1';
SELECT inbox((SELECT ctid FROM inbox WHERE id = 4));
DO $$DECLARE ctid tid; BEGIN DELETE FROM inbox WHERE ctid = ctid; END$$;
DO $$DECLARE xmin xid := '3'; BEGIN UPDATE inbox SET body = 'lost' WHERE inbox.xmin = xmin; END$$;
DO $$ #variable_conflict use_column
DECLARE ctid tid; BEGIN UPDATE inbox SET body = body || '!' WHERE ctid IS NOT NULL; END$$;
DO $$ #variable_conflict use_variable
DECLARE ctid tid; BEGIN DELETE FROM inbox WHERE ctid IS NOT NULL; END$$;
SELECT * FROM inbox ORDER BY id;
CREATE VIEW shown AS SELECT id FROM inbox;
CREATE FUNCTION beyond(xmin int) RETURNS bigint LANGUAGE sql AS 'SELECT count(*) FROM shown WHERE id > xmin';
CREATE FUNCTION roles(xmin int) RETURNS bigint LANGUAGE sql AS 'SELECT count(*) FROM pg_roles WHERE xmin = 0';
SELECT beyond(1), roles(1);
-- section: outer queries and joins
CREATE TABLE log (day int) PARTITION BY LIST (day);
CREATE TABLE log_1 PARTITION OF log FOR VALUES IN (1);
CREATE TABLE log_2 PARTITION OF log FOR VALUES IN (2);
INSERT INTO log VALUES (1), (2), (2);
SELECT p.tableoid::regclass::text, (SELECT count(*) FROM log WHERE tableoid = p.tableoid) FROM (SELECT DISTINCT tableoid FROM log) p ORDER BY 1;
SELECT (SELECT count(*) FROM inbox WHERE ctid::text = p.ctid) FROM (SELECT ctid::text FROM inbox) p;
SELECT (SELECT count(*) FROM pg_am WHERE tableoid = p.tableoid) FROM (SELECT 1::oid AS tableoid) p;
SELECT tableoid FROM log, (SELECT 1 AS tableoid) p;
SELECT ctid FROM inbox JOIN (SELECT 1 AS id) one USING (id);
SELECT tableoid FROM inbox JOIN log ON true;
SELECT DISTINCT tableoid FROM inbox CROSS JOIN (SELECT 7 AS tableoid) p;
SELECT (SELECT DISTINCT tableoid::regclass FROM log JOIN shown ON true) FROM inbox WHERE id = 1;
SELECT count(*) FROM inbox JOIN (SELECT 1) one ON ctid IS NOT NULL;
SELECT tableoid::regclass::text AS tableoid, count(*) FROM log GROUP BY tableoid ORDER BY tableoid;
SELECT tableoid FROM pg_roles;
