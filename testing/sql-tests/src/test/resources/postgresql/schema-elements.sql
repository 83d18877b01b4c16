-- section: CREATE SCHEMA with elements
CREATE ROLE se_keeper;
CREATE ROLE se_guest;
CREATE TABLE shelf (id int PRIMARY KEY, label text);
INSERT INTO shelf VALUES (1, 'public');
CREATE FUNCTION doubled() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN NEW.size := NEW.size * 2; RETURN NEW; END $$;
CREATE SCHEMA yard
  GRANT SELECT ON heavy TO se_guest WITH GRANT OPTION
  CREATE TRIGGER twice BEFORE INSERT ON crate FOR EACH ROW EXECUTE FUNCTION doubled()
  CREATE UNIQUE INDEX ON crate (size) WHERE size > 0
  CREATE VIEW heavy AS SELECT id, size FROM crate WHERE size > 9
  CREATE VIEW yard.labels AS SELECT label FROM shelf
  CREATE TABLE shelf (id int PRIMARY KEY, label text)
  CREATE TABLE crate (id int PRIMARY KEY DEFAULT nextval('numbers'), size int, shelf int REFERENCES shelf)
  CREATE TABLE log (day int) PARTITION BY RANGE (day)
  CREATE TABLE early PARTITION OF log FOR VALUES FROM (0) TO (9)
  CREATE SEQUENCE numbers START 40
  GRANT USAGE, CREATE ON SCHEMA yard TO se_guest;
SELECT relname, relkind FROM pg_class WHERE relnamespace = 'yard'::regnamespace ORDER BY 1;
SHOW search_path;
INSERT INTO yard.crate (size) VALUES (3), (7);
INSERT INTO yard.crate (size) VALUES (7);
INSERT INTO yard.crate (size, shelf) VALUES (1, 1);
TABLE yard.labels;
SET ROLE se_guest;
TABLE yard.heavy;
TABLE yard.crate;
RESET ROLE;
-- section: CREATE SCHEMA: the owner runs the elements
CREATE SCHEMA AUTHORIZATION se_keeper CREATE TABLE tool (id serial) CREATE VIEW peek AS TABLE public.shelf;
SELECT relname, relowner::regrole FROM pg_class WHERE relnamespace = 'se_keeper'::regnamespace ORDER BY 1;
SELECT current_user = session_user;
TABLE se_keeper.peek;
CREATE SCHEMA shed AUTHORIZATION se_keeper CREATE TABLE t (id int REFERENCES public.shelf);
CREATE SCHEMA shed AUTHORIZATION se_keeper GRANT SELECT ON public.shelf TO se_guest;
SELECT current_user = session_user;
ALTER DEFAULT PRIVILEGES FOR ROLE se_keeper GRANT SELECT ON TABLES TO se_guest;
CREATE SCHEMA "Odd, ""name""" AUTHORIZATION se_keeper CREATE TABLE t (id int);
SELECT has_table_privilege('se_guest', '"Odd, ""name""".t', 'SELECT');
ALTER DEFAULT PRIVILEGES FOR ROLE se_keeper REVOKE CREATE ON SCHEMAS FROM se_keeper;
CREATE SCHEMA shed AUTHORIZATION se_keeper CREATE TABLE t (id int);
SET ROLE se_guest;
CREATE SCHEMA shed CREATE TABLE t (id int);
RESET ROLE;
DO $$ BEGIN EXECUTE format('GRANT CREATE ON DATABASE %I TO se_guest', current_database()); END $$;
SET ROLE se_guest;
CREATE SCHEMA shed AUTHORIZATION se_keeper CREATE TABLE t (id int);
CREATE SCHEMA AUTHORIZATION CURRENT_ROLE CREATE TABLE se_guest.own (id int) CREATE INDEX ON se_guest.own (id);
RESET ROLE;
SELECT relname, relowner::regrole FROM pg_class WHERE relnamespace = 'se_guest'::regnamespace ORDER BY 1;
-- section: CREATE SCHEMA: all elements or none
CREATE SCHEMA shed CREATE TABLE public.t (id int);
CREATE SCHEMA shed CREATE SEQUENCE yard.s;
CREATE SCHEMA shed CREATE INDEX ON public.shelf (label);
CREATE SCHEMA shed CREATE INDEX ON shelf (label);
CREATE SCHEMA shed CREATE TRIGGER g BEFORE INSERT ON shelf EXECUTE FUNCTION doubled();
CREATE SCHEMA shed CREATE TEMP TABLE t (id int);
CREATE SCHEMA shed CREATE TABLE t (id int) CREATE TABLE t (id int);
CREATE SCHEMA shed CREATE VIEW a AS TABLE b CREATE VIEW b AS SELECT 1;
CREATE SCHEMA shed CREATE TABLE t (id int) CREATE INDEX CONCURRENTLY ON t (id);
CREATE SCHEMA IF NOT EXISTS shed CREATE TABLE t (id int);
CREATE SCHEMA shed CREATE TYPE e AS ENUM ('a');
CREATE SCHEMA shed CREATE TABLE t AS SELECT 1;
CREATE SCHEMA shed GRANT se_keeper TO se_guest;
CREATE SCHEMA shed REVOKE ALL ON shelf FROM se_guest;
CREATE SCHEMA yard CREATE TABLE t (id int);
CREATE TEMP TABLE t (other int);
CREATE SCHEMA shed CREATE VIEW v AS TABLE pg_temp.t;
BEGIN;
CREATE SCHEMA shed CREATE TABLE t (id int) CREATE INDEX ON t (id);
INSERT INTO shed.t VALUES (1);
ROLLBACK;
SELECT count(*) FROM pg_namespace WHERE nspname = 'shed';
SHOW search_path;
DO $$ BEGIN CREATE SCHEMA shed CREATE TABLE t (id int) CREATE VIEW v AS SELECT 1 AS one; END $$;
TABLE shed.v;
DROP OWNED BY se_keeper CASCADE;
DROP OWNED BY se_guest CASCADE;
DROP ROLE se_keeper, se_guest;
