-- What names of relations mean: database, schema, search path, temporary tables.
-- section: databases
CREATE TABLE base (a int);
INSERT INTO base VALUES (1);
SELECT * FROM elsewhere.public.base;
INSERT INTO elsewhere.public.base VALUES (2);
UPDATE elsewhere.public.base SET a = 3;
DELETE FROM elsewhere.public.base;
DROP TABLE elsewhere.public.base;
TRUNCATE elsewhere.public.base;
ALTER TABLE elsewhere.public.base ADD COLUMN b int;
CREATE TABLE elsewhere.public.x (a int);
SELECT 'elsewhere.public.base'::regclass;
SELECT * FROM corpus_names.public.base;
INSERT INTO corpus_names.public.base VALUES (2);
SELECT * FROM x.corpus_names.public.base;
DROP TABLE x.corpus_names.public.base;
-- section: missing
SELECT * FROM nosuch.t;
SELECT * FROM public.t;
SELECT * FROM corpus_names.public.t;
SELECT * FROM pg_temp.t;
DELETE FROM corpus_names.nosuch.t;
ANALYZE t;
-- section: temporary
CREATE TEMP TABLE tt (a int);
ANALYZE tt;
ANALYZE pg_temp.tt;
ALTER TABLE pg_temp.tt ADD COLUMN b int;
CREATE INDEX ON pg_temp.tt (a);
INSERT INTO pg_temp.tt VALUES (1, 2);
TRUNCATE pg_temp.tt;
SELECT 'pg_temp.tt'::regclass;
SELECT cardinality(current_schemas(true)), current_schemas(false);
SELECT pg_my_temp_schema()::regnamespace::text LIKE 'pg_temp%';
DROP TABLE pg_temp.tt;
CREATE TEMP TABLE pg_class (b int);
SELECT * FROM pg_class;
SELECT relname FROM pg_catalog.pg_class WHERE relname = 'base';
DROP TABLE pg_temp.pg_class;
CREATE TEMP SEQUENCE ts;
SELECT nextval('pg_temp.ts'), nextval('ts');
CREATE TYPE pg_temp.pair AS (x int, y int);
SELECT '(1,2)'::pg_temp.pair;
DISCARD TEMP;
SELECT nextval('ts');
CREATE TEMP SEQUENCE public.tq;
-- section: what cannot be temporary or replaced
CREATE TEMP INDEX ON base (a);
CREATE TEMP SCHEMA q;
CREATE OR REPLACE TABLE q (a int);
CREATE OR REPLACE SEQUENCE q;
-- section: words of the language
CREATE TABLE words (a int CHECK (a > 0));
ALTER TABLE words RENAME COLUMN a TO "order";
INSERT INTO words VALUES (-1);
INSERT INTO words VALUES (1);
SELECT * FROM words;
SET search_path TO "$user", public, "My schema", "order";
SHOW search_path;
RESET search_path;
