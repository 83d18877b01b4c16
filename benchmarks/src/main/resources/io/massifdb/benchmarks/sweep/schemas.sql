-- script: tables in a dump's order; size 30
-- timed, each
CREATE TABLE t:i (id bigint NOT NULL, name text, created timestamptz);
-- timed, each
ALTER TABLE t:i ADD PRIMARY KEY (id);
CREATE INDEX ON t:i (name);

-- script: a migration in one transaction; size 20
CREATE TABLE t0 (id bigserial PRIMARY KEY);
-- timed
BEGIN;
-- timed, each
CREATE TABLE t:i (id bigserial PRIMARY KEY, name varchar(100) UNIQUE, parent bigint);
ALTER TABLE t:i ADD FOREIGN KEY (parent) REFERENCES t0 DEFERRABLE INITIALLY DEFERRED;
CREATE INDEX ON t:i (parent);
-- timed
COMMIT;

-- script: add a column and read pg_attribute; size 20
CREATE TABLE t (id int PRIMARY KEY);
-- timed, each
ALTER TABLE t ADD COLUMN c:i int DEFAULT 0;
SELECT attnum FROM pg_attribute WHERE attrelid = 't'::regclass AND attname = 'c:i';

-- script: rename, comment and set defaults; size 10
-- set-up, each
CREATE TABLE t:i (id int PRIMARY KEY, n int);
-- timed, each
ALTER TABLE t:i RENAME n TO m;
ALTER TABLE t:i ALTER m SET DEFAULT 1, ALTER m SET NOT NULL;
COMMENT ON TABLE t:i IS 'table :i';
ALTER TABLE t:i RENAME TO u:i;

-- script: change a column's type; size 4000
CREATE TABLE t (id int PRIMARY KEY, n int, s text);
INSERT INTO t SELECT g, g, md5(g::text) FROM generate_series(1, :n) g;
CREATE INDEX ON t (n);
-- timed
ALTER TABLE t ALTER n TYPE bigint;

-- script: truncate between tests; size 10
CREATE TABLE a (id serial PRIMARY KEY, name text UNIQUE);
CREATE TABLE b (id serial PRIMARY KEY, a int REFERENCES a);
CREATE TABLE c (id serial PRIMARY KEY, b int REFERENCES b);
-- timed, each
INSERT INTO a (name) VALUES ('x') RETURNING id;
TRUNCATE a, b, c RESTART IDENTITY;

-- script: drop tables; size 20
-- set-up, each
CREATE TABLE t:i (id serial PRIMARY KEY, name text UNIQUE);
-- timed, each
DROP TABLE t:i;

-- script: drop a schema; size 20
-- set-up, each
CREATE TABLE t:i (id serial PRIMARY KEY, name text UNIQUE);
CREATE VIEW v:i AS SELECT name FROM t:i;
-- timed
DROP SCHEMA sweep CASCADE;

-- script: views, routines and types; size 10
CREATE TABLE t (id int PRIMARY KEY, n int);
-- timed, each
CREATE VIEW v:i AS SELECT id, n + :i AS m FROM t;
CREATE FUNCTION f:i() RETURNS bigint LANGUAGE sql AS 'SELECT sum(m) FROM v:i';
CREATE TYPE e:i AS ENUM ('a', 'b');
CREATE SEQUENCE s:i;

-- script: materialized view; size 4000
CREATE TABLE t AS SELECT g AS id, g AS n FROM generate_series(1, :n) g;
-- timed
CREATE MATERIALIZED VIEW m AS SELECT id, n * 2 AS twice FROM t;
CREATE UNIQUE INDEX ON m (id);
REFRESH MATERIALIZED VIEW m;
REFRESH MATERIALIZED VIEW CONCURRENTLY m;

-- script: create a table from a query; size 10000
-- timed
CREATE TABLE t AS SELECT g AS id, md5(g::text) AS s FROM generate_series(1, :n) g;

-- script: analyze; size 5000
CREATE TABLE t AS SELECT g AS id, g % 100 AS n, md5(g::text) AS s FROM generate_series(1, :n) g;
-- timed
ANALYZE t;

-- script: temporary tables, one after another; size 20
-- timed, each
BEGIN;
CREATE TEMPORARY TABLE scratch (id int PRIMARY KEY, n int) ON COMMIT DROP;
INSERT INTO scratch SELECT g, :i FROM generate_series(1, 20) g;
SELECT sum(n) FROM scratch;
COMMIT;

-- script: temporary tables, kept; size 20
-- timed, each
CREATE TEMPORARY TABLE scratch:i AS SELECT :i AS n;
SELECT n FROM scratch:i;
-- timed
DISCARD TEMP;

-- script: temporary table, many rows; size 4000
-- timed
CREATE TEMPORARY TABLE scratch (id int PRIMARY KEY, n int);
INSERT INTO scratch SELECT g, g FROM generate_series(1, :n) g;
UPDATE scratch SET n = n + 1;
SELECT sum(n) FROM scratch;
DROP TABLE scratch;

-- script: catalog, the columns of each table; size 20
-- set-up, each
CREATE TABLE t:i (id serial PRIMARY KEY, name text UNIQUE, n int DEFAULT 0);
-- timed, each
SELECT attname, format_type(atttypid, atttypmod), pg_get_expr(adbin, adrelid), attnotnull, col_description(attrelid, attnum)
  FROM pg_attribute LEFT JOIN pg_attrdef ON adrelid = attrelid AND adnum = attnum
  WHERE attrelid = 't:i'::regclass AND attnum > 0 AND NOT attisdropped ORDER BY attnum;
SELECT pg_get_indexdef(indexrelid) FROM pg_index WHERE indrelid = 't:i'::regclass;

-- script: catalog, information_schema; size 20
CREATE TABLE t0 (id int PRIMARY KEY);
-- set-up, each
CREATE TABLE t:i (id int PRIMARY KEY, name text UNIQUE, parent int REFERENCES t0);
-- timed
SELECT table_name, column_name, data_type FROM information_schema.columns WHERE table_schema = 'sweep';
SELECT table_name, column_name, constraint_type FROM information_schema.table_constraints
  JOIN information_schema.key_column_usage USING (constraint_schema, constraint_name, table_name) WHERE constraint_schema = 'sweep';

-- script: catalog, while tables are created; size 20
-- timed, each
SELECT count(*) FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace WHERE nspname = 'sweep' AND relname = 't:i';
CREATE TABLE t:i (id serial PRIMARY KEY, name text);
SELECT contype FROM pg_constraint WHERE conrelid = 't:i'::regclass;

-- script: catalog, sizes and statistics; size 20
-- set-up, each
CREATE TABLE t:i (id int PRIMARY KEY);
-- timed
SELECT count(pg_total_relation_size(relid)), count(n_live_tup) FROM pg_stat_user_tables WHERE schemaname = 'sweep';

-- script: dump many tables; size 50
-- set-up
BEGIN;
-- set-up, each
CREATE TABLE t:i (id serial PRIMARY KEY, name text UNIQUE);
-- set-up
COMMIT;
-- timed
\! pg_dump --schema=sweep --file=dump.sql

-- script: dump many rows; size 10000
CREATE TABLE t AS SELECT g AS id, md5(g::text) AS s, to_timestamp(g) AS at FROM generate_series(1, :n) g;
-- timed
\! pg_dump --schema=sweep --file=dump.sql

-- script: restore a dump; size 10
-- set-up, each
CREATE TABLE t:i (id serial PRIMARY KEY, name text UNIQUE);
INSERT INTO t:i (name) SELECT md5(g::text) FROM generate_series(1, 100) g;
-- set-up
\! pg_dump --schema=sweep --format=custom --file=dump
DROP SCHEMA sweep CASCADE;
-- timed
\! pg_restore --exit-on-error --dbname= dump
-- check
SELECT count(*) FROM t:n;

-- script: split a table; size 5; alone
CREATE TABLE t (id int PRIMARY KEY);
-- timed, each
ALTER TABLE t SPLIT AT VALUES (:i);
