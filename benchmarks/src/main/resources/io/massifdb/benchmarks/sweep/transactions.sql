-- script: a savepoint for each row; size 100
CREATE TABLE t (id int PRIMARY KEY, n int);
-- timed
BEGIN;
-- timed, each
SAVEPOINT s;
INSERT INTO t VALUES (:i, 0);
RELEASE s;
-- timed
COMMIT;

-- script: rollbacks to a savepoint; size 100
CREATE TABLE t (id int PRIMARY KEY, n int);
-- timed
BEGIN;
-- timed, each
INSERT INTO t VALUES (:i, 0);
SAVEPOINT s;
UPDATE t SET n = 1 WHERE id = :i;
ROLLBACK TO s;
-- timed
COMMIT;
-- check
SELECT count(*), sum(n) FROM t;

-- script: read own writes by an index; size 200
CREATE TABLE t (id int PRIMARY KEY, n int);
CREATE INDEX ON t (n);
-- timed
BEGIN;
-- timed, each
INSERT INTO t VALUES (:i, :i);
SELECT id FROM t WHERE n BETWEEN :i - 3 AND :i;
-- timed
COMMIT;

-- script: one row, many times; size 200
CREATE TABLE t (id int PRIMARY KEY, n int);
INSERT INTO t VALUES (1, 0);
-- timed
BEGIN;
-- timed, each
UPDATE t SET n = n + :i WHERE id = 1;
-- timed
COMMIT;

-- script: read committed; size 50
CREATE TABLE t (id int PRIMARY KEY, n int);
INSERT INTO t SELECT g, 0 FROM generate_series(1, :n) g;
-- timed, each
BEGIN ISOLATION LEVEL READ COMMITTED;
SELECT n FROM t WHERE id = :i;
UPDATE t SET n = n + 1 WHERE id = :i;
COMMIT;

-- script: lock many rows; size 4000
CREATE TABLE t (id int PRIMARY KEY, n int);
INSERT INTO t SELECT g, 0 FROM generate_series(1, :n) g;
-- timed
SELECT id FROM t FOR UPDATE;

-- script: roll back many rows; size 4000
CREATE TABLE t (id int PRIMARY KEY, n int);
-- timed
BEGIN;
INSERT INTO t SELECT g, 0 FROM generate_series(1, :n) g;
ROLLBACK;
SELECT count(*) FROM t;

-- script: table locks; size 30
CREATE TABLE t (id int PRIMARY KEY);
-- timed, each
BEGIN;
LOCK TABLE t IN SHARE ROW EXCLUSIVE MODE;
INSERT INTO t VALUES (:i);
COMMIT;

-- script: advisory locks of a session; size 100
-- timed, each
SELECT pg_try_advisory_lock(:i);
SELECT pg_advisory_unlock(:i);

-- script: advisory locks of a transaction; size 50
CREATE TABLE t (id int PRIMARY KEY);
-- timed, each
BEGIN;
SELECT pg_advisory_xact_lock(7);
INSERT INTO t VALUES (:i);
COMMIT;

-- script: many advisory locks at once; size 200
-- timed
SELECT count(*) FILTER (WHERE pg_try_advisory_lock(g)) FROM generate_series(1, :n) g;
SELECT pg_advisory_unlock_all();

-- script: XA; size 30
CREATE TABLE t (id int PRIMARY KEY);
-- timed, each
BEGIN;
INSERT INTO t VALUES (:i);
PREPARE TRANSACTION 'sweep:i';
COMMIT PREPARED 'sweep:i';

-- script: XA, many rows; size 4000
CREATE TABLE t (id int PRIMARY KEY);
-- timed
BEGIN;
INSERT INTO t SELECT generate_series(1, :n);
PREPARE TRANSACTION 'sweep';
COMMIT PREPARED 'sweep';

-- script: notifications, one by one; size 50
LISTEN news;
-- timed, each
NOTIFY news, 'item :i';

-- script: notifications, many at once; size 1000
LISTEN news;
-- timed
SELECT count(pg_notify('news', 'item ' || g)) FROM generate_series(1, :n) g;

-- script: settings of a request; size 100
-- timed, each
BEGIN;
SET LOCAL statement_timeout = '30s';
SELECT set_config('app.tenant', ':i', true);
SELECT current_setting('app.tenant');
COMMIT;

-- script: cursor, in pages; size 50
CREATE TABLE t (id int PRIMARY KEY, s text);
INSERT INTO t SELECT g, md5(g::text) FROM generate_series(1, :n * 100) g;
-- timed
BEGIN;
DECLARE c CURSOR FOR SELECT * FROM t ORDER BY id;
-- timed, each
FETCH 100 FROM c;
-- timed
COMMIT;

-- script: cursor, scrolling and held; size 100
CREATE TABLE t (id int PRIMARY KEY, s text);
INSERT INTO t SELECT g, md5(g::text) FROM generate_series(1, :n * 20) g;
-- timed
DECLARE c SCROLL CURSOR WITH HOLD FOR SELECT * FROM t ORDER BY id;
-- timed, each
FETCH LAST FROM c;
FETCH ABSOLUTE :i FROM c;

-- script: cursor, WHERE CURRENT OF; size 100
CREATE TABLE t (id int PRIMARY KEY, n int);
INSERT INTO t SELECT g, 0 FROM generate_series(1, :n) g;
-- timed
BEGIN;
DECLARE c CURSOR FOR SELECT * FROM t ORDER BY id FOR UPDATE;
-- timed, each
FETCH c;
UPDATE t SET n = :i WHERE CURRENT OF c;
-- timed
COMMIT;

-- script: large objects, many; size 20
CREATE TABLE t (id int PRIMARY KEY, body oid);
-- timed, each
INSERT INTO t VALUES (:i, lo_from_bytea(0, repeat('x', 10000)::bytea));
SELECT length(lo_get(body)) FROM t WHERE id = :i;
-- timed
SELECT sum(lo_unlink(body)) FROM t;

-- script: large object, in pieces; size 100
CREATE TABLE t AS SELECT lo_create(0) AS body;
-- timed
BEGIN;
SELECT lo_open(body, 393216) FROM t;
-- timed, each
SELECT lowrite(0, repeat('x', 8192)::bytea);
-- timed
SELECT lo_lseek(0, 0, 0);
-- timed, each
SELECT length(loread(0, 8192));
-- timed
COMMIT;
-- finally
SELECT lo_unlink(body) FROM t;
