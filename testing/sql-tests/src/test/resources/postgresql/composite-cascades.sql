-- Dropping the type of a field costs a table no check and no other field
CREATE TYPE e AS ENUM ('a');
CREATE TYPE c AS (a int, e e);
CREATE FUNCTION ok(c) RETURNS bool LANGUAGE sql AS 'SELECT $1.a > 0';
CREATE TABLE w (i int CHECK (ok(json_populate_record(NULL::c, json_build_object('a', i)))));
-- differs: the composite type would go as a whole
DROP TYPE e CASCADE;
INSERT INTO w VALUES (-1);
DROP TYPE c CASCADE;
INSERT INTO w VALUES (-1);
CREATE SCHEMA kinds;
CREATE TYPE kinds.kind AS ENUM ('a');
CREATE TYPE pair AS (a int, k kinds.kind);
CREATE TABLE pairs AS SELECT (1, 'a')::pair p;
-- differs: the composite type would go as a whole
DROP SCHEMA kinds CASCADE;
SELECT (p).a FROM pairs;
CREATE ROLE field_owner;
CREATE TYPE owned_kind AS ENUM ('a');
ALTER TYPE owned_kind OWNER TO field_owner;
CREATE TYPE holder AS (a int, k owned_kind);
ALTER TABLE pairs ADD h holder;
-- differs: the composite type would go as a whole
DROP OWNED BY field_owner CASCADE;
ALTER TYPE holder OWNER TO field_owner;
DROP OWNED BY field_owner CASCADE;
DROP ROLE field_owner;
CREATE SCHEMA whole;
CREATE TYPE whole.one AS (a int);
ALTER TABLE w ADD o whole.one;
DROP SCHEMA whole CASCADE;
TABLE w;
-- Stored rows of a table lose only the field
CREATE EXTENSION hstore;
CREATE TYPE mood AS ENUM ('a');
CREATE TABLE inner_rows (n int);
CREATE TABLE item (a int, m mood, r inner_rows, h hstore);
CREATE TABLE history (old item);
INSERT INTO history VALUES ('(1,a,"(2)",)');
DROP TYPE mood CASCADE;
SELECT old::text FROM history;
DROP TABLE inner_rows CASCADE;
SELECT old::text FROM history;
DROP EXTENSION hstore CASCADE;
SELECT old::text FROM history;
CREATE TYPE tone AS ENUM ('a');
ALTER TABLE item ADD t tone;
ALTER TABLE history ADD several item[];
-- differs: the column would go as a whole
DROP TYPE tone CASCADE;
SELECT several::text FROM history;
CREATE TYPE shade AS ENUM ('a');
CREATE TYPE shaded AS (a shade, b int);
CREATE FUNCTION one_shaded() RETURNS shaded LANGUAGE plpgsql AS $$ DECLARE r shaded; BEGIN r.b = 1; RETURN r; END $$;
CREATE MATERIALIZED VIEW kept_shades AS SELECT (one_shaded()).b;
-- differs: the composite type would go as a whole
DROP TYPE shade CASCADE;
TABLE kept_shades;
