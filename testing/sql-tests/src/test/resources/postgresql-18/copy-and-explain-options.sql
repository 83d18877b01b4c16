-- section: options of COPY
CREATE DOMAIN small AS int NOT NULL CHECK (VALUE < 10);
CREATE TABLE t (n int, s varchar(3), d small, m numeric(3, 1)[]);
COPY t FROM STDIN (ON_ERROR ignore, LOG_VERBOSITY verbose);
1	a	1	{1.25}
x	a	1	\N
3	long	1	\N
4	a	10	\N
5	a	\N	\N
6	a	1	{100}
99999999999	a	1	\N
\N	\N	8	{}
\.
SELECT * FROM t ORDER BY d;
COPY t (d) FROM STDIN (ON_ERROR 'IGNORE', REJECT_LIMIT 1, FORMAT csv);
2
b
\.
COPY t (d) FROM STDIN (ON_ERROR ignore, REJECT_LIMIT 1);
3
b
c
\.
COPY t (d) FROM STDIN (ON_ERROR ignore, LOG_VERBOSITY silent);
b
\.
COPY t (d) FROM STDIN (ON_ERROR stop);
b
\.
-- Only values are forgiven: neither the form of a line nor a constraint of the table.
COPY t (n, d) FROM STDIN (ON_ERROR ignore);
1
\.
COPY t (n, d) FROM STDIN (ON_ERROR ignore);
x	1	1
\.
CREATE TABLE k (n int PRIMARY KEY CHECK (n > 0));
COPY k FROM STDIN (ON_ERROR ignore);
x
1
1
\.
COPY k FROM STDIN (ON_ERROR ignore);
0
\.
SELECT d FROM t ORDER BY d;
-- A table of the same transaction is loaded in bulk.
BEGIN;
CREATE TABLE fresh (id serial PRIMARY KEY, at date DEFAULT '2020-02-02');
COPY fresh FROM STDIN (ON_ERROR ignore, DEFAULT '\D');
\D	\D
7	never
\D	2021-01-01
\.
COMMIT;
SELECT * FROM fresh ORDER BY id;
CREATE DOMAIN greeting AS text DEFAULT 'hello';
CREATE TABLE d (id int GENERATED ALWAYS AS IDENTITY, s varchar(5) NOT NULL DEFAULT 12, g greeting, none text) PARTITION BY HASH (id);
CREATE TABLE d0 PARTITION OF d FOR VALUES WITH (MODULUS 1, REMAINDER 0);
COPY d FROM STDIN (DEFAULT '\D');
\D	\D	\D	\\D
10	\\D	\N	x
\.
COPY d FROM STDIN (FORMAT csv, DEFAULT '?');
?,"?",?,"?"
\.
COPY d FROM STDIN (DEFAULT '\D');
\D	\D	\D	\D
\.
SELECT * FROM d ORDER BY id;
CREATE TABLE counted (n bigint);
CREATE FUNCTION so_far() RETURNS bigint LANGUAGE sql AS 'SELECT count(*) FROM counted';
ALTER TABLE counted ALTER n SET DEFAULT so_far();
COPY counted FROM STDIN (DEFAULT 'd');
d
d
d
\.
SELECT * FROM counted ORDER BY n;
CREATE TABLE f (a text, b text);
COPY f FROM STDIN (FORMAT csv, FORCE_NULL *);
"",
\.
COPY f FROM STDIN (FORMAT csv, FORCE_NOT_NULL *);
"",
\.
COPY f FROM STDIN CSV FORCE NOT NULL * FORCE NULL *;
"",
\.
SELECT a IS NULL, b IS NULL FROM f ORDER BY 1, 2;
COPY f TO STDOUT (FORMAT csv, FORCE_NULL *);
COPY f TO STDOUT (ON_ERROR stop);
COPY f TO STDOUT (DEFAULT 'd');
COPY f TO STDOUT (REJECT_LIMIT 1);
COPY f TO STDOUT (LOG_VERBOSITY loud);
COPY f FROM STDIN (ON_ERROR skip);
\.
COPY f FROM STDIN (ON_ERROR ignore, ON_ERROR stop);
\.
COPY f FROM STDIN (ON_ERROR ignore, FORMAT binary);
\.
COPY f FROM STDIN (ON_ERROR ignore, REJECT_LIMIT 0);
\.
COPY f FROM STDIN (DEFAULT 'd', FORMAT binary);
\.
COPY f FROM STDIN (DEFAULT '\N');
\.
COPY f FROM STDIN (DEFAULT 'a,b', FORMAT csv);
\.
COPY f FROM STDIN (DEFAULT '"', FORMAT csv);
\.
COPY f FROM STDIN (DEFAULT E'\n');
\.
CREATE MATERIALIZED VIEW mv AS SELECT 1 AS a, 'x' AS b WITH NO DATA;
COPY mv TO STDOUT;
REFRESH MATERIALIZED VIEW mv;
COPY mv (b) TO STDOUT (HEADER);
COPY mv FROM STDIN;
\.
-- section: options of EXPLAIN
EXPLAIN (GENERIC_PLAN, ANALYZE) SELECT $1::int;
EXPLAIN (SERIALIZE) SELECT 1;
EXPLAIN (ANALYZE, SERIALIZE xml) SELECT 1;
CREATE FUNCTION output_of(options text) RETURNS text LANGUAGE plpgsql AS $$ DECLARE plan json; BEGIN EXECUTE 'EXPLAIN (ANALYZE, FORMAT json, ' || options || ') SELECT n, NULL::text FROM generate_series(1, 1000) n' INTO plan; RETURN plan -> 0 -> 'Serialization' ->> 'Output Volume'; END $$;
SELECT output_of('SERIALIZE'), output_of('SERIALIZE binary'), output_of('SERIALIZE none, MEMORY off');
DO $$ BEGIN EXECUTE 'EXPLAIN (MEMORY) SELECT 1'; END $$;
DO $$ BEGIN EXECUTE 'EXPLAIN (GENERIC_PLAN) SELECT * FROM k WHERE n = $1'; END $$;
