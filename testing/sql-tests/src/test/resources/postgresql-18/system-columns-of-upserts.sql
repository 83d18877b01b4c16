-- The values of xmin and ctid differ between servers, so the statements only compare them.
-- section: ON CONFLICT
CREATE TABLE doc (id int PRIMARY KEY, gone int, code text UNIQUE, body text);
ALTER TABLE doc DROP gone;
INSERT INTO doc VALUES (1, 'a', 'first');
INSERT INTO doc VALUES (2, 'b', 'first');
CREATE TABLE seen AS SELECT id, xmin::text AS version, ctid::text AS place FROM doc;
INSERT INTO doc VALUES (1), (2), (3) ON CONFLICT (id) DO UPDATE SET body = doc.xmin::text || doc.ctid;
SELECT id, body = version || place FROM doc LEFT JOIN seen USING (id) ORDER BY 1;
INSERT INTO doc VALUES (1) ON CONFLICT (id) DO UPDATE SET body = 'stale' WHERE doc.xmin::text = (SELECT version FROM seen WHERE id = 1);
INSERT INTO doc VALUES (1) ON CONFLICT (id) DO UPDATE SET body = 'stale' WHERE doc.xmin = '3';
UPDATE seen SET version = doc.xmin::text, place = doc.ctid::text FROM doc WHERE doc.id = seen.id;
INSERT INTO doc AS d VALUES (7, 'a') ON CONFLICT (code) DO UPDATE SET body = 'fresh' WHERE EXISTS (SELECT FROM seen WHERE version = d.xmin::text AND place = d.ctid::text) RETURNING id, body, xmin::text <> (SELECT version FROM seen WHERE id = 1);
BEGIN;
UPDATE doc SET body = xmin::text WHERE id = 2;
INSERT INTO doc VALUES (2) ON CONFLICT (id) DO UPDATE SET body = doc.xmin::text WHERE doc.xmin::text <> doc.body RETURNING body = xmin::text;
COMMIT;
INSERT INTO doc VALUES (8), (8) ON CONFLICT (id) DO UPDATE SET body = doc.xmin::text;
CREATE TABLE log (id int PRIMARY KEY, body text) PARTITION BY LIST (id);
CREATE TABLE log_rest (extra int, body text, id int NOT NULL);
ALTER TABLE log_rest DROP extra;
ALTER TABLE log ATTACH PARTITION log_rest DEFAULT;
INSERT INTO log VALUES (1);
INSERT INTO log VALUES (2);
CREATE TABLE logged AS SELECT id, xmin::text AS version FROM log;
INSERT INTO log VALUES (1) ON CONFLICT (id) DO UPDATE SET body = log.xmin::text;
INSERT INTO log VALUES (2) ON CONFLICT (id) DO UPDATE SET body = (SELECT version FROM logged WHERE version = log.xmin::text);
SELECT id, body = version FROM log JOIN logged USING (id) ORDER BY 1;
-- section: RETURNING of MERGE
UPDATE seen SET version = doc.xmin::text, place = doc.ctid::text FROM doc WHERE doc.id = seen.id;
CREATE TABLE returned (id int, version text, place text);
WITH m AS (MERGE INTO doc USING (VALUES (1), (2), (9)) s (k) ON id = k WHEN MATCHED AND k = 1 THEN DELETE WHEN MATCHED THEN UPDATE SET body = 'merged' WHEN NOT MATCHED THEN INSERT VALUES (k) RETURNING id, doc.xmin::text, doc.ctid::text) INSERT INTO returned TABLE m;
SELECT id, r.version = s.version, r.place = s.place, r.version = doc.xmin::text, r.place = doc.ctid::text FROM returned r LEFT JOIN seen s USING (id) LEFT JOIN doc USING (id) ORDER BY 1;
MERGE INTO doc USING (VALUES (10)) s (k) ON id = k WHEN NOT MATCHED THEN INSERT VALUES (k) RETURNING xmin = new.xmin, ctid = new.ctid;
