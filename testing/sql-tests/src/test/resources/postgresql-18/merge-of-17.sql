-- section: RETURNING
CREATE TABLE stock (id int PRIMARY KEY, n int DEFAULT 7, twice int GENERATED ALWAYS AS (n * 2) STORED);
CREATE TABLE moves (item int, delta int, note text);
INSERT INTO stock VALUES (1, 10), (2, 20), (3, 30), (5, 50);
INSERT INTO moves VALUES (1, 5, 'more'), (2, -20, 'gone'), (4, 40, 'fresh'), (5, 0, NULL);
BEGIN;
-- unordered
MERGE INTO stock s USING moves m ON s.id = m.item
WHEN MATCHED AND s.n + m.delta = 0 THEN DELETE
WHEN MATCHED AND m.delta = 0 THEN DO NOTHING
WHEN MATCHED THEN UPDATE SET n = n + delta
WHEN NOT MATCHED THEN INSERT VALUES (item, delta)
RETURNING merge_action(), *, old.n, new.n, old, new, s, m;
SELECT * FROM stock ORDER BY id;
ROLLBACK;
BEGIN;
-- unordered
MERGE INTO stock s USING moves m ON s.id = m.item
WHEN MATCHED AND delta < 0 THEN DELETE
WHEN NOT MATCHED BY TARGET THEN INSERT (id) VALUES (item)
RETURNING WITH (OLD AS o, NEW AS a) (SELECT lower(merge_action()) || note), o.*, a.*, o.tableoid::regclass, a.tableoid::regclass,
  CASE merge_action() WHEN 'DELETE' THEN 1 END, (SELECT count(*) FROM stock), 'text', NULL;
ROLLBACK;
MERGE INTO stock USING moves ON id = item WHEN MATCHED THEN DO NOTHING RETURNING *;
MERGE INTO stock USING (SELECT 1 AS k) x ON id = k WHEN MATCHED THEN UPDATE SET n = 11 RETURNING 1, pg_typeof(merge_action());
MERGE INTO stock USING (VALUES (1), (1)) x (k) ON id = k WHEN MATCHED THEN UPDATE SET n = 11 RETURNING *;
MERGE INTO stock USING moves ON id = item WHEN MATCHED THEN DELETE RETURNING count(*);
MERGE INTO stock USING moves ON id = item WHEN MATCHED AND merge_action() = 'DELETE' THEN DELETE RETURNING 1;
SELECT merge_action();
UPDATE stock SET n = 1 RETURNING merge_action();

BEGIN;
CREATE FUNCTION count_stock() RETURNS bigint LANGUAGE plpgsql AS $$ BEGIN RETURN (SELECT count(*) FROM stock); END $$;
MERGE INTO stock USING generate_series(10, 12) k ON false WHEN NOT MATCHED THEN INSERT VALUES (k) RETURNING k, count_stock(), (SELECT count(*) FROM stock);
MERGE INTO stock USING (VALUES (22), (21), (20)) x (k) ON false WHEN NOT MATCHED AND k = 21 THEN INSERT VALUES (k, 0) WHEN NOT MATCHED THEN INSERT VALUES (k)
RETURNING k, (SELECT note FROM moves WHERE item = k - 20);
CREATE SEQUENCE drawn;
-- unordered
MERGE INTO stock USING (SELECT nextval('drawn') AS k FROM generate_series(1, 2)) x ON id = k AND n > (SELECT 0)
WHEN MATCHED THEN UPDATE SET n = 0 WHEN NOT MATCHED THEN INSERT VALUES (k) WHEN NOT MATCHED BY SOURCE THEN DELETE RETURNING merge_action(), k, id;
ROLLBACK;

-- section: BY SOURCE
BEGIN;
-- unordered
MERGE INTO stock s USING moves m ON s.id = m.item
WHEN NOT MATCHED BY SOURCE THEN DELETE
WHEN NOT MATCHED THEN INSERT VALUES (item, delta)
WHEN MATCHED AND delta > 0 THEN UPDATE SET n = delta
RETURNING merge_action(), m, m.note, old, new, old.ctid IS NULL, new.ctid IS NULL, m.ctid IS NULL;
SELECT * FROM stock ORDER BY id;
ROLLBACK;
BEGIN;
MERGE INTO stock s USING (SELECT NULL::int AS k) m ON s.id = m.k
WHEN NOT MATCHED BY SOURCE AND id = 1 THEN DO NOTHING
WHEN NOT MATCHED BY SOURCE AND n < 25 THEN UPDATE SET n = -n
WHEN NOT MATCHED BY SOURCE AND id IN (SELECT item FROM moves) THEN DELETE;
SELECT * FROM stock ORDER BY id;
-- unordered
MERGE INTO stock s USING (SELECT NULL::int AS k) m ON s.id = 1
WHEN MATCHED THEN UPDATE SET n = 0
WHEN NOT MATCHED BY SOURCE THEN UPDATE SET n = DEFAULT RETURNING m, m IS NULL, s.*;
MERGE INTO stock s USING (SELECT 1 WHERE false) m (k) ON s.id = k WHEN NOT MATCHED BY SOURCE THEN DELETE WHEN NOT MATCHED THEN INSERT VALUES (k);
TABLE stock;
ROLLBACK;
BEGIN;
-- unordered
MERGE INTO stock s USING moves m ON s.id = m.item AND s.n > (SELECT min(n) FROM stock)
WHEN MATCHED THEN UPDATE SET n = 0
WHEN NOT MATCHED BY SOURCE THEN DELETE
WHEN NOT MATCHED THEN INSERT VALUES (item + 100) RETURNING merge_action(), m, s;
-- unordered
MERGE INTO stock s USING moves m ON s.id = m.item AND EXISTS (SELECT FROM moves o WHERE o.item > s.id)
WHEN MATCHED THEN UPDATE SET n = 1
WHEN NOT MATCHED BY SOURCE THEN DELETE RETURNING merge_action(), m, s;
ROLLBACK;
MERGE INTO stock s USING moves m ON s.id = m.item WHEN NOT MATCHED BY SOURCE AND m.delta > 0 THEN DELETE;
MERGE INTO stock s USING moves m ON s.id = m.item WHEN NOT MATCHED BY SOURCE THEN UPDATE SET n = delta;
MERGE INTO stock s USING moves m ON s.id = m.item WHEN NOT MATCHED BY SOURCE THEN INSERT DEFAULT VALUES;
MERGE INTO stock s USING moves m ON s.id = m.item WHEN NOT MATCHED BY TARGET THEN DELETE;
MERGE INTO stock s USING moves m ON s.id = m.item WHEN MATCHED BY SOURCE THEN DELETE;
MERGE INTO stock s USING moves m ON s.id = m.item WHEN NOT MATCHED BY SOURCE THEN DELETE WHEN NOT MATCHED BY SOURCE THEN DO NOTHING;
CREATE TABLE loose (a int, b text);
INSERT INTO loose VALUES (NULL, NULL), (1, 'x'), (1, 'x');
-- unordered
MERGE INTO loose USING moves ON a = item WHEN NOT MATCHED BY SOURCE THEN UPDATE SET b = 'lost' WHEN MATCHED THEN DELETE RETURNING old, new, note;

-- section: WITH, COPY and prepared statements
BEGIN;
WITH merged AS (
  MERGE INTO stock USING moves ON id = item WHEN MATCHED THEN UPDATE SET n = delta WHEN NOT MATCHED THEN INSERT VALUES (item, delta)
  RETURNING merge_action() AS action, id, old.n AS before),
logged AS (INSERT INTO loose SELECT id, action FROM merged RETURNING *)
SELECT m.*, l.b, (SELECT count(*) FROM stock) FROM merged m JOIN logged l ON a = id ORDER BY id;
WITH unread AS (MERGE INTO stock USING moves ON id = item WHEN NOT MATCHED BY SOURCE THEN DELETE) SELECT count(*) FROM stock;
-- unordered
WITH taken AS (MERGE INTO stock USING moves ON id = item WHEN MATCHED AND delta > 0 THEN DELETE RETURNING stock.*)
MERGE INTO loose USING taken ON a = id WHEN MATCHED THEN UPDATE SET b = n::text RETURNING loose.*;
SELECT * FROM stock ORDER BY id;
ROLLBACK;
WITH silent AS (MERGE INTO stock USING moves ON id = item WHEN MATCHED THEN DELETE) SELECT * FROM silent;
SELECT * FROM (WITH m AS (MERGE INTO stock USING moves ON id = item WHEN MATCHED THEN DELETE RETURNING id) TABLE m) x;
CREATE VIEW never AS WITH m AS (MERGE INTO stock USING moves ON id = item WHEN MATCHED THEN DELETE RETURNING id) TABLE m;
COPY (MERGE INTO stock USING (VALUES (1)) x (k) ON id = k WHEN MATCHED THEN UPDATE SET n = 12 RETURNING merge_action(), old.n, new.n) TO STDOUT;
COPY (MERGE INTO stock USING moves ON id = item WHEN MATCHED THEN DELETE) TO STDOUT;
PREPARE put(int, int) AS MERGE INTO stock USING (SELECT $1 AS k) x ON id = k WHEN MATCHED THEN UPDATE SET n = $2 WHEN NOT MATCHED THEN INSERT VALUES (k, $2) RETURNING merge_action(), old.n, new.n, $2;
EXECUTE put(9, 1);
EXECUTE put(9, 2);
DELETE FROM stock WHERE id = 9;

-- section: triggers and foreign keys
CREATE TABLE log (step serial, what text);
CREATE FUNCTION note_row() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF TG_OP = 'DELETE' THEN RETURN OLD; END IF;
  NEW.n := NEW.n + 1;
  RETURN CASE WHEN NEW.id <> 40 THEN NEW END;
END $$;
CREATE FUNCTION note_statement() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN INSERT INTO log (what) VALUES (TG_WHEN || ' ' || TG_OP); RETURN NULL; END $$;
CREATE FUNCTION note_rows() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN INSERT INTO log (what) SELECT TG_OP || ' ' || string_agg(id::text, ',' ORDER BY id) FROM changed; RETURN NULL; END $$;
BEGIN;
CREATE TABLE uses (id int REFERENCES stock ON DELETE CASCADE);
INSERT INTO uses VALUES (1), (3);
CREATE TRIGGER a BEFORE INSERT OR UPDATE OR DELETE ON stock FOR EACH ROW EXECUTE FUNCTION note_row();
CREATE TRIGGER b BEFORE INSERT OR UPDATE OR DELETE ON stock EXECUTE FUNCTION note_statement();
CREATE TRIGGER c AFTER DELETE ON stock REFERENCING OLD TABLE changed EXECUTE FUNCTION note_rows();
CREATE TRIGGER d AFTER INSERT ON stock REFERENCING NEW TABLE changed EXECUTE FUNCTION note_rows();
-- unordered
MERGE INTO stock USING (VALUES (1, 'a'), (40, 'skipped'), (41, 'c')) x (k, word) ON id = k
WHEN MATCHED THEN UPDATE SET n = 0 WHEN NOT MATCHED THEN INSERT VALUES (k) WHEN NOT MATCHED BY SOURCE THEN DELETE
RETURNING merge_action(), word, old, new;
-- unordered
MERGE INTO stock USING (VALUES (39, 'a'), (40, 'skipped'), (42, 'c')) x (k, word) ON id = k WHEN NOT MATCHED THEN INSERT VALUES (k) RETURNING *;
SELECT what FROM log ORDER BY step;
TABLE uses;
CREATE TABLE holds (id int REFERENCES stock);
INSERT INTO holds VALUES (1);
MERGE INTO stock USING (VALUES (41)) x (k) ON id = k WHEN NOT MATCHED BY SOURCE THEN DELETE RETURNING id;
ROLLBACK;

-- section: partitions
CREATE TABLE parts (id int, region text, n int) PARTITION BY LIST (region);
CREATE TABLE parts_a PARTITION OF parts FOR VALUES IN ('a');
CREATE TABLE parts_b (n int, region text, id int);
ALTER TABLE parts ATTACH PARTITION parts_b FOR VALUES IN ('b');
INSERT INTO parts VALUES (1, 'a', 10), (2, 'b', 20), (3, 'a', 30);
-- unordered
MERGE INTO parts p USING (VALUES (4, 'b'), (1, 'b'), (5, 'a'), (6, 'b')) x (k, r) ON id = k
WHEN MATCHED THEN UPDATE SET region = r WHEN NOT MATCHED THEN INSERT VALUES (k, r, 0)
WHEN NOT MATCHED BY SOURCE AND id = 2 THEN UPDATE SET region = 'a' WHEN NOT MATCHED BY SOURCE THEN DELETE
RETURNING merge_action(), x, old.tableoid::regclass, old, new.tableoid::regclass, new;
CREATE TRIGGER a BEFORE INSERT OR UPDATE ON parts FOR EACH ROW EXECUTE FUNCTION note_row();
-- unordered
MERGE INTO parts p USING (VALUES (39, 'b'), (40, 'b'), (41, 'a')) x (k, r) ON id = k WHEN NOT MATCHED THEN INSERT VALUES (k, r, 0) RETURNING *;
SELECT tableoid::regclass, * FROM parts ORDER BY id;

-- section: updatable views
CREATE VIEW small WITH (security_barrier) AS SELECT n AS amount, id, 'fixed' AS label FROM stock WHERE n < 25;
ALTER VIEW small ALTER amount SET DEFAULT 3;
CREATE VIEW checked AS SELECT * FROM small WHERE amount > 0 WITH CHECK OPTION;
BEGIN;
-- unordered
MERGE INTO small USING (VALUES (1), (8)) x (k) ON id = k
WHEN MATCHED THEN UPDATE SET amount = amount + 100 WHEN NOT MATCHED THEN INSERT (id) VALUES (k) WHEN NOT MATCHED BY SOURCE THEN DELETE
RETURNING merge_action(), *, old, old.label, new, new.label;
SELECT * FROM stock ORDER BY id;
ROLLBACK;
MERGE INTO small USING (VALUES (3)) x (k) ON id = k WHEN MATCHED THEN DELETE WHEN NOT MATCHED THEN INSERT (id) VALUES (k);
MERGE INTO small USING (VALUES (1), (1)) x (k) ON id = k WHEN MATCHED THEN DELETE;
MERGE INTO small USING (VALUES (1)) x (k) ON id = k WHEN MATCHED THEN UPDATE SET label = 'x';
MERGE INTO checked USING (VALUES (1)) x (k) ON id = k WHEN MATCHED THEN UPDATE SET amount = 99;
MERGE INTO checked USING (VALUES (8)) x (k) ON id = k WHEN NOT MATCHED THEN INSERT VALUES (0, k);
MERGE INTO checked USING (VALUES (1)) x (k) ON id = k WHEN MATCHED THEN UPDATE SET amount = 13 RETURNING checked.*;
MERGE INTO checked USING (VALUES (1)) x (k) ON id = k WHEN MATCHED THEN DO NOTHING;

CREATE FUNCTION peek(int) RETURNS boolean IMMUTABLE COST 0.001 LANGUAGE plpgsql AS $$ BEGIN IF $1 >= 25 THEN RAISE 'saw %', $1; END IF; RETURN true; END $$;
MERGE INTO small USING moves ON id = item AND peek(amount) WHEN MATCHED AND peek(amount) THEN UPDATE SET amount = amount;
MERGE INTO small USING moves ON id = item AND peek(amount) WHEN NOT MATCHED BY SOURCE AND peek(amount) THEN DELETE WHEN NOT MATCHED THEN DO NOTHING;
MERGE INTO small USING moves ON id = item AND (SELECT peek(amount)) WHEN NOT MATCHED BY SOURCE THEN DELETE WHEN NOT MATCHED THEN DO NOTHING;

-- section: views with triggers
CREATE VIEW totals AS SELECT item AS id, sum(delta)::int AS n FROM moves GROUP BY item;
MERGE INTO totals USING stock s ON totals.id = s.id WHEN MATCHED THEN DELETE;
MERGE INTO totals USING stock s ON totals.id = s.id WHEN MATCHED THEN DO NOTHING;
CREATE TRIGGER a INSTEAD OF INSERT OR UPDATE ON totals FOR EACH ROW EXECUTE FUNCTION note_row();
MERGE INTO totals USING stock s ON totals.id = s.id WHEN NOT MATCHED THEN INSERT VALUES (1) WHEN MATCHED THEN DELETE;
CREATE TRIGGER b INSTEAD OF DELETE ON totals FOR EACH ROW EXECUTE FUNCTION note_row();
CREATE TRIGGER c BEFORE INSERT OR UPDATE OR DELETE ON totals EXECUTE FUNCTION note_statement();
-- unordered
MERGE INTO totals t USING (VALUES (1), (1), (3), (40)) x (k) ON t.id = k
WHEN MATCHED THEN UPDATE SET n = 0 WHEN NOT MATCHED THEN INSERT VALUES (k, k) WHEN NOT MATCHED BY SOURCE AND t.id > 2 THEN DELETE
RETURNING merge_action(), k, t, old, new;
SELECT what FROM log ORDER BY step;
CREATE VIEW above AS SELECT * FROM totals WHERE n > 0 WITH CHECK OPTION;
MERGE INTO above USING (VALUES (1)) x (k) ON id = k WHEN MATCHED THEN UPDATE SET n = 0 RETURNING old, new;
MERGE INTO above USING (VALUES (1)) x (k) ON id = k WHEN MATCHED THEN UPDATE SET n = -1;
CREATE VIEW half AS SELECT id, n FROM stock;
CREATE TRIGGER a INSTEAD OF INSERT ON half FOR EACH ROW EXECUTE FUNCTION note_row();
MERGE INTO half USING moves ON id = item WHEN MATCHED THEN DELETE WHEN NOT MATCHED THEN INSERT VALUES (item);

-- section: routines
CREATE FUNCTION put_one(k int) RETURNS text LANGUAGE plpgsql AS $$
DECLARE result text;
BEGIN
  MERGE INTO stock USING (SELECT) x ON id = k WHEN MATCHED THEN DELETE WHEN NOT MATCHED THEN INSERT VALUES (k)
  RETURNING merge_action() || ' ' || n INTO STRICT result;
  RETURN result || ' ' || FOUND;
END $$;
SELECT put_one(60), put_one(60);
CREATE FUNCTION touch() RETURNS SETOF int LANGUAGE plpgsql AS $$
DECLARE r record;
BEGIN
  FOR r IN MERGE INTO stock USING moves ON id = item WHEN NOT MATCHED BY SOURCE THEN UPDATE SET n = n + 1 RETURNING new.n LOOP
    RETURN NEXT r.n;
  END LOOP;
  RETURN QUERY MERGE INTO stock USING moves ON id = item WHEN NOT MATCHED BY SOURCE THEN UPDATE SET n = n - 1 RETURNING n;
END $$;
SELECT * FROM touch();
DO $$ BEGIN MERGE INTO stock USING moves ON id = item WHEN MATCHED THEN DELETE RETURNING id; END $$;
DO $$ DECLARE k int; BEGIN MERGE INTO stock USING moves ON id = item WHEN MATCHED THEN DELETE RETURNING id INTO k; END $$;
CREATE FUNCTION plain(k int, OUT action text, OUT amount int) LANGUAGE sql AS
$$ MERGE INTO stock USING (SELECT) x ON id = k WHEN MATCHED THEN UPDATE SET n = n RETURNING merge_action(), n $$;
SELECT * FROM plain(1);
CREATE FUNCTION kept(k int) RETURNS TABLE (action text, before int, after int) LANGUAGE sql
BEGIN ATOMIC
  WITH m AS (MERGE INTO stock USING moves ON id = item WHEN NOT MATCHED BY TARGET THEN DO NOTHING RETURNING *) SELECT count(*) FROM m; MERGE INTO small s USING moves m ON s.id = m.item AND s.id = k
  WHEN MATCHED THEN UPDATE SET amount = amount + 1
  WHEN NOT MATCHED BY SOURCE AND s.id < 0 THEN DELETE
  WHEN NOT MATCHED THEN DO NOTHING
  RETURNING WITH (OLD AS o) merge_action() AS action, o.amount, new.amount; END;
SELECT * FROM kept(1);
SELECT pg_get_functiondef('kept'::regproc);
DROP VIEW small;

-- section: privileges and policies
CREATE ROLE merge_clerk;
CREATE TABLE secrets (id int PRIMARY KEY, open int, secret text);
INSERT INTO secrets VALUES (1, 1, 'one'), (2, 2, 'two'), (3, 0, 'three');
CREATE VIEW by_owner AS SELECT id, open FROM secrets;
CREATE VIEW by_invoker WITH (security_invoker) AS SELECT id, open FROM secrets;
GRANT SELECT, UPDATE ON by_owner, by_invoker TO merge_clerk;
SET ROLE merge_clerk;
MERGE INTO by_owner USING (VALUES (1)) x (k) ON id = k WHEN MATCHED THEN UPDATE SET open = 1 RETURNING old.*;
MERGE INTO by_owner USING (VALUES (1)) x (k) ON id = k WHEN NOT MATCHED BY SOURCE THEN DELETE;
MERGE INTO by_invoker USING (VALUES (1)) x (k) ON id = k WHEN MATCHED THEN UPDATE SET open = 1;
RESET ROLE;
GRANT SELECT (id, open), INSERT, UPDATE, DELETE ON secrets TO merge_clerk;
SET ROLE merge_clerk;
MERGE INTO secrets USING (VALUES (1)) x (k) ON id = k WHEN MATCHED THEN DELETE RETURNING secret;
MERGE INTO secrets USING (VALUES (1)) x (k) ON id = k WHEN MATCHED THEN DELETE RETURNING old;
RESET ROLE;
ALTER TABLE secrets ENABLE ROW LEVEL SECURITY;
CREATE POLICY reads ON secrets FOR SELECT USING (open < 2);
CREATE POLICY updates ON secrets FOR UPDATE USING (true);
CREATE POLICY inserts ON secrets FOR INSERT WITH CHECK (true);
CREATE POLICY deletes ON secrets FOR DELETE USING (id <> 3);
SET ROLE merge_clerk;
MERGE INTO secrets USING (VALUES (7)) x (k) ON id = k WHEN NOT MATCHED THEN INSERT VALUES (k, 9) RETURNING id;
MERGE INTO secrets USING (VALUES (7)) x (k) ON id = k WHEN NOT MATCHED THEN INSERT VALUES (k, 9);
MERGE INTO secrets USING (VALUES (1)) x (k) ON id = k WHEN NOT MATCHED BY SOURCE THEN DELETE;
MERGE INTO by_invoker USING (VALUES (3)) x (k) ON id = k WHEN NOT MATCHED BY SOURCE THEN UPDATE SET open = 5;
MERGE INTO secrets USING (VALUES (3)) x (k) ON id = k WHEN NOT MATCHED BY SOURCE THEN DELETE RETURNING id;
RESET ROLE;
SELECT * FROM secrets ORDER BY id;
DROP TABLE secrets CASCADE;
DROP ROLE merge_clerk;
