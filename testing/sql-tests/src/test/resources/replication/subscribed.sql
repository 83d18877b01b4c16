-- Cases for SubscriberCasesTest. Each has a schema and a publication of its name, and consists of
-- lines: "== NAME PUBLICATION'S CLAUSES", the tables for both sides, and then statement texts for the
-- publisher. The subscriber must end with the same rows in t, or with those after "->".
== new_partition FOR TABLE t WITH (publish_via_partition_root)
CREATE TABLE t (id int PRIMARY KEY) PARTITION BY RANGE (id); CREATE TABLE a PARTITION OF t DEFAULT
INSERT INTO t VALUES (1), (2), (15)
BEGIN; TRUNCATE t; CREATE TABLE b PARTITION OF t FOR VALUES FROM (10) TO (20); INSERT INTO t VALUES (1), (15); COMMIT
BEGIN; INSERT INTO t VALUES (16); TRUNCATE t; DROP TABLE b; INSERT INTO t VALUES (16); COMMIT
== moving_rows FOR TABLE t WITH (publish_via_partition_root)
CREATE TABLE t (id int PRIMARY KEY, v text) PARTITION BY RANGE (id); CREATE TABLE a PARTITION OF t FOR VALUES FROM (0) TO (10); CREATE TABLE b (v text, id int PRIMARY KEY); ALTER TABLE t ATTACH PARTITION b DEFAULT
INSERT INTO t VALUES (8, 'a'), (9, 'b'), (11, 'c'), (25, 'd'), (35, 'e')
UPDATE t SET id = id + 1
BEGIN; CREATE TEMP TABLE held AS SELECT * FROM t WHERE id = 26; DELETE FROM t WHERE id = 26; CREATE TABLE c PARTITION OF t FOR VALUES FROM (20) TO (30); INSERT INTO t TABLE held; COMMIT
BEGIN; ALTER TABLE t DETACH PARTITION b; CREATE TABLE d (LIKE t); INSERT INTO d SELECT id, v FROM b WHERE id = 36; DELETE FROM b WHERE id = 36; ALTER TABLE t ATTACH PARTITION d FOR VALUES FROM (30) TO (40); ALTER TABLE t ATTACH PARTITION b DEFAULT; COMMIT
BEGIN; DELETE FROM a; ALTER TABLE t DETACH PARTITION a; INSERT INTO a VALUES (1, 'apart'); COMMIT
== ranges FOR TABLE t WITH (publish = 'insert, update')
CREATE TABLE t (id int PRIMARY KEY, r int4range, EXCLUDE USING gist (r WITH &&))
INSERT INTO t VALUES (1, '[0,10)'), (2, '[10,20)'), (3, '[20,30)')
BEGIN; UPDATE t SET r = '[15,20)' WHERE id = 2; UPDATE t SET r = '[0,15)' WHERE id = 1; COMMIT
UPDATE t SET r = int4range(lower(r) + 7, upper(r) + 7)
UPDATE t SET r = o.r, id = t.id + 1 FROM t o WHERE o.id = 4 - t.id
== unique_values FOR TABLE t WITH (publish = 'insert, update')
CREATE TABLE t (id int PRIMARY KEY, u int UNIQUE, name text); CREATE UNIQUE INDEX ON t (lower(name)) WHERE id < 100
INSERT INTO t VALUES (1, 1, 'a'), (2, 2, 'b'), (3, 3, 'c')
BEGIN; UPDATE t SET u = 9 WHERE id = 2; UPDATE t SET u = 2 WHERE id = 1; UPDATE t SET u = 1 WHERE id = 2; COMMIT
UPDATE t SET u = u % 3 + 1
UPDATE t SET name = chr(68 - id)
UPDATE t SET id = id + 1
BEGIN; INSERT INTO t VALUES (2, 50), (7, 3) ON CONFLICT (id) DO UPDATE SET u = excluded.u; COMMIT
WITH gone AS (UPDATE t SET u = 60 WHERE u = 50 RETURNING 1) INSERT INTO t SELECT 8, 50 FROM gone
MERGE INTO t USING (VALUES (8, 70), (9, 50)) s (id, u) ON t.id = s.id WHEN MATCHED THEN UPDATE SET u = s.u WHEN NOT MATCHED THEN INSERT VALUES (s.id, s.u)
== retyped_key FOR TABLE t WITH (publish = 'insert, update')
CREATE TABLE t (id int PRIMARY KEY, u int UNIQUE)
INSERT INTO t SELECT g, g FROM generate_series(1, 12) g
ALTER TABLE t ALTER id TYPE text
BEGIN; UPDATE t SET u = 0 WHERE id = '1'; ALTER TABLE t ALTER id TYPE bigint USING id::int; UPDATE t SET id = 0 WHERE u = 0; COMMIT
ALTER TABLE t ALTER u TYPE numeric
BEGIN; SAVEPOINT s; ALTER TABLE t ALTER u TYPE int USING -u; ROLLBACK TO s; INSERT INTO t VALUES (50, 50); COMMIT
== rewritten_duplicates FOR TABLE t
CREATE TABLE t (a int, b text); ALTER TABLE t REPLICA IDENTITY FULL
INSERT INTO t VALUES (1, 'x'), (1, 'x'), (2, NULL)
ALTER TABLE t ALTER a TYPE bigint
BEGIN; DELETE FROM t WHERE a = 1; INSERT INTO t VALUES (4, 'y'); ALTER TABLE t ADD PRIMARY KEY (a); UPDATE t SET a = a + 1; COMMIT
ALTER TABLE t DROP CONSTRAINT t_pkey
== no_identity FOR TABLE t
CREATE TABLE t (a int, b text)
BEGIN; TRUNCATE t; INSERT INTO t SELECT g, repeat('x', 1000) FROM generate_series(1, 1000) g; COMMIT
ALTER TABLE t ALTER a TYPE bigint USING -a
-> SELECT -a, b FROM t
== unpublished_truncate FOR TABLE t WITH (publish = 'insert, update, delete')
CREATE TABLE t (id int PRIMARY KEY, v text)
INSERT INTO t VALUES (1, 'a'), (2, 'b')
BEGIN; DELETE FROM t; TRUNCATE t; INSERT INTO t VALUES (1, 'c'); COMMIT
== outbox FOR TABLE t WITH (publish = 'insert')
CREATE TABLE t (id int PRIMARY KEY, v text)
BEGIN; INSERT INTO t VALUES (1, 'a'), (2, 'b'); UPDATE t SET id = 3 WHERE id = 2; DELETE FROM t WHERE id = 1; COMMIT
ALTER TABLE t ALTER id TYPE text
-> VALUES (1, 'a'), (2, 'b')
== filtered FOR TABLE t (id, code) WHERE (code > 10)
CREATE TABLE t (id int PRIMARY KEY, code int NOT NULL UNIQUE, secret text); ALTER TABLE t REPLICA IDENTITY USING INDEX t_code_key
INSERT INTO t SELECT g, g, 's' FROM generate_series(8, 14) g
UPDATE t SET code = 22 - code
UPDATE t SET id = id + 1, code = code + 1
-> SELECT id, code, NULL FROM t WHERE code > 10
== restored FOR TABLES IN SCHEMA restored
CREATE TABLE t (id int PRIMARY KEY, v text)
INSERT INTO t VALUES (1, 'a'), (2, 'b')
BACKUP TABLE t INTO 'BACKUPS/restored'
INSERT INTO t VALUES (3, 'c')
DROP TABLE t
RESTORE TABLE t FROM LATEST IN 'BACKUPS/restored'
UPDATE t SET v = 'later' WHERE id = 1
== restored_listed FOR TABLE t WHERE (id > 1) WITH (publish_via_partition_root)
CREATE TABLE t (id int PRIMARY KEY) PARTITION BY LIST (id); CREATE TABLE a PARTITION OF t DEFAULT
INSERT INTO t VALUES (1), (2)
BACKUP TABLE t INTO 'BACKUPS/listed'
INSERT INTO t VALUES (3)
DROP TABLE t
RESTORE TABLE t FROM LATEST IN 'BACKUPS/listed'
INSERT INTO t VALUES (4)
-> SELECT * FROM t WHERE id > 1
-- More than a statement orders in memory, and more than a transaction buffers.
== large FOR TABLE t WITH (publish = 'insert, update')
CREATE TABLE t (id int PRIMARY KEY, u int UNIQUE, v text)
INSERT INTO t SELECT g, g, repeat('x', 2500) FROM generate_series(1, 2100) g
BEGIN; UPDATE t SET u = CASE WHEN id % 3 = 0 THEN -u ELSE 2101 - u END; SAVEPOINT s; UPDATE t SET id = -id WHERE id < 500; ROLLBACK TO s; COMMIT
BEGIN; INSERT INTO t VALUES (0, 0, repeat('y', 2000000)); UPDATE t SET id = -1 WHERE id = 0; COMMIT
