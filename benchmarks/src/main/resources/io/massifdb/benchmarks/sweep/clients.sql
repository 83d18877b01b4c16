-- script: simple statements, reads; size 300
CREATE TABLE t (id int PRIMARY KEY, s text);
INSERT INTO t SELECT g, md5(g::text) FROM generate_series(1, :n) g;
-- timed, each
SELECT s FROM t WHERE id = :i;

-- script: simple statements, writes; size 50
CREATE TABLE t (id int PRIMARY KEY, n int);
-- timed, each
INSERT INTO t VALUES (:i, 0);
UPDATE t SET n = n + 1 WHERE id = :i;
-- check
SELECT count(*), sum(n) FROM t;

-- script: simple statements, a large result; size 10000
CREATE TABLE t AS SELECT g AS id, md5(g::text) AS s, g / 8.0 AS n, date '2020-01-01' + g % 999 AS day FROM generate_series(1, :n) g;
-- timed
SELECT * FROM t;

-- script: prepared statements, reads; size 300; prepared
CREATE TABLE t (id int PRIMARY KEY, s text);
INSERT INTO t SELECT g, md5(g::text) FROM generate_series(1, :n) g;
-- timed, each
SELECT s FROM t WHERE id = :i;

-- script: prepared statements, writes; size 50; prepared
CREATE TABLE t (id int PRIMARY KEY, n int);
-- timed, each
INSERT INTO t VALUES (:i, 0);
UPDATE t SET n = n + 1 WHERE id = :i;
-- check
SELECT count(*), sum(n) FROM t;

-- script: prepared statements, a large result; size 10000; prepared
CREATE TABLE t AS SELECT g AS id, md5(g::text) AS s, g / 8.0 AS n, date '2020-01-01' + g % 999 AS day FROM generate_series(1, :n) g;
-- timed
SELECT * FROM t;

-- script: our driver, reads; size 300; prepared; driver
CREATE TABLE t (id int PRIMARY KEY, s text);
INSERT INTO t SELECT g, md5(g::text) FROM generate_series(1, :n) g;
-- timed, each
SELECT s FROM t WHERE id = :i;

-- script: our driver, writes; size 50; prepared; driver
CREATE TABLE t (id int PRIMARY KEY, n int);
-- timed, each
INSERT INTO t VALUES (:i, 0);
UPDATE t SET n = n + 1 WHERE id = :i;
-- check
SELECT count(*), sum(n) FROM t;

-- script: our driver, a large result; size 10000; prepared; driver
CREATE TABLE t AS SELECT g AS id, md5(g::text) AS s, g / 8.0 AS n, date '2020-01-01' + g % 999 AS day FROM generate_series(1, :n) g;
-- timed
SELECT * FROM t;

-- script: embedded, reads; size 300; prepared; embedded
CREATE TABLE t (id int PRIMARY KEY, s text);
INSERT INTO t SELECT g, md5(g::text) FROM generate_series(1, :n) g;
-- timed, each
SELECT s FROM t WHERE id = :i;

-- script: embedded, writes; size 50; prepared; embedded
CREATE TABLE t (id int PRIMARY KEY, n int);
-- timed, each
INSERT INTO t VALUES (:i, 0);
UPDATE t SET n = n + 1 WHERE id = :i;
-- check
SELECT count(*), sum(n) FROM t;

-- script: embedded, a large result; size 10000; prepared; embedded
CREATE TABLE t AS SELECT g AS id, md5(g::text) AS s, g / 8.0 AS n, date '2020-01-01' + g % 999 AS day FROM generate_series(1, :n) g;
-- timed
SELECT * FROM t;

-- script: shell, reads; size 300; shell
CREATE TABLE t (id int PRIMARY KEY, s text);
INSERT INTO t SELECT g, md5(g::text) FROM generate_series(1, :n) g;
-- timed, each
SELECT s FROM t WHERE id = :i;

-- script: shell, writes; size 50; shell
CREATE TABLE t (id int PRIMARY KEY, n int);
-- timed, each
INSERT INTO t VALUES (:i, 0);
UPDATE t SET n = n + 1 WHERE id = :i;
-- check
SELECT count(*), sum(n) FROM t;

-- script: shell, a large result; size 10000; shell
CREATE TABLE t AS SELECT g AS id, md5(g::text) AS s, g / 8.0 AS n, date '2020-01-01' + g % 999 AS day FROM generate_series(1, :n) g;
-- timed
SELECT * FROM t;

-- script: batches; size 1000; batch
CREATE TABLE t (id int PRIMARY KEY, n int);
-- timed, each
INSERT INTO t VALUES (:i, 0);
-- timed, each
UPDATE t SET n = n + 1 WHERE id = :i;
-- check
SELECT count(*), sum(n) FROM t;

-- script: our driver, batches; size 1000; batch; driver
CREATE TABLE t (id int PRIMARY KEY, n int);
-- timed, each
INSERT INTO t VALUES (:i, 0);
-- timed, each
UPDATE t SET n = n + 1 WHERE id = :i;
-- check
SELECT count(*), sum(n) FROM t;

-- script: embedded, batches; size 1000; batch; embedded
CREATE TABLE t (id int PRIMARY KEY, n int);
-- timed, each
INSERT INTO t VALUES (:i, 0);
-- timed, each
UPDATE t SET n = n + 1 WHERE id = :i;
-- check
SELECT count(*), sum(n) FROM t;

-- script: PREPARE and EXECUTE; size 200
CREATE TABLE t (id int PRIMARY KEY, s text);
INSERT INTO t SELECT g, md5(g::text) FROM generate_series(1, :n) g;
PREPARE by_key (int) AS SELECT s FROM t WHERE id = $1;
-- timed, each
EXECUTE by_key (:i);

-- script: COPY into a new table; size 10000
COPY (SELECT g, g, md5(g::text) FROM generate_series(1, :n) g) TO STDOUT;
-- timed
BEGIN;
CREATE TABLE t (id int PRIMARY KEY, n int, s text);
COPY t FROM STDIN;
COMMIT;

-- script: COPY of CSV into a table with rows and an index; size 5000
CREATE TABLE t (id int PRIMARY KEY, price numeric, s text, at timestamptz);
CREATE INDEX ON t (s);
INSERT INTO t VALUES (0, 0, '', now());
COPY (SELECT g, g / 4.0, md5(g::text) || ', "x"', to_timestamp(g) FROM generate_series(1, :n) g) TO STDOUT (FORMAT csv);
-- timed
COPY t FROM STDIN (FORMAT csv);

-- script: COPY out and in, binary; size 5000
CREATE TABLE t AS SELECT g AS id, md5(g::text) AS s, to_timestamp(g) AS at FROM generate_series(1, :n) g;
CREATE TABLE u (LIKE t);
-- timed
COPY t TO STDOUT (FORMAT binary);
COPY u FROM STDIN (FORMAT binary);
