-- section: EXECUTE on a built-in function can be revoked and granted
CREATE ROLE built_in_guest;
CREATE ROLE built_in_clerk;
GRANT CREATE ON SCHEMA public TO PUBLIC;
CREATE VIEW napping AS SELECT pg_sleep(0)::text AS nap;
CREATE TABLE hashed (id int, h text DEFAULT md5('a'), CHECK (id <> 7 OR reverse(h) <> ''));
GRANT ALL ON napping, hashed TO PUBLIC;
CREATE FUNCTION lent() RETURNS text SECURITY DEFINER LANGUAGE sql AS 'SELECT md5(''a'')';
CREATE FUNCTION plain(text) RETURNS text IMMUTABLE LANGUAGE sql AS 'SELECT md5($1)';
CREATE FUNCTION looping() RETURNS int LANGUAGE plpgsql AS 'DECLARE a text := 1; BEGIN RETURN length(md5(a)); END';
CREATE MATERIALIZED VIEW kept AS SELECT md5('a') WITH NO DATA;
ALTER MATERIALIZED VIEW kept OWNER TO built_in_guest;
CREATE OPERATOR !!! (RIGHTARG = text, FUNCTION = md5);
SET ROLE built_in_guest;
PREPARE nap AS SELECT pg_sleep(0);
EXECUTE nap;
SELECT looping();
REVOKE EXECUTE ON FUNCTION pg_sleep FROM PUBLIC;
RESET ROLE;
REVOKE EXECUTE ON FUNCTION pg_sleep(float8), md5(text), repeat, pg_catalog.set_config FROM PUBLIC;
REVOKE ALL ON FUNCTION generate_series(int, int), pg_advisory_lock(bigint), lo_create(oid), current_setting(text) FROM PUBLIC;
GRANT EXECUTE ON FUNCTION pg_sleep(double precision) TO built_in_clerk WITH GRANT OPTION;
SET ROLE built_in_guest;
EXECUTE nap;
TABLE napping;
SELECT set_config('application_name', 'a', false);
SELECT * FROM generate_series(1, 2);
SELECT generate_series(1, 2);
SELECT pg_advisory_lock(1);
SELECT lo_create(0);
SELECT current_setting('application_name');
SELECT lent(), md5('a'::bytea), generate_series(1::bigint, 1);
SELECT plain('a');
SELECT looping();
SELECT !!! 'a';
INSERT INTO hashed (id) VALUES (1);
INSERT INTO hashed VALUES (1, 'a');
GRANT EXECUTE ON FUNCTION pg_sleep TO built_in_guest;
SET ROLE built_in_clerk;
GRANT EXECUTE ON FUNCTION pg_sleep TO built_in_guest;
SET ROLE built_in_guest;
EXECUTE nap;
RESET ROLE;
SELECT proname, proacl FROM pg_proc WHERE proname IN ('pg_sleep', 'set_config', 'initcap') ORDER BY 1;
SELECT has_function_privilege('built_in_guest', 'md5(text)', 'execute'), has_function_privilege('built_in_guest', 'md5(bytea)', 'execute');

-- section: no definition is a way around it
SET ROLE built_in_guest;
CREATE TABLE own (id int, v text);
INSERT INTO own VALUES (1, 'a');
CREATE FUNCTION nothing() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN NEW; END';
CREATE TABLE copied AS SELECT md5(v) FROM own;
REFRESH MATERIALIZED VIEW kept;
ALTER TABLE own ADD h text DEFAULT md5('a');
ALTER TABLE own ADD h text DEFAULT md5(random()::text);
ALTER TABLE own ADD h text GENERATED ALWAYS AS (md5(v)) STORED;
ALTER TABLE own ALTER v TYPE text USING md5(v);
ALTER TABLE own ADD CHECK (md5(v) <> '');
CREATE INDEX ON own (md5(v));
CREATE INDEX ON own (plain(v));
CREATE INDEX ON own (id) WHERE md5(v) <> '';
CREATE AGGREGATE repeated(int) (SFUNC = repeat, STYPE = text);
CREATE OPERATOR ### (RIGHTARG = text, FUNCTION = md5);
DO $$ BEGIN CREATE DOMAIN d AS text CHECK (md5(VALUE) <> ''); PERFORM 'a'::d; END $$;
DO $$ BEGIN CREATE DOMAIN d AS text CHECK (plain(VALUE) <> ''); PERFORM 'a'::d; END $$;
DO $$ BEGIN CREATE DOMAIN d AS text DEFAULT md5('a'); CREATE TABLE t (a int, b d); INSERT INTO t VALUES (1); END $$;
DO $$ BEGIN CREATE TRIGGER t BEFORE INSERT ON own FOR EACH ROW WHEN (md5(NEW.v) <> '') EXECUTE FUNCTION nothing(); INSERT INTO own VALUES (2, 'b'); END $$;
DO $$ BEGIN CREATE TABLE t (v text) PARTITION BY LIST (v); CREATE TABLE p PARTITION OF t (CHECK (md5(v) <> '')) DEFAULT; INSERT INTO t VALUES ('a'); END $$;
DO $$ BEGIN CREATE TABLE t (v text) PARTITION BY LIST (v); CREATE TABLE p (v text CHECK (md5(v) <> '')); ALTER TABLE t ATTACH PARTITION p DEFAULT; INSERT INTO t VALUES ('a'); END $$;
DO $$ BEGIN CREATE TABLE t (v text) PARTITION BY LIST (v); CREATE TABLE p PARTITION OF t FOR VALUES IN (md5('a')); END $$;
DO $$ BEGIN CREATE TABLE t (v text) PARTITION BY LIST (md5(v)); CREATE TABLE p PARTITION OF t FOR VALUES IN ('a'); INSERT INTO t VALUES ('a'); END $$;
DO $$ BEGIN CREATE FUNCTION f(a text DEFAULT md5('a')) RETURNS text RETURN a; PERFORM f(); END $$;
PREPARE echo(text) AS SELECT $1;
EXECUTE echo(md5('a'));
RESET ROLE;

-- section: a monitoring role can be allowed to reset the statistics
SELECT has_function_privilege('built_in_guest', 'pg_stat_reset_single_table_counters(oid)', 'execute');
GRANT EXECUTE ON FUNCTION pg_stat_reset_single_table_counters(oid) TO built_in_clerk;
SET ROLE built_in_guest;
SELECT pg_stat_reset_single_table_counters('own'::regclass);
SET ROLE built_in_clerk;
SELECT pg_stat_reset_single_table_counters('own'::regclass);
SELECT pg_stat_reset();
RESET ROLE;

-- section: USAGE on built-in types
REVOKE USAGE ON TYPE uuid, int4range FROM PUBLIC;
GRANT USAGE ON TYPE uuid TO built_in_clerk;
ALTER DEFAULT PRIVILEGES REVOKE USAGE ON TYPES FROM PUBLIC;
CREATE EXTENSION hstore;
SET ROLE built_in_guest;
CREATE TABLE typed (a uuid);
CREATE TABLE typed (a uuid[]);
CREATE TABLE typed (a hstore);
CREATE DOMAIN typed AS int4range;
SELECT NULL::uuid, has_type_privilege('uuid', 'usage'), has_type_privilege('uuid[]', 'usage'), has_type_privilege('text', 'usage');
SET ROLE built_in_clerk;
CREATE TABLE typed (a uuid);
RESET ROLE;
SELECT typname, typacl FROM pg_type WHERE typname IN ('uuid', '_uuid', 'hstore', 'text') ORDER BY 1;
GRANT USAGE ON TYPE _uuid TO built_in_guest;
GRANT USAGE ON TYPE int4multirange TO built_in_guest;
GRANT USAGE ON DOMAIN uuid TO built_in_guest;

-- section: what changes no right succeeds
GRANT SELECT ON pg_stat_database, pg_catalog.pg_class, information_schema.tables TO built_in_guest;
GRANT SELECT (relname) ON pg_class TO built_in_guest;
GRANT ALL ON pg_stat_activity TO built_in_guest;
GRANT SELECT ON ALL TABLES IN SCHEMA information_schema TO built_in_guest;
GRANT USAGE ON SCHEMA pg_catalog, information_schema TO built_in_guest;
REVOKE ALL ON pg_class FROM built_in_guest;
REVOKE ALL ON pg_authid FROM PUBLIC;
REVOKE CREATE ON SCHEMA pg_catalog FROM PUBLIC;
REVOKE CREATE ON TABLESPACE pg_default FROM PUBLIC;
GRANT EXECUTE ON FUNCTION int4pl(int, int), pg_catalog.sum(int) TO built_in_guest;
GRANT USAGE ON TYPE hashed TO built_in_guest;
GRANT USAGE ON LANGUAGE c TO built_in_guest;
GRANT EXECUTE ON FUNCTION md5(int) TO built_in_guest;
GRANT EXECUTE ON FUNCTION md5(txet) TO built_in_guest;
GRANT EXECUTE ON FUNCTION md5 TO built_in_guest;
GRANT EXECUTE ON FUNCTION public.md5(text) TO built_in_guest;
GRANT SELECT ON pg_class TO built_in_nobody;

-- section: what could not be enforced is refused
BEGIN;
-- differs: the operator would stay usable
REVOKE EXECUTE ON FUNCTION int4pl(int, int) FROM PUBLIC;
ROLLBACK;
BEGIN;
-- differs: pg_settings would stay readable
REVOKE EXECUTE ON FUNCTION pg_show_all_settings() FROM PUBLIC;
ROLLBACK;
BEGIN;
-- differs: the system table would stay readable
REVOKE SELECT ON pg_proc FROM PUBLIC;
ROLLBACK;
BEGIN;
-- differs: the system tables would stay readable
REVOKE USAGE ON SCHEMA information_schema FROM PUBLIC;
ROLLBACK;
BEGIN;
-- differs: only superusers can read the passwords
GRANT SELECT ON pg_shadow TO built_in_guest;
ROLLBACK;
BEGIN;
-- differs: the row type would stay usable
REVOKE USAGE ON TYPE hashed FROM PUBLIC;
ROLLBACK;

-- section: a grant on all functions outlasts a later REVOKE from PUBLIC
GRANT EXECUTE ON ALL FUNCTIONS IN SCHEMA pg_catalog TO built_in_clerk;
REVOKE EXECUTE ON FUNCTION initcap FROM PUBLIC;
SET ROLE built_in_clerk;
SELECT initcap(md5('a'));
RESET ROLE;

-- section: INSERT gives no privilege on the sequence of an identity column
CREATE TABLE numbered (id int GENERATED ALWAYS AS IDENTITY, v text);
GRANT ALL ON numbered TO built_in_guest;
SET ROLE built_in_guest;
INSERT INTO numbered (v) VALUES ('a') RETURNING id;
UPDATE numbered SET id = DEFAULT RETURNING id;
MERGE INTO numbered USING (VALUES (1)) one ON false WHEN NOT MATCHED THEN INSERT DEFAULT VALUES RETURNING id;
SELECT nextval('numbered_id_seq');
SELECT lastval();
RESET ROLE;

-- section: naming the present owner needs no right to become it
CREATE ROLE built_in_heir;
GRANT built_in_clerk TO built_in_heir WITH SET FALSE;
CREATE DATABASE built_in_owned OWNER built_in_clerk;
CREATE SCHEMA owned AUTHORIZATION built_in_clerk;
SET ROLE built_in_clerk;
CREATE COLLATION owned.bytes FROM "C";
CREATE TEXT SEARCH CONFIGURATION owned.words (COPY = simple);
SELECT lo_create(4711);
SET ROLE built_in_heir;
ALTER LARGE OBJECT 4711 OWNER TO built_in_clerk;
ALTER DATABASE built_in_owned OWNER TO built_in_clerk;
ALTER SCHEMA owned OWNER TO built_in_clerk;
ALTER COLLATION owned.bytes OWNER TO built_in_clerk;
ALTER TEXT SEARCH CONFIGURATION owned.words OWNER TO built_in_clerk;
ALTER DATABASE built_in_owned OWNER TO built_in_heir;
ALTER SCHEMA owned OWNER TO built_in_heir;
ALTER COLLATION owned.bytes OWNER TO built_in_guest;
RESET ROLE;
DROP DATABASE built_in_owned;

-- section: roles depend on these privileges
DROP ROLE built_in_heir;
DROP OWNED BY built_in_clerk, built_in_guest;
GRANT EXECUTE ON FUNCTION pg_sleep TO built_in_guest;
DROP ROLE built_in_guest;
DROP OWNED BY built_in_guest;
DROP ROLE built_in_clerk, built_in_guest;
