-- The values of xmin and ctid differ between servers, so the statements only compare them.
-- section: xmin as a row version
CREATE TABLE doc (id int PRIMARY KEY, body text, n int);
CREATE INDEX ON doc (n);
CREATE TABLE seen (id int, version text);
WITH i AS (INSERT INTO doc VALUES (1, 'a', 1), (2, 'b', 2), (3, NULL, 3) RETURNING id, xmin) INSERT INTO seen SELECT id, xmin FROM i;
SELECT DISTINCT pg_typeof(xmin) FROM doc;
SELECT count(*), count(DISTINCT doc.xmin::text) FROM doc JOIN seen USING (id) WHERE doc.xmin::text = version;
WITH u AS (UPDATE doc SET body = 'c' WHERE id = 1 AND xmin = (SELECT version::xid FROM seen WHERE id = 1) RETURNING xmin) INSERT INTO seen SELECT 11, xmin FROM u;
UPDATE doc SET body = 'lost' WHERE id = 1 AND xmin = (SELECT version::xid FROM seen WHERE id = 1);
SELECT id FROM doc WHERE xmin = (SELECT version::xid FROM seen WHERE id = 11);
UPDATE doc SET body = body WHERE id = 2;
SELECT doc.id FROM doc JOIN seen USING (id) WHERE doc.xmin::text = version;
UPDATE doc SET n = n WHERE n = 3;
SELECT count(*) FROM doc JOIN seen USING (id) WHERE doc.xmin::text = version;
TRUNCATE seen;
INSERT INTO seen SELECT id, xmin FROM doc;
UPDATE doc SET body = 'x' WHERE id = 2;
UPDATE doc SET body = 'b' WHERE id = 2;
SELECT doc.id, doc.xmin::text = version FROM doc JOIN seen USING (id) ORDER BY 1;
DELETE FROM doc WHERE id = 3 RETURNING xmin::text = (SELECT version FROM seen WHERE id = 3) AS same;
INSERT INTO doc VALUES (3, NULL, 3);
SELECT doc.xmin::text = version FROM doc JOIN seen USING (id) WHERE id = 3;
WITH u AS (INSERT INTO doc VALUES (3, 'u', 3) ON CONFLICT (id) DO UPDATE SET body = excluded.body RETURNING xmin) INSERT INTO seen SELECT 33, xmin FROM u;
SELECT id FROM doc WHERE xmin = (SELECT version::xid FROM seen WHERE id = 33) FOR UPDATE;
MERGE INTO doc USING seen ON doc.id = seen.id AND doc.xmin::text = seen.version WHEN MATCHED THEN UPDATE SET body = 'merged';
SELECT * FROM doc ORDER BY id;
SELECT s.id, d.xmin IS NULL, d.ctid IS NULL FROM seen s LEFT JOIN doc d USING (id) ORDER BY 1;
ALTER TABLE doc ADD extra text DEFAULT 'e', DROP body;
SELECT count(DISTINCT xmin::text), min(extra) FROM doc;
CREATE VIEW versions AS SELECT id, d.xmin AS version, ctid AS place FROM doc d;
SELECT pg_get_viewdef('versions');
SELECT count(*) FROM versions v JOIN doc USING (id) WHERE version = doc.xmin AND place = doc.ctid;
UPDATE versions SET id = 30 WHERE id = 3 AND version IS NOT NULL;
WITH u AS (UPDATE versions SET id = 31 WHERE id = 30 RETURNING version) INSERT INTO seen SELECT 31, version FROM u;
DELETE FROM versions WHERE id = 31 RETURNING version::text = (SELECT s.version FROM seen s WHERE s.id = 31) AS same;
INSERT INTO versions (id) VALUES (5) RETURNING version IS NOT NULL AS has;
SELECT xmin FROM versions;
DROP VIEW versions;
CREATE TABLE only_key (id int PRIMARY KEY);
INSERT INTO only_key VALUES (1);
INSERT INTO only_key VALUES (2);
SELECT count(DISTINCT xmin::text) FROM only_key;
BEGIN;
INSERT INTO only_key VALUES (3);
UPDATE only_key SET id = id WHERE id = 1;
SELECT array_agg(id ORDER BY id) FROM only_key GROUP BY xmin::text ORDER BY 1;
COMMIT;
COPY only_key FROM STDIN;
8
9
\.
SELECT count(DISTINCT xmin::text) FROM only_key;
-- section: ctid
CREATE TABLE heap (a int, b text);
INSERT INTO heap SELECT g % 4, 'v' || g % 2 FROM generate_series(1, 12) g;
SELECT count(DISTINCT ctid), min(pg_typeof(ctid)::text) FROM heap;
DELETE FROM heap x USING heap y WHERE x.ctid > y.ctid AND x.a = y.a AND x.a = 0;
DELETE FROM heap WHERE a = 1 AND ctid NOT IN (SELECT min(ctid) FROM heap GROUP BY a, b);
DELETE FROM heap WHERE ctid IN (SELECT ctid FROM (SELECT ctid, row_number() OVER (PARTITION BY a ORDER BY ctid) AS n FROM heap WHERE a = 2) d WHERE n > 1);
DELETE FROM heap WHERE ctid = ANY (ARRAY(SELECT ctid FROM heap WHERE a = 3 LIMIT 2));
SELECT * FROM heap ORDER BY a;
UPDATE heap SET b = 'first' WHERE ctid = (SELECT ctid FROM heap ORDER BY a LIMIT 1 FOR UPDATE SKIP LOCKED) RETURNING a;
WITH batch AS (SELECT ctid FROM heap WHERE a > 1 LIMIT 5) UPDATE heap SET b = 'joined' FROM batch WHERE heap.ctid = batch.ctid;
WITH batch AS (SELECT ctid FROM heap LIMIT 1) DELETE FROM heap USING batch WHERE ctid = batch.ctid;
SELECT a FROM (SELECT ctid, a FROM heap) s WHERE s.ctid IN (SELECT ctid FROM heap WHERE b = 'first');
SELECT count(*) FROM heap WHERE ctid = '(4000000,0)' OR ctid IN ('(4000001,0)', NULL);
UPDATE heap SET b = 'many' WHERE ctid = (SELECT ctid FROM heap);
UPDATE heap SET b = 'none' WHERE (SELECT ctid FROM heap WHERE false) = ctid;
SELECT count(*) FROM heap h WHERE ctid = (SELECT min(ctid) FROM heap WHERE a = h.a);
CREATE TEMP TABLE saved AS SELECT ctid AS place, a FROM heap;
WITH u AS (UPDATE heap SET b = b WHERE a = 0 RETURNING ctid) INSERT INTO saved SELECT ctid, 100 FROM u;
SELECT saved.a FROM heap JOIN saved ON heap.ctid = place ORDER BY 1;
SELECT count(*) FROM heap WHERE NOT ctid = '(4000000,0)';
CREATE TABLE pairs (k text, d numeric, u uuid, v int, PRIMARY KEY (k, d, u));
INSERT INTO pairs SELECT k, d, md5(k)::uuid, 0 FROM unnest(ARRAY['', 'é''", ']) k, unnest(ARRAY[-1.50, 2]) d;
CREATE TABLE signed (id bigint PRIMARY KEY);
INSERT INTO signed VALUES (-9223372036854775808), (-1), (0), (9223372036854775807);
DO $$
DECLARE r record; n int; places tid[];
BEGIN
  FOR r IN SELECT ctid::text AS place FROM pairs LOOP
    EXECUTE format('UPDATE pairs SET v = v + 1 WHERE ctid = %L', r.place);
  END LOOP;
  SELECT array_agg(ctid) INTO places FROM pairs WHERE (k = '') = (d < 0);
  UPDATE pairs SET v = v + 10 WHERE ctid = ANY (places);
  SELECT array_agg(ctid) INTO places FROM pairs WHERE v > 10;
  UPDATE pairs SET v = v + 100 WHERE ctid IN (places[1], places[2]);
  FOR r IN SELECT ctid AS place, id FROM signed LOOP
    DELETE FROM signed WHERE ctid = r.place::text::tid AND id = r.id;
  END LOOP;
END $$;
SELECT k, d, v FROM pairs ORDER BY k, d;
SELECT count(*) FROM signed;
SELECT count(*) FROM pairs WHERE ctid = '(4000001,0)';
CREATE TEMP TABLE todo AS SELECT ctid AS place FROM pairs WHERE v = 1;
DELETE FROM pairs WHERE ctid IN (TABLE todo);
SELECT '(1,2)'::tid, '(1,2)'::tid < '(1,10)', '{"(4294967295,65535)"}'::tid[], max(t) FROM (VALUES ('(2,1)'::tid), ('(10,0)')) v(t);
SELECT '(1,65536)'::tid;
SELECT '1,2'::tid;
-- section: partitions, policies and privileges
CREATE TABLE log (day int, note text) PARTITION BY LIST (day);
CREATE TABLE log_1 PARTITION OF log FOR VALUES IN (1);
CREATE TABLE log_2 PARTITION OF log FOR VALUES IN (2);
INSERT INTO log SELECT g % 2 + 1, g FROM generate_series(1, 6) g;
DELETE FROM log WHERE (tableoid, ctid) IN (SELECT tableoid, ctid FROM log ORDER BY note LIMIT 3);
SELECT note FROM log_1 WHERE ctid IN (SELECT ctid FROM log WHERE day = 1) ORDER BY 1;
TRUNCATE seen;
INSERT INTO seen SELECT note::int, xmin FROM log FOR UPDATE;
WITH u AS (UPDATE log SET day = 2 FROM seen WHERE note = '4' AND id = 4 AND log.xmin::text = version RETURNING log.xmin) INSERT INTO seen SELECT 44, xmin FROM u;
SELECT note, id FROM log JOIN seen ON log.xmin::text = version AND id IN (note::int, 44) ORDER BY 1;
CREATE ROLE system_columns_reader;
GRANT SELECT (n) ON doc TO system_columns_reader;
GRANT SELECT, UPDATE ON heap TO system_columns_reader;
ALTER TABLE heap ENABLE ROW LEVEL SECURITY;
CREATE POLICY low ON heap USING (a < 2);
SET ROLE system_columns_reader;
SELECT ctid FROM doc;
SELECT n FROM doc WHERE xmin = '3';
SELECT count(xmin), count(ctid) FROM heap;
UPDATE heap SET b = 'own' WHERE ctid IN (SELECT ctid FROM heap) AND xmin IS NOT NULL;
RESET ROLE;
DROP OWNED BY system_columns_reader;
DROP ROLE system_columns_reader;
-- section: refusals
CREATE INDEX ON heap ((ctid::text));
-- differs: ctid is no place in a file, so such bounds would miss rows
SELECT count(*) FROM heap WHERE ctid BETWEEN '(0,0)' AND '(1000,0)';
-- differs: xmin is not the id of a transaction
SELECT count(*) FROM heap WHERE xmin::text = (txid_current() % 4294967296)::text;
-- differs: system tables are computed, and have no versions
SELECT count(xmin) > 0 FROM pg_class;
-- differs: rows do not show who has locked them
SELECT count(xmax) FROM heap;
CREATE FUNCTION stamped() RETURNS trigger LANGUAGE plpgsql AS $$BEGIN PERFORM OLD.xmin; RETURN NEW; END$$;
CREATE TRIGGER stamped AFTER UPDATE ON doc FOR EACH ROW EXECUTE FUNCTION stamped();
-- differs: a trigger's rows have no stamps
UPDATE doc SET n = 0 WHERE id = 1;
