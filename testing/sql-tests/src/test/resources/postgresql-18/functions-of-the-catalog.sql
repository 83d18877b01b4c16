-- section: valid input
SELECT pg_input_is_valid('42', 'integer'), pg_input_is_valid('4x', 'int4'), pg_input_is_valid('70000', 'smallint'), pg_input_is_valid(NULL, 'int'), pg_input_is_valid('1', NULL);
SELECT t, v, pg_input_is_valid(v, t), (pg_input_error_info(v, t)).sql_error_code
FROM (VALUES ('numeric(4,2)', '123.4'), ('numeric(4,2)', '12.345'), ('varchar(2)', 'abc'), ('char(2)', 'ab  '), ('character', 'ab'), ('bit(3)', '10'), ('bit', '10'), ('date', '2023-02-29'),
  ('timestamp with time zone', '2024-01-01 Mars/Olympus'), ('interval day', 'soon'), ('uuid', 'x'), ('jsonb', '{"a":}'), ('json', '[1]'), ('int[]', '{1,x}'), ('varchar(1)[]', '{a,bc}'),
  ('int4range', '[3,1)'), ('inet', '1.2.3.400'), ('bool', 'maybe'), ('float8', '1e999'), ('bytea', '\xg'), ('tsquery', 'a &'), ('jsonpath', '$.'), ('xml', '<a>'), ('point', '(1'),
  ('regclass', 'nowhere'), ('regclass', 'pg_class'), ('regrole', 'nobody'), ('regtype', 'nothing'), ('regproc', 'nothing'), ('regnamespace', 'nowhere'), ('money', 'x'), ('"char"', 'abc'), ('pg_catalog.text', '')) c (t, v);
SELECT * FROM pg_input_error_info('x', 'int');
SELECT * FROM pg_input_error_info('1234.5', 'numeric(4,2)');
SELECT * FROM pg_input_error_info(value => '1', type_name => 'int');
SELECT pg_input_error_info('1', 'int'), pg_input_error_info(NULL, 'int');
SELECT pg_input_is_valid('1', 'nothing');
SELECT pg_input_is_valid('1', 'int) + (1');
SELECT pg_input_is_valid('1', '');
SELECT pg_input_is_valid('1', 'varchar(0)');
CREATE TYPE mood AS ENUM ('glad');
CREATE FUNCTION is_even(n int) RETURNS boolean LANGUAGE plpgsql IMMUTABLE AS $$BEGIN RETURN n % 2 = 0; END$$;
CREATE DOMAIN even AS int NOT NULL CHECK (is_even(VALUE));
CREATE DOMAIN small_even AS even CHECK (100 / VALUE > 10);
CREATE DOMAIN code AS varchar(2);
CREATE TYPE pair AS (m mood, e even);
SELECT t, v, pg_input_is_valid(v, t), e.message, e.sql_error_code
FROM (VALUES ('mood', 'glad'), ('mood', 'sad'), ('even', '2'), ('even', '3'), ('even', 'x'), ('small_even', '20'), ('public.even[]', '{2,NULL}'), ('code', 'abc'), ('pair', '(glad,2)'), ('pair', '(glad,1)'), ('pair', '(glad')) c (t, v),
  pg_input_error_info(v, t) e;
SELECT pg_input_is_valid('0', 'small_even');
CREATE TABLE staged (v text CHECK (pg_input_is_valid(v, 'even')));
INSERT INTO staged VALUES ('2'), ('4');
INSERT INTO staged VALUES ('5');
SELECT sum(CASE WHEN pg_input_is_valid(v, 'int') THEN v::int END) FROM (SELECT v FROM staged UNION ALL SELECT 'x') s;
SELECT j, jsonb_populate_record_valid(NULL::pair, j) FROM unnest('{"{\"e\": 2}", "{\"e\": 3}", "{}", "{\"m\": 1, \"e\": 2}", "[]", NULL}'::jsonb[]) j;
SELECT jsonb_populate_record_valid(1, '{}');
-- section: types
SELECT pg_basetype('small_even'), pg_basetype('code'), pg_basetype('mood'), pg_basetype('int'), pg_basetype('even[]'), pg_basetype('pair'), pg_basetype(1), pg_basetype(NULL);
SELECT t, to_regtypemod(t), format_type(to_regtype(t), to_regtypemod(t))
FROM unnest(ARRAY['text', 'varchar(32)', 'numeric(7,2)', 'timestamp(3) with time zone', 'bit', '"bit"', 'character', 'varchar(5)[]', 'interval(2)', 'code', 'nothing', 'nowhere.nothing']) t;
SELECT to_regtypemod('1 +');
-- section: privileges
CREATE ROLE functions_reader;
CREATE TABLE guarded (a int, b int);
SELECT pg_get_acl('pg_class'::regclass, 'guarded'::regclass, 0), pg_get_acl(0, 0, 0), pg_get_acl('pg_class'::regclass, 1, 0), pg_get_acl('pg_am'::regclass, 403, 0);
GRANT SELECT (b) ON guarded TO functions_reader;
GRANT INSERT ON guarded TO functions_reader;
GRANT EXECUTE ON FUNCTION is_even TO functions_reader;
SELECT pg_get_acl('pg_class'::regclass, 'guarded'::regclass, 0) = relacl, pg_get_acl('pg_class'::regclass, oid, 1), pg_get_acl('pg_class'::regclass, oid, 2) FROM pg_class WHERE relname = 'guarded';
SELECT pg_get_acl('pg_proc'::regclass, oid, 0) = proacl FROM pg_proc WHERE proname = 'is_even';
SELECT pg_get_acl(1, 1, 0);
SELECT lo_create(71001), lo_create(71002);
ALTER LARGE OBJECT 71002 OWNER TO functions_reader;
SELECT has_largeobject_privilege(71001, 'SELECT'), has_largeobject_privilege('functions_reader', 71001, 'UPDATE'), has_largeobject_privilege('functions_reader'::regrole, 71002, 'select with grant option'), has_largeobject_privilege(71003, 'SELECT');
SELECT has_largeobject_privilege(71001, 'INSERT');
CREATE SEQUENCE counter START 5;
SELECT * FROM pg_get_sequence_data('counter');
SELECT setval('counter', 9);
SELECT * FROM pg_get_sequence_data('counter');
SELECT * FROM pg_get_sequence_data('guarded');
CREATE SCHEMA closed;
CREATE TYPE closed.secret AS ENUM ('a');
SET ROLE functions_reader;
SELECT * FROM pg_get_sequence_data('counter');
SELECT pg_input_is_valid('a', 'closed.secret');
SELECT pg_input_is_valid('closed.secret', 'regtype');
RESET ROLE;
DROP OWNED BY functions_reader;
DROP ROLE functions_reader;
-- section: publications
CREATE TABLE whole (id int PRIMARY KEY) PARTITION BY RANGE (id);
CREATE TABLE part PARTITION OF whole DEFAULT;
CREATE PUBLICATION by_root FOR TABLE whole WITH (publish_via_partition_root);
CREATE PUBLICATION by_leaf FOR TABLE part, guarded (b);
SELECT p.pubname, t.relid::regclass, t.attrs
FROM (SELECT (pg_get_publication_tables(VARIADIC array_agg(pubname::text))).* FROM pg_publication) t JOIN pg_publication p ON p.oid = t.pubid
WHERE p.pubname = 'by_leaf';
SELECT relid::regclass::text FROM pg_get_publication_tables(VARIADIC '{by_root,by_leaf}') ORDER BY 1;
SELECT * FROM pg_get_publication_tables(VARIADIC '{missing}');
-- section: the server
SELECT pg_column_toast_chunk_id(1), pg_numa_available() IS NOT NULL;
SELECT system_user, SYSTEM_USER IS NULL, "system_user"();
CREATE TABLE audited (who text DEFAULT system_user, n int);
CREATE VIEW whoever AS SELECT system_user AS who FROM audited;
ALTER TABLE audited ADD "system_user" text DEFAULT 'a column';
INSERT INTO audited (n) VALUES (1);
SELECT who, pg_get_viewdef('whoever') ~ 'SYSTEM_USER AS who' FROM whoever;
SELECT pg_get_expr(adbin, adrelid) FROM pg_attrdef WHERE adrelid = 'audited'::regclass AND adnum = 1;
SELECT type FROM pg_get_wait_events() WHERE name = 'PgSleep';
-- section: a definition keeps the built-in function
CREATE TABLE stamped (id uuid DEFAULT uuidv7(), n int, bits text GENERATED ALWAYS AS (to_bin(n)) STORED, m int CHECK (to_oct(m) <> 'own'));
CREATE VIEW bits AS SELECT to_bin(5);
CREATE FUNCTION uuidv7() RETURNS uuid LANGUAGE sql AS 'SELECT NULL::uuid';
CREATE FUNCTION to_bin(int) RETURNS text LANGUAGE sql IMMUTABLE AS $$SELECT 'own'$$;
CREATE FUNCTION to_oct(int) RETURNS text LANGUAGE sql IMMUTABLE AS $$SELECT 'own'$$;
ALTER TABLE stamped ALTER m TYPE int8;
CREATE TABLE stamped_too (LIKE stamped INCLUDING ALL);
INSERT INTO stamped (n, m) VALUES (2, 1) RETURNING uuid_extract_version(id), bits;
INSERT INTO stamped_too (n, m) VALUES (2, 1) RETURNING uuid_extract_version(id), bits;
TABLE bits;
CREATE TABLE dated (at timestamptz);
CREATE INDEX ON dated (date_add(at, '1 day'));
ALTER TABLE dated ADD id uuid GENERATED ALWAYS AS (pg_catalog.uuidv7()) STORED;
CREATE TABLE drawn (ns int[] GENERATED ALWAYS AS (array_shuffle('{1,2}'::int[])) STORED);
CREATE INDEX ON staged (pg_input_is_valid(v, 'date'));
CREATE TABLE keyed (id uuid) PARTITION BY HASH ((pg_catalog.uuidv7()));
CREATE INDEX ON dated (date_add(at, '1 day', 'UTC'));
