-- script: upsert, many rows; size 4000
CREATE TABLE t (id int PRIMARY KEY, n int);
INSERT INTO t SELECT 2 * g, 0 FROM generate_series(1, :n / 2) g;
-- timed
INSERT INTO t SELECT g, 1 FROM generate_series(1, :n) g ON CONFLICT (id) DO UPDATE SET n = t.n + excluded.n;

-- script: upsert, row by row; size 50
CREATE TABLE t (id serial PRIMARY KEY, name text UNIQUE, n int);
-- timed, each
INSERT INTO t (name, n) VALUES ('k' || :i % 20, 1) ON CONFLICT (name) DO UPDATE SET n = t.n + 1 RETURNING n;

-- script: merge; size 4000
CREATE TABLE t (id int PRIMARY KEY, n int);
INSERT INTO t SELECT 2 * g, g % 3 FROM generate_series(1, :n / 2) g;
-- timed
MERGE INTO t USING generate_series(1, :n) g ON id = g
  WHEN MATCHED AND n = 0 THEN DELETE WHEN MATCHED THEN UPDATE SET n = n + 1 WHEN NOT MATCHED THEN INSERT VALUES (g, 0);

-- script: update from a join; size 4000
CREATE TABLE t (id int PRIMARY KEY, n int);
CREATE INDEX ON t (n);
INSERT INTO t SELECT g, g FROM generate_series(1, :n) g;
CREATE TABLE changes AS SELECT g AS id, g * 31 % 1000 AS n FROM generate_series(1, :n) g;
ANALYZE t, changes;
-- timed
UPDATE t SET n = changes.n FROM changes WHERE t.id = changes.id;

-- script: delete with an index; size 10000
CREATE TABLE t (id int PRIMARY KEY, s text);
INSERT INTO t SELECT g, md5(g::text) FROM generate_series(1, :n) g;
CREATE INDEX ON t (s);
-- timed
DELETE FROM t WHERE id > 10;

-- script: delete in slices; size 10
CREATE TABLE t (id int PRIMARY KEY, s text);
INSERT INTO t SELECT g, 'row' FROM generate_series(1, :n * 200) g;
ANALYZE t;
-- timed, each
DELETE FROM t WHERE id IN (SELECT id FROM t ORDER BY id LIMIT 200);

-- script: move rows by a CTE; size 4000
CREATE TABLE t (id int PRIMARY KEY, s text);
CREATE TABLE archive (LIKE t INCLUDING ALL);
INSERT INTO t SELECT g, md5(g::text) FROM generate_series(1, :n) g;
-- timed
WITH gone AS (DELETE FROM t RETURNING *) INSERT INTO archive SELECT * FROM gone;

-- script: list of ctids, key of one column; size 1000
CREATE TABLE t (id int PRIMARY KEY, n int);
INSERT INTO t SELECT g, g FROM generate_series(1, :n) g;
ANALYZE t;
-- timed
DELETE FROM t WHERE ctid = ANY (ARRAY(SELECT ctid FROM t WHERE n % 2 = 0));

-- script: list of ctids, key of two columns; size 1000
CREATE TABLE t (a int, b int, n int, PRIMARY KEY (a, b));
INSERT INTO t SELECT g / 30, g % 30, g FROM generate_series(1, :n) g;
ANALYZE t;
-- timed
DELETE FROM t WHERE ctid = ANY (ARRAY(SELECT ctid FROM t WHERE n % 2 = 0));

-- script: remove duplicates; size 2000
CREATE TABLE t (name text, n int);
INSERT INTO t SELECT 'k' || g / 2, g / 2 FROM generate_series(1, :n) g;
ANALYZE t;
-- timed
DELETE FROM t a USING t b WHERE a.name = b.name AND a.ctid < b.ctid;

-- script: queue with SKIP LOCKED; size 50
CREATE TABLE jobs (id serial PRIMARY KEY, state text, priority int);
CREATE INDEX ON jobs (priority, id) WHERE state = 'new';
INSERT INTO jobs (state, priority) SELECT 'new', g % 5 FROM generate_series(1, :n) g;
ANALYZE jobs;
-- timed, each
UPDATE jobs SET state = 'done'
  WHERE id = (SELECT id FROM jobs WHERE state = 'new' ORDER BY priority, id LIMIT 1 FOR UPDATE SKIP LOCKED) RETURNING id;

-- script: write through a view; size 4000
CREATE TABLE t (id int PRIMARY KEY, n int);
CREATE VIEW v AS SELECT * FROM t WHERE n >= 0 WITH CHECK OPTION;
-- timed
INSERT INTO v SELECT g, g FROM generate_series(1, :n) g;
UPDATE v SET n = n + 1;

-- script: wide values; size 20
CREATE TABLE t (id int PRIMARY KEY, body text, views int);
-- timed, each
INSERT INTO t SELECT :i, string_agg(md5((g + :i)::text), ''), 0 FROM generate_series(1, 2000) g;
UPDATE t SET views = views + 1 WHERE id = :i;
SELECT body FROM t WHERE id = :i;

-- script: sequences; size 4000
CREATE SEQUENCE s;
-- timed
SELECT max(nextval('s')) FROM generate_series(1, :n);
