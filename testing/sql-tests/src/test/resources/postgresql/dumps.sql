-- What tools that copy definitions read.
-- section: dropping together
CREATE TABLE parent (id int PRIMARY KEY);
CREATE TABLE child (id int PRIMARY KEY, parent int REFERENCES parent);
CREATE VIEW children AS SELECT id FROM child;
CREATE VIEW grandchildren AS SELECT id FROM children;
DROP TABLE parent;
DROP TABLE parent, child;
DROP VIEW children, grandchildren;
DROP TABLE parent, child;
SELECT count(*) FROM pg_class WHERE relname IN ('parent', 'child', 'children', 'grandchildren');
-- section: conditions of domains
CREATE DOMAIN positive AS int CHECK (VALUE > 0) CONSTRAINT small CHECK (VALUE < 100);
SELECT c.conname, c.contype, c.conrelid, t.typname, c.convalidated, pg_get_constraintdef(c.oid), pg_get_constraintdef(c.oid, true) FROM pg_constraint c JOIN pg_type t ON t.oid = c.contypid WHERE t.typname = 'positive' ORDER BY 1;
-- section: queries of materialized views
CREATE TABLE numbers (a int, b int GENERATED ALWAYS AS (a) STORED);
CREATE MATERIALIZED VIEW kept AS SELECT 1 AS one;
SELECT pg_get_viewdef('kept'::regclass) <> '', (SELECT count(*) FROM pg_rewrite WHERE ev_class = 'kept'::regclass);
