-- Routines that work at the source. Those named fine_ work at the target too, and those named bad_ do not.
SELECT current_setting('server_version_num')::int >= 180000 AS is_18 \gset
CREATE SCHEMA other;
CREATE TABLE other.rates (id int PRIMARY KEY, rate numeric(6, 2));
CREATE TABLE items (id int PRIMARY KEY, token uuid, name varchar(20), raw bytea);
CREATE TABLE notes (id text PRIMARY KEY, body text);
CREATE PROCEDURE fine_procedure(a int, OUT b int) LANGUAGE plpgsql AS 'BEGIN b := a; COMMIT; END';
CREATE FUNCTION fine_everything(wanted int, VARIADIC more text[]) RETURNS TABLE (n bigint) LANGUAGE plpgsql AS $$
DECLARE
  r record;
  whole items%ROWTYPE;
  one items.name%TYPE := left('uuidv7', 3)::varchar(5);
  c CURSOR (low int) FOR SELECT * FROM items WHERE id > low;
  numbers int[] := '{}';
  word text;
BEGIN
  -- pg_last_committed_xact() is only a comment here.
  SELECT * INTO STRICT whole FROM items WHERE id = $1;
  FOR r IN SELECT id, rate FROM rates LOOP numbers[r.id] := r.rate + 1; END LOOP;
  FOR found_row IN c(1) LOOP one := upper(found_row.name); END LOOP;
  OPEN c(2); FETCH c INTO r; word := r.name || r.id; CLOSE c;
  FOR i IN 1..3 LOOP CONTINUE WHEN i % 2 = 0; END LOOP;
  FOREACH word IN ARRAY more LOOP RAISE NOTICE 'no xpath(a, b) in %', word; END LOOP;
  CASE wanted WHEN 1, 2 THEN n := 1; ELSE n := extract(year FROM now()); END CASE;
  EXECUTE 'SELECT count(*) FROM items WHERE id = $1' INTO n USING wanted;
  CALL fine_procedure(1, wanted);
  INSERT INTO items (id) VALUES (1) ON CONFLICT (id) DO UPDATE SET name = excluded.name RETURNING * INTO whole;
  PERFORM set_config('app.user', 'x', true), current_setting('io_method', true);
  RETURN QUERY SELECT count(*) FROM unnest(numbers);
EXCEPTION WHEN unique_violation THEN
  RAISE 'failed: % %', SQLSTATE, SQLERRM USING HINT = whole.name;
END $$;
CREATE FUNCTION fine_trigger() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF TG_TABLE_NAME = 'items' AND TG_NARGS = 0 THEN NEW.id := NEW.id + 1; ELSE NEW.body := lower(NEW.body); END IF;
  RETURN NEW;
END $$;
CREATE TRIGGER shared BEFORE INSERT ON items FOR EACH ROW EXECUTE FUNCTION fine_trigger();
CREATE TRIGGER shared BEFORE INSERT ON notes FOR EACH ROW EXECUTE FUNCTION fine_trigger();
CREATE FUNCTION fine_transition() RETURNS trigger LANGUAGE plpgsql AS
  'BEGIN INSERT INTO notes SELECT id::text FROM added; RETURN NULL; END';
CREATE TRIGGER counted AFTER INSERT ON items REFERENCING NEW TABLE AS added EXECUTE FUNCTION fine_transition();
CREATE FUNCTION fine_sql() RETURNS numeric LANGUAGE sql AS 'SELECT max(rate) FROM other.rates';

-- These are fine too, but cannot be planned in advance.
CREATE FUNCTION late_polymorphic(a anyelement) RETURNS anyelement LANGUAGE plpgsql AS 'BEGIN RETURN a + a; END';
CREATE FUNCTION late_temporary(name text) RETURNS int LANGUAGE plpgsql AS $$
DECLARE r record;
BEGIN
  CREATE TEMPORARY TABLE work (id int, label varchar(9), at timestamp(3), price numeric(5, 2));
  EXECUTE format('SELECT length(%L) AS n', name) INTO r;
  RETURN r.n + (SELECT count(*) FROM work);
END $$;

CREATE FUNCTION bad_branch(rare bool) RETURNS text LANGUAGE plpgsql AS $$
BEGIN
  IF rare THEN RETURN pg_last_committed_xact(); END IF;
  RETURN '';
END $$;
CREATE FUNCTION bad_computed(name text) RETURNS void LANGUAGE plpgsql AS $$
BEGIN EXECUTE format('SELECT xpath(''/a'', doc) FROM %I', name); END $$;
CREATE FUNCTION bad_column() RETURNS void LANGUAGE plpgsql AS 'BEGIN PERFORM cmin FROM items; END';
CREATE FUNCTION bad_sql() RETURNS text LANGUAGE sql AS 'SELECT pg_read_file(''x'')';
CREATE TABLE wide (
  id int PRIMARY KEY, first_of_many_columns text, second_of_many_columns text, third_of_many_columns text,
  taken text DEFAULT pg_last_committed_xact());

\if :is_18
CREATE FUNCTION bad_trigger() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  NEW.name := pg_read_file('x');
  RETURN NEW;
END $$;
CREATE TRIGGER stamped BEFORE INSERT ON items FOR EACH ROW EXECUTE FUNCTION bad_trigger();
CREATE FUNCTION bad_overload() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN NEW.id := age(NEW.id::text::xid); RETURN NEW; END';
CREATE TRIGGER turned BEFORE INSERT ON items FOR EACH ROW EXECUTE FUNCTION bad_overload();
CREATE FUNCTION bad_arity() RETURNS void LANGUAGE plpgsql AS
  'BEGIN CREATE TEMPORARY TABLE t AS SELECT pg_read_file(''x'', 1, 6); END';
CREATE FUNCTION bad_aggregate() RETURNS xml LANGUAGE sql AS 'SELECT xmlagg(name::xml) FROM items';
CREATE FUNCTION bad_cast(a text) RETURNS text LANGUAGE plpgsql AS 'BEGIN RETURN a::gtsvector; END';
CREATE FUNCTION bad_syntax(a xml) RETURNS bool LANGUAGE plpgsql AS 'BEGIN RETURN a IS DOCUMENT; END';
CREATE FUNCTION bad_constant() RETURNS interval LANGUAGE plpgsql AS 'BEGIN RETURN ''PT0x10S''::interval; END';
CREATE FUNCTION bad_view() RETURNS bigint LANGUAGE plpgsql AS 'BEGIN RETURN (SELECT count(*) FROM pg_stat_io); END';
CREATE FUNCTION bad_catalog() RETURNS void LANGUAGE plpgsql AS 'BEGIN PERFORM m.set_option FROM pg_auth_members m; END';
CREATE FUNCTION bad_setting() RETURNS void LANGUAGE plpgsql AS 'BEGIN SHOW shared_memory_type; END';
CREATE FUNCTION bad_string() RETURNS void LANGUAGE plpgsql AS 'BEGIN EXECUTE ''SELECT NULL::xml IS DOCUMENT''; END';
CREATE FUNCTION bad_nested() RETURNS void LANGUAGE plpgsql AS 'BEGIN DO $x$ BEGIN PERFORM pg_ls_dir(''.''); END $x$; END';
CREATE FUNCTION bad_polymorphic(a anyelement) RETURNS text LANGUAGE sql AS 'SELECT pg_read_file(a::text)';
CREATE FUNCTION bad_standard() RETURNS text RETURN pg_read_file('x');
CREATE FUNCTION bad_parameter(a text DEFAULT pg_read_file('x')) RETURNS text LANGUAGE sql AS 'SELECT a';
CREATE DOMAIN bad_domain AS text DEFAULT pg_read_file('x');
CREATE POLICY bad_policy ON items USING (pg_read_file(name) = '');
CREATE TRIGGER bad_when BEFORE UPDATE ON items FOR EACH ROW WHEN (pg_read_file(NEW.name) > '') EXECUTE FUNCTION fine_trigger();
CREATE TABLE bad_default (id text PRIMARY KEY DEFAULT pg_read_file('x'));
CREATE TABLE bad_check (id text PRIMARY KEY CHECK (pg_read_file(id) = id));

CREATE FUNCTION fine_newer_trigger() RETURNS trigger LANGUAGE plpgsql AS
  'BEGIN NEW.token := uuidv7(); NEW.id := random(NEW.id, 9); RETURN NEW; END';
CREATE TRIGGER newer BEFORE INSERT ON items FOR EACH ROW EXECUTE FUNCTION fine_newer_trigger();
CREATE FUNCTION fine_constant() RETURNS interval LANGUAGE plpgsql AS 'BEGIN RETURN ''infinity''::interval; END';
CREATE FUNCTION fine_returning(OUT a int) LANGUAGE plpgsql AS 'BEGIN UPDATE items SET id = 1 RETURNING old.id INTO a; END';
CREATE FUNCTION fine_string() RETURNS void LANGUAGE plpgsql AS 'BEGIN EXECUTE ''SELECT now() AT LOCAL''; END';
CREATE TABLE fine_virtual (id int PRIMARY KEY, twice int GENERATED ALWAYS AS (id * 2) VIRTUAL);
\endif
