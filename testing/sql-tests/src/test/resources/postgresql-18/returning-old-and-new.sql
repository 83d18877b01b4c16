-- section: the four kinds of change
CREATE TABLE stock (id int PRIMARY KEY, name varchar(10), n int DEFAULT 7, twice int GENERATED ALWAYS AS (n * 2) STORED);
INSERT INTO stock VALUES (1, 'nut', 10), (2, 'bolt', 20) RETURNING old.id, new.id, old.twice, new.twice, n;
INSERT INTO stock (id) VALUES (3) RETURNING old, new, old.*, new.*, old IS NULL, new IS NULL;
UPDATE stock SET n = n + 1 WHERE id = 1 RETURNING old.n, new.n, n, new.twice - old.twice AS more;
UPDATE stock SET id = id + 10, name = upper(name) WHERE id = 2 RETURNING old, new, stock, (old).name, (new.*).name;
UPDATE stock SET n = 0 WHERE id = 3 RETURNING old.*, new.*, *;
DELETE FROM stock WHERE id = 3 RETURNING old.*, new.*, old, new, n;
INSERT INTO stock VALUES (1, 'screw', 5), (4, 'nail', 40) ON CONFLICT (id) DO UPDATE SET n = stock.n + excluded.n RETURNING old.*, new.*, old, old IS NULL AS inserted, xmax = 0;
INSERT INTO stock VALUES (1, 'x', 1), (5, 'pin', 50) ON CONFLICT DO NOTHING RETURNING old.n, new.n, old;
UPDATE stock SET n = 1 WHERE id = 5 RETURNING old.tableoid::regclass, new.tableoid::regclass, tableoid::regclass;
INSERT INTO stock VALUES (6) RETURNING old.tableoid::regclass, new.tableoid::regclass;
DELETE FROM stock WHERE id = 6 RETURNING old.tableoid::regclass, new.tableoid::regclass, pg_typeof(new), pg_typeof(new.name), to_json(old), to_json(new);
UPDATE stock SET n = 2 WHERE id = 5 RETURNING old = new, old IS DISTINCT FROM new, ROW(old.*), to_jsonb(old) - 'id';
UPDATE stock SET n = 2 WHERE id = 5 RETURNING xmax = 0, new.xmax = 0, new, stock;
INSERT INTO stock VALUES (9) RETURNING old.ctid IS NULL, new.ctid = ctid;
UPDATE stock SET id = 10 WHERE id = 9 RETURNING old.ctid = ctid, new.ctid = ctid;
DELETE FROM stock WHERE id = 10 RETURNING old.ctid = ctid, new.ctid IS NULL;
CREATE TABLE bare ();
INSERT INTO bare DEFAULT VALUES RETURNING old.*, new.*, *;
INSERT INTO bare DEFAULT VALUES RETURNING old, new;
CREATE TABLE loose (a int, b text);
INSERT INTO loose VALUES (NULL, NULL) RETURNING old, new, old::text, new::text;
UPDATE loose SET a = 1 RETURNING old, new;
DELETE FROM loose RETURNING old, new;

-- section: joins and sub-queries
CREATE TABLE deliveries (id int, n int);
INSERT INTO deliveries VALUES (1, 100), (4, 400);
-- unordered
UPDATE stock SET n = stock.n + d.n FROM deliveries d WHERE d.id = stock.id RETURNING old.n, d.n, new.n, *;
UPDATE stock SET n = 3 WHERE id = 1 RETURNING (SELECT old.n - new.n), (SELECT max(old.n + x) FROM generate_series(1, 2) x), (SELECT old), EXISTS (SELECT FROM deliveries WHERE deliveries.id = old.id);
INSERT INTO stock VALUES (7, 'rod', 70) RETURNING (SELECT old.n), (SELECT old IS NULL), (SELECT max(new.n + d.n) FROM deliveries d);
INSERT INTO stock VALUES (7, 'rod', 71), (8, 'bar', 80) ON CONFLICT (id) DO UPDATE SET n = excluded.n RETURNING (SELECT old.n), (SELECT old), new.n;
DELETE FROM stock USING deliveries d WHERE d.id = stock.id AND d.n = 400 RETURNING old.n, new.n, d.n, (SELECT new), (SELECT count(*) FROM deliveries WHERE new.id IS NULL);
UPDATE stock SET n = 4 WHERE id = 1 RETURNING (SELECT old.n FROM deliveries old WHERE id = 4), old.n;
WITH changed AS (UPDATE stock SET n = n + 1 RETURNING id, old.n AS before, new.n AS after) SELECT * FROM changed ORDER BY id;
PREPARE bump(int, int) AS UPDATE stock SET n = n + $2 WHERE id = $1 RETURNING old.n, new.n, old.n + $2;
EXECUTE bump(1, 10);
EXECUTE bump(1, 20);
UPDATE stock SET n = 0 RETURNING sum(old.n);
UPDATE stock SET n = 0 RETURNING old.missing;
UPDATE stock SET n = old.n;
UPDATE stock SET n = 0 WHERE old.n = 1;
INSERT INTO stock VALUES (1) ON CONFLICT (id) DO UPDATE SET n = old.n;

-- section: aliases and other things of those names
UPDATE stock SET n = 5 WHERE id = 1 RETURNING WITH (OLD AS o, NEW AS n) o.n, n.n, o, n;
UPDATE stock SET n = 6 WHERE id = 1 RETURNING WITH (NEW AS old, OLD AS new) old.n, new.n;
UPDATE stock SET n = 7 WHERE id = 1 RETURNING WITH (OLD AS new) new.n;
UPDATE stock SET n = 8 WHERE id = 1 RETURNING WITH (OLD AS o) o.n, new.n, 1, 'x';
UPDATE stock SET n = 8 WHERE id = 1 RETURNING WITH (OLD AS o) old.n;
UPDATE stock SET n = 8 RETURNING WITH (OLD AS o, OLD AS p) 1;
UPDATE stock SET n = 8 RETURNING WITH (OLD AS o, NEW AS o) 1;
UPDATE stock SET n = 8 RETURNING WITH (NEW AS stock) 1;
UPDATE stock SET n = 8 FROM deliveries d RETURNING WITH (NEW AS d) 1;
UPDATE stock SET n = 8 RETURNING WITH (OLDER AS o) 1;
UPDATE stock AS old SET n = 9 WHERE id = 1 RETURNING old.n, new.n;
UPDATE stock SET n = 10 FROM deliveries new WHERE stock.id = 1 AND new.id = 1 RETURNING old.n, new.n;
UPDATE stock SET n = 10 FROM deliveries new WHERE stock.id = 1 AND new.id = 1 RETURNING new.name;
CREATE TABLE old (old int, new int);
INSERT INTO old VALUES (1, 2) RETURNING old, new, old.old, new.old;
UPDATE old AS t SET old = 3 RETURNING old, new, old.old, new.old;

CREATE TABLE computed (a int, b int GENERATED ALWAYS AS (coalesce(a, 0) + 1) VIRTUAL);
INSERT INTO computed VALUES (1) RETURNING old.b, new.b, old, new;
UPDATE computed SET a = 5 RETURNING old.b, new.b, old, new;
MERGE INTO computed USING (VALUES (7)) x (k) ON a = k WHEN NOT MATCHED THEN INSERT VALUES (k) RETURNING old.b, new.b, old, new;
DELETE FROM computed WHERE a = 7 RETURNING old.b, new.b, old, new;

-- section: triggers and partitions
CREATE TABLE parts (id int, region text, n int, PRIMARY KEY (id, region)) PARTITION BY LIST (region);
CREATE TABLE parts_a PARTITION OF parts FOR VALUES IN ('a');
CREATE TABLE parts_b (junk int, n int, region text NOT NULL, id int NOT NULL);
ALTER TABLE parts_b DROP junk;
ALTER TABLE parts ATTACH PARTITION parts_b FOR VALUES IN ('b');
INSERT INTO parts VALUES (1, 'a', 10), (2, 'b', 20) RETURNING old.tableoid::regclass, old.*, new.tableoid::regclass, new.*;
-- unordered
UPDATE parts SET region = CASE region WHEN 'a' THEN 'b' ELSE 'a' END, n = n + 1 RETURNING old.tableoid::regclass, old, new.tableoid::regclass, new;
INSERT INTO parts VALUES (1, 'b', 5), (3, 'a', 30) ON CONFLICT (id, region) DO UPDATE SET n = excluded.n RETURNING old.tableoid::regclass, old, new;
CREATE FUNCTION add_one() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN NEW.n := NEW.n + 1; RETURN CASE WHEN NEW.n < 1000 THEN NEW END; END $$;
CREATE TRIGGER add_one BEFORE INSERT OR UPDATE ON parts FOR EACH ROW EXECUTE FUNCTION add_one();
UPDATE parts SET n = 100 WHERE id = 1 RETURNING old, new;
UPDATE parts SET region = 'a' WHERE id = 1 RETURNING old, new;
UPDATE parts SET n = 5000 WHERE id = 1 RETURNING old, new;
DELETE FROM parts WHERE id = 1 RETURNING old.tableoid::regclass, old, new.tableoid::regclass, new;
CREATE TRIGGER add_one BEFORE INSERT OR UPDATE ON stock FOR EACH ROW EXECUTE FUNCTION add_one();
ALTER TABLE stock DROP name;
UPDATE stock SET n = 50 WHERE id = 1 RETURNING old, new;
INSERT INTO stock VALUES (1, 60) ON CONFLICT (id) DO UPDATE SET n = excluded.n RETURNING old, new;
DROP TRIGGER add_one ON stock;

-- section: views
CREATE VIEW shown AS SELECT n AS amount, id, 'fixed' AS label, coalesce(n, -1) AS safe, (SELECT count(*) FROM deliveries) AS others FROM stock WHERE id < 100;
INSERT INTO shown (id, amount) VALUES (20, 1) RETURNING old.*, new.*, old, new;
UPDATE shown SET amount = NULL WHERE id = 20 RETURNING old.*, new.*;
INSERT INTO shown (id, amount) VALUES (20, 2), (21, 3) ON CONFLICT (id) DO UPDATE SET amount = excluded.amount RETURNING old, old.label, new;
DELETE FROM shown WHERE id = 20 RETURNING old.*, new.*, new;
CREATE VIEW totals AS SELECT id, sum(n)::int AS n FROM deliveries GROUP BY id;
CREATE FUNCTION instead() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN IF TG_OP = 'DELETE' THEN RETURN OLD; END IF; NEW.n := -NEW.n; RETURN NEW; END $$;
CREATE TRIGGER instead INSTEAD OF INSERT OR UPDATE OR DELETE ON totals FOR EACH ROW EXECUTE FUNCTION instead();
INSERT INTO totals VALUES (9, 9) RETURNING old.*, new.*, old;
UPDATE totals SET n = 2 WHERE id = 1 RETURNING old, new;
DELETE FROM totals WHERE id = 1 RETURNING old, new, new.n;

-- section: routines
CREATE FUNCTION restock(wanted int) RETURNS text LANGUAGE plpgsql AS $$
DECLARE before int; after int;
BEGIN
  UPDATE stock SET n = wanted WHERE id = 1 RETURNING old.n, new.n INTO before, after;
  RETURN before || ' to ' || after;
END $$;
SELECT restock(3);
CREATE FUNCTION audit() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE change text;
BEGIN
  UPDATE deliveries SET n = NEW.n WHERE id = 4 RETURNING WITH (OLD AS o, NEW AS a) o.n || ' to ' || a.n INTO change;
  INSERT INTO loose VALUES (NEW.id, change);
  RETURN NULL;
END $$;
CREATE TRIGGER audit AFTER UPDATE ON stock FOR EACH ROW EXECUTE FUNCTION audit();
UPDATE stock SET n = 4 WHERE id = 1;
TABLE loose;
CREATE FUNCTION kept() RETURNS TABLE (a int, b int, c text) LANGUAGE sql
BEGIN ATOMIC
  INSERT INTO stock (id) VALUES (30) RETURNING old.*, new; DELETE FROM stock s WHERE id = 30 RETURNING WITH (OLD AS o) o.n, new.*, o.id + 1, (SELECT o.id FROM deliveries LIMIT 1); UPDATE stock SET n = n + 1 WHERE id = 1 RETURNING old.n, new.n, concat(old); END;
SELECT * FROM kept();
ALTER TABLE stock RENAME n TO amount;
SELECT pg_get_functiondef('kept'::regproc);
DROP TRIGGER audit ON stock;
SELECT * FROM kept();

-- section: privileges and policies
CREATE ROLE old_new_clerk;
CREATE TABLE secrets (id int PRIMARY KEY, open int, secret text);
INSERT INTO secrets VALUES (1, 1, 'one'), (2, 2, 'two');
GRANT SELECT (id, open), INSERT, UPDATE, DELETE ON secrets TO old_new_clerk;
SET ROLE old_new_clerk;
UPDATE secrets SET secret = 'x' WHERE id = 1 RETURNING old.open, new.open;
UPDATE secrets SET secret = 'x' RETURNING old.secret;
UPDATE secrets SET secret = 'x' RETURNING old;
UPDATE secrets SET secret = 'x' RETURNING (SELECT old.secret);
DELETE FROM secrets RETURNING new.secret;
INSERT INTO secrets VALUES (1) ON CONFLICT (id) DO UPDATE SET open = 0 RETURNING old.secret;
INSERT INTO secrets VALUES (3) RETURNING old.*;
RESET ROLE;
GRANT SELECT ON secrets TO old_new_clerk;
ALTER TABLE secrets ENABLE ROW LEVEL SECURITY;
CREATE POLICY reads ON secrets FOR SELECT USING (open < 2);
CREATE POLICY updates ON secrets FOR UPDATE USING (true);
CREATE POLICY inserts ON secrets FOR INSERT WITH CHECK (true);
CREATE POLICY deletes ON secrets FOR DELETE USING (true);
SET ROLE old_new_clerk;
UPDATE secrets SET open = 0 RETURNING old.secret;
INSERT INTO secrets VALUES (2, 0) ON CONFLICT ON CONSTRAINT secrets_pkey DO UPDATE SET open = 0 RETURNING old.secret;
DELETE FROM secrets RETURNING old.secret;
RESET ROLE;
DROP TABLE secrets;
DROP ROLE old_new_clerk;
