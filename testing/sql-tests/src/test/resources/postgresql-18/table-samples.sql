-- section: shares
CREATE TABLE lot (id int PRIMARY KEY, kind int, note text);
INSERT INTO lot SELECT n, n % 4, 'n' || n FROM generate_series(1, 4000) n;
CREATE TABLE loose AS SELECT 1 AS same FROM generate_series(1, 4000);
SELECT count(*) FROM lot TABLESAMPLE SYSTEM (100);
SELECT count(*) FROM lot AS l TABLESAMPLE pg_catalog.bernoulli (0) REPEATABLE (3);
SELECT count(*) BETWEEN 750 AND 1250 FROM lot TABLESAMPLE BERNOULLI (25);
SELECT count(*) BETWEEN 1700 AND 2300 FROM loose TABLESAMPLE BERNOULLI ('50') REPEATABLE (1.5);
SELECT count(*) BETWEEN 350 AND 650 FROM lot l (a, b) TABLESAMPLE BERNOULLI (100.0 / 2) WHERE a <= 1000;
SELECT count(*) IN (0, 4000) FROM lot TABLESAMPLE BERNOULLI (100 * round(random()));
SELECT share, (SELECT count(*) FROM lot TABLESAMPLE BERNOULLI (share)) FROM (VALUES (0), (100)) v (share) ORDER BY 1;
SELECT share, n FROM (VALUES (0), (100)) v (share), LATERAL (SELECT count(*) AS n FROM lot TABLESAMPLE SYSTEM (share)) s ORDER BY 1;
SELECT count(*) FROM lot TABLESAMPLE SYSTEM ((SELECT max(id) / 40 FROM lot));
PREPARE sampled (real, int) AS SELECT count(*) FROM lot TABLESAMPLE BERNOULLI ($1) REPEATABLE ($2);
EXECUTE sampled (100, 1);
EXECUTE sampled (0, 1);
EXECUTE sampled (101, 1);
-- section: seeds
DO $$ BEGIN CREATE TABLE first AS SELECT id FROM lot TABLESAMPLE BERNOULLI (10) REPEATABLE (7); END $$;
SELECT array_agg(id ORDER BY id) = (SELECT array_agg(id ORDER BY id) FROM first) FROM lot TABLESAMPLE BERNOULLI (10) REPEATABLE (7);
SELECT array_agg(id ORDER BY id) = (SELECT array_agg(id ORDER BY id) FROM first) FROM lot TABLESAMPLE BERNOULLI (10) REPEATABLE (8);
CREATE INDEX ON lot (kind);
SELECT count(*) = (SELECT count(*) FROM first WHERE id % 4 = 1) FROM lot TABLESAMPLE BERNOULLI (10) REPEATABLE (7) WHERE kind = 1;
SELECT count(*) BETWEEN 750 AND 1250 FROM lot a TABLESAMPLE BERNOULLI (50) JOIN lot b TABLESAMPLE BERNOULLI (50) USING (id);
SELECT count(*), count(b.id) = (SELECT count(*) FROM first) FROM lot a LEFT JOIN lot b TABLESAMPLE BERNOULLI (10) REPEATABLE (7) USING (id);
SELECT count(DISTINCT (SELECT sum(id) + 0 * n FROM lot TABLESAMPLE BERNOULLI (50))) FROM generate_series(1, 3) n;
SELECT count(*) = (SELECT count(*) FROM first) FROM (SELECT FROM lot TABLESAMPLE BERNOULLI (10) REPEATABLE (7) FOR UPDATE) locked;
WITH gone AS (DELETE FROM loose USING lot TABLESAMPLE SYSTEM (0) RETURNING 1) SELECT count(*) FROM gone;
-- section: stored definitions
CREATE VIEW few AS SELECT id FROM lot l TABLESAMPLE BERNOULLI (5 * 2) REPEATABLE (7);
CREATE VIEW every AS SELECT id FROM ONLY lot TABLESAMPLE SYSTEM ((SELECT 100 FROM first LIMIT 1));
CREATE VIEW wrong AS SELECT id FROM lot TABLESAMPLE SYSTEM (-1);
CREATE MATERIALIZED VIEW kept AS SELECT id FROM lot TABLESAMPLE SYSTEM (100.0);
CREATE FUNCTION some_of(share real) RETURNS bigint BEGIN ATOMIC SELECT count(*) FROM kept TABLESAMPLE SYSTEM (share); END;
ALTER TABLE lot RENAME id TO number;
-- differs: PostgreSQL keeps the parentheses of an operation below an implicit cast
SELECT pg_get_viewdef('few', true);
-- Version 15 writes the table's name before each column.
SELECT replace(pg_get_viewdef('few'), 'l.', ''), replace(pg_get_viewdef('kept'), 'lot.', ''), replace(pg_get_viewdef('every'), 'lot.', '');
SELECT (SELECT count(*) FROM few) = count(*), some_of(100), (SELECT count(*) FROM every) FROM first;
SELECT * FROM wrong;
DROP TABLE first;
DELETE FROM few;
SELECT is_updatable::text FROM information_schema.views WHERE table_name = 'few';
-- section: partitions and policies
CREATE TABLE parts (k int, v int) PARTITION BY LIST (k);
CREATE TABLE parts_0 PARTITION OF parts FOR VALUES IN (0);
CREATE TABLE parts_1 PARTITION OF parts (PRIMARY KEY (v)) FOR VALUES IN (1);
INSERT INTO parts SELECT n % 2, n FROM generate_series(1, 4000) n;
SELECT k, count(*) BETWEEN 800 AND 1200 FROM parts TABLESAMPLE BERNOULLI (50) GROUP BY k ORDER BY k;
SELECT count(*) FROM ONLY parts TABLESAMPLE BERNOULLI (100);
CREATE ROLE table_sampler;
GRANT USAGE ON SCHEMA public TO table_sampler;
GRANT SELECT (kind) ON lot TO table_sampler;
ALTER TABLE lot ENABLE ROW LEVEL SECURITY;
CREATE POLICY third ON lot USING (kind = 3);
SET ROLE table_sampler;
SELECT kind, count(*) BETWEEN 350 AND 650 FROM lot TABLESAMPLE BERNOULLI (50) GROUP BY kind;
SELECT count(*) FROM loose TABLESAMPLE SYSTEM (0);
RESET ROLE;
DROP OWNED BY table_sampler;
DROP ROLE table_sampler;
-- section: errors
CREATE TABLE bare (n int);
CREATE SEQUENCE counter;
SELECT * FROM lot TABLESAMPLE other (1);
SELECT * FROM lot TABLESAMPLE SYSTEM (1, 2);
SELECT * FROM lot TABLESAMPLE SYSTEM (NULL);
SELECT * FROM lot TABLESAMPLE SYSTEM ('NaN');
SELECT * FROM lot TABLESAMPLE SYSTEM (100.5);
SELECT * FROM bare TABLESAMPLE SYSTEM (100.5);
SELECT * FROM lot TABLESAMPLE SYSTEM (0) REPEATABLE (NULL);
SELECT * FROM lot TABLESAMPLE SYSTEM (true);
SELECT * FROM lot TABLESAMPLE SYSTEM (1) REPEATABLE (now());
SELECT * FROM lot TABLESAMPLE SYSTEM (kind);
SELECT * FROM lot TABLESAMPLE SYSTEM (count(*));
SELECT * FROM few TABLESAMPLE SYSTEM (1);
SELECT * FROM counter TABLESAMPLE SYSTEM (1);
SELECT * FROM pg_tables TABLESAMPLE SYSTEM (1);
WITH w AS (SELECT 1) SELECT * FROM w TABLESAMPLE SYSTEM (1);
SELECT * FROM (SELECT 1) s TABLESAMPLE SYSTEM (1);
-- section: inheritance
CREATE TABLE elder (id int PRIMARY KEY);
CREATE TABLE heir (code int PRIMARY KEY) INHERITS (elder);
INSERT INTO elder SELECT generate_series(1, 2000);
INSERT INTO heir SELECT 1, generate_series(1, 2000);
SELECT tableoid::regclass::text, count(*) BETWEEN 800 AND 1200 FROM elder TABLESAMPLE BERNOULLI (50) GROUP BY 1 ORDER BY 1;
SELECT count(*) FROM ONLY elder TABLESAMPLE BERNOULLI (100);
