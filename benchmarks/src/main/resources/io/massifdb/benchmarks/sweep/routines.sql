-- script: before trigger; size 4000
CREATE TABLE t (id int PRIMARY KEY, name text, changed timestamptz);
CREATE FUNCTION touch() RETURNS trigger LANGUAGE plpgsql AS $$
  BEGIN NEW.changed := now(); NEW.name := lower(NEW.name); RETURN NEW; END $$;
CREATE TRIGGER touch BEFORE INSERT OR UPDATE ON t FOR EACH ROW EXECUTE FUNCTION touch();
-- timed
INSERT INTO t SELECT g, 'Name' || g FROM generate_series(1, :n) g;
UPDATE t SET name = name || 'X';

-- script: audit trigger; size 1000
CREATE TABLE t (id int PRIMARY KEY, n int);
CREATE TABLE audit (id bigserial PRIMARY KEY, operation text, content jsonb);
CREATE FUNCTION record() RETURNS trigger LANGUAGE plpgsql AS $$
  BEGIN INSERT INTO audit (operation, content) VALUES (TG_OP, to_jsonb(NEW)); RETURN NULL; END $$;
CREATE TRIGGER record AFTER INSERT ON t FOR EACH ROW EXECUTE FUNCTION record();
-- timed
INSERT INTO t SELECT g, g FROM generate_series(1, :n) g;
-- check
SELECT count(*) FROM audit;

-- script: trigger that keeps a count; size 500
CREATE TABLE topic (id int PRIMARY KEY, posts int);
CREATE TABLE post (id int PRIMARY KEY, topic int REFERENCES topic);
INSERT INTO topic SELECT g, 0 FROM generate_series(0, :n / 10) g;
CREATE FUNCTION counted() RETURNS trigger LANGUAGE plpgsql AS $$
  BEGIN UPDATE topic SET posts = posts + 1 WHERE id = NEW.topic; RETURN NULL; END $$;
CREATE TRIGGER counted AFTER INSERT ON post FOR EACH ROW EXECUTE FUNCTION counted();
-- timed
INSERT INTO post SELECT g, g / 10 FROM generate_series(1, :n) g;
-- check
SELECT sum(posts) FROM topic;

-- script: trigger that looks up; size 500
CREATE TABLE price (item int PRIMARY KEY, cents int);
CREATE TABLE line (id int PRIMARY KEY, item int, cents int);
INSERT INTO price SELECT g, g FROM generate_series(1, :n) g;
CREATE FUNCTION priced() RETURNS trigger LANGUAGE plpgsql AS $$
  BEGIN SELECT cents INTO NEW.cents FROM price WHERE item = NEW.item; RETURN NEW; END $$;
CREATE TRIGGER priced BEFORE INSERT ON line FOR EACH ROW EXECUTE FUNCTION priced();
-- timed
INSERT INTO line SELECT g, g FROM generate_series(1, :n) g;
-- check
SELECT sum(cents) FROM line;

-- script: trigger with a transition table; size 4000
CREATE TABLE t (id int PRIMARY KEY, n int);
CREATE TABLE totals (n bigint);
CREATE FUNCTION summed() RETURNS trigger LANGUAGE plpgsql AS $$
  BEGIN INSERT INTO totals SELECT sum(n) FROM added; RETURN NULL; END $$;
CREATE TRIGGER summed AFTER INSERT ON t REFERENCING NEW TABLE AS added EXECUTE FUNCTION summed();
-- timed
INSERT INTO t SELECT g, g FROM generate_series(1, :n) g;
-- check
SELECT * FROM totals;

-- script: instead-of trigger; size 500
CREATE TABLE t (id int PRIMARY KEY, n int);
CREATE VIEW v AS SELECT id, n * 2 AS twice FROM t;
CREATE FUNCTION halved() RETURNS trigger LANGUAGE plpgsql AS $$
  BEGIN INSERT INTO t VALUES (NEW.id, NEW.twice / 2); RETURN NEW; END $$;
CREATE TRIGGER halved INSTEAD OF INSERT ON v FOR EACH ROW EXECUTE FUNCTION halved();
-- timed
INSERT INTO v SELECT g, g FROM generate_series(1, :n) g;

-- script: deferred constraint trigger; size 500
CREATE TABLE entry (id int PRIMARY KEY, booking int, cents int);
CREATE INDEX ON entry (booking);
CREATE FUNCTION balanced() RETURNS trigger LANGUAGE plpgsql AS $$
  BEGIN
    IF (SELECT sum(cents) FROM entry WHERE booking = NEW.booking) <> 0 THEN RAISE 'unbalanced'; END IF;
    RETURN NULL;
  END $$;
CREATE CONSTRAINT TRIGGER balanced AFTER INSERT ON entry DEFERRABLE INITIALLY DEFERRED
  FOR EACH ROW EXECUTE FUNCTION balanced();
-- timed
INSERT INTO entry SELECT g, g / 2, g % 2 * 2 - 1 FROM generate_series(0, :n - 1) g;

-- script: event trigger; size 10
CREATE TABLE log (command text);
CREATE FUNCTION logged() RETURNS event_trigger LANGUAGE plpgsql AS $$
  BEGIN INSERT INTO sweep.log SELECT object_identity FROM pg_event_trigger_ddl_commands(); END $$;
CREATE EVENT TRIGGER sweep_logged ON ddl_command_end WHEN TAG IN ('CREATE VIEW') EXECUTE FUNCTION logged();
-- timed, each
CREATE VIEW v:i AS SELECT :i AS n;
-- check
SELECT * FROM log;

-- script: arithmetic in a loop; size 20000
CREATE FUNCTION f(n int) RETURNS bigint LANGUAGE plpgsql AS $$
  DECLARE total bigint := 0;
  BEGIN FOR k IN 1..n LOOP IF k % 3 = 0 THEN total := total + k; ELSE total := total - 1; END IF; END LOOP; RETURN total; END $$;
-- timed
SELECT f(:n);

-- script: fill an array in a loop; size 2000
CREATE FUNCTION f(n int) RETURNS bigint LANGUAGE plpgsql AS $$
  DECLARE a int[] := '{}'; total bigint := 0;
  BEGIN
    FOR k IN 1..n LOOP a := array_append(a, k); END LOOP;
    FOR k IN 1..n LOOP a[k] := a[k] * 2; END LOOP;
    FOR k IN 1..n LOOP total := total + a[k]; END LOOP;
    RETURN total;
  END $$;
-- timed
SELECT f(:n);

-- script: loop over a query and update; size 500
CREATE TABLE t (id int PRIMARY KEY, n int);
INSERT INTO t SELECT g, g FROM generate_series(1, :n) g;
-- timed
DO $$ DECLARE r record; BEGIN FOR r IN SELECT * FROM t LOOP UPDATE t SET n = r.n + 1 WHERE id = r.id; END LOOP; END $$;
-- check
SELECT sum(n) FROM t;

-- script: exception blocks; size 300
CREATE TABLE t (id int PRIMARY KEY);
-- timed
DO $$ BEGIN
    FOR k IN 1..:n LOOP BEGIN INSERT INTO t VALUES (k / 2); EXCEPTION WHEN unique_violation THEN NULL; END; END LOOP;
  END $$;
-- check
SELECT count(*) FROM t;

-- script: dynamic SQL; size 200
CREATE TABLE t (id int PRIMARY KEY, n int);
INSERT INTO t SELECT g, g FROM generate_series(1, :n) g;
-- timed
DO $$ DECLARE found int; BEGIN
    FOR k IN 1..:n LOOP EXECUTE format('SELECT n FROM %I WHERE id = %s', 't', k) INTO STRICT found; END LOOP;
  END $$;

-- script: function that returns rows; size 4000
CREATE FUNCTION f(n int) RETURNS TABLE (k int, s text) LANGUAGE plpgsql AS $$
  BEGIN FOR j IN 1..n LOOP k := j; s := 'row ' || j; RETURN NEXT; END LOOP; END $$;
-- timed
SELECT count(*), max(s) FROM f(:n);

-- script: SQL function with a query; size 500
CREATE TABLE t (id int PRIMARY KEY, n int);
INSERT INTO t SELECT g, g FROM generate_series(1, :n) g;
CREATE FUNCTION n_of(key int) RETURNS int STABLE LANGUAGE sql AS 'SELECT n FROM t WHERE id = key';
-- timed
SELECT sum(n_of(g)) FROM generate_series(1, :n) g;

-- script: scalar functions; size 10000
CREATE FUNCTION gross(net numeric) RETURNS numeric IMMUTABLE RETURN round(net * 1.19, 2);
CREATE FUNCTION label(n int) RETURNS text IMMUTABLE LANGUAGE plpgsql AS $$ BEGIN RETURN lpad(n::text, 8, '0'); END $$;
-- timed
SELECT sum(gross(g)), max(label(g)) FROM generate_series(1, :n) g;

-- script: aggregate of a user; size 10000
CREATE FUNCTION longer(a text, b text) RETURNS text IMMUTABLE STRICT LANGUAGE sql AS 'SELECT greatest(a, b)';
CREATE AGGREGATE last_text(text) (sfunc = longer, stype = text);
-- timed
SELECT g % 10, last_text(g::text) FROM generate_series(1, :n) g GROUP BY 1;

-- script: procedure that commits; size 50
CREATE TABLE t (id int PRIMARY KEY);
CREATE PROCEDURE fill(n int) LANGUAGE plpgsql AS $$ BEGIN FOR k IN 1..n LOOP INSERT INTO t VALUES (k); COMMIT; END LOOP; END $$;
-- timed
CALL fill(:n);

-- script: policy of a tenant; size 100
CREATE ROLE sweep_user;
CREATE TABLE t (id int PRIMARY KEY, tenant int, n int);
CREATE INDEX ON t (tenant);
INSERT INTO t SELECT g, g / 20, g FROM generate_series(1, :n * 20) g;
ANALYZE t;
ALTER TABLE t ENABLE ROW LEVEL SECURITY;
CREATE POLICY own ON t USING (tenant = current_setting('app.tenant')::int);
GRANT USAGE ON SCHEMA sweep TO sweep_user;
GRANT ALL ON t TO sweep_user;
SET ROLE sweep_user;
-- timed, each
SET app.tenant = :i;
SELECT sum(n) FROM t;

-- script: policy with a sub-query; size 2000
CREATE ROLE sweep_user;
CREATE TABLE member (project int, name text, PRIMARY KEY (project, name));
CREATE TABLE t (id int PRIMARY KEY, project int, n int);
INSERT INTO member SELECT g, 'sweep_user' FROM generate_series(0, :n / 10) g;
ANALYZE member;
ALTER TABLE t ENABLE ROW LEVEL SECURITY;
CREATE POLICY members ON t USING (EXISTS (SELECT FROM member m WHERE m.project = t.project AND m.name = current_user));
GRANT USAGE ON SCHEMA sweep TO sweep_user;
GRANT ALL ON t, member TO sweep_user;
SET ROLE sweep_user;
-- timed
INSERT INTO t SELECT g, g / 10, g FROM generate_series(1, :n) g;
UPDATE t SET n = n + 1;
SELECT sum(n) FROM t;

-- script: grants and policies; size 10
CREATE ROLE sweep_user;
-- set-up, each
CREATE TABLE t:i (id int PRIMARY KEY, owner text);
-- timed, each
GRANT SELECT, UPDATE (owner) ON t:i TO sweep_user;
ALTER TABLE t:i ENABLE ROW LEVEL SECURITY;
CREATE POLICY own ON t:i USING (owner = current_user);
-- timed
REVOKE ALL ON ALL TABLES IN SCHEMA sweep FROM sweep_user;
