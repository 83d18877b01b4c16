-- section: queries: a key that repeats a nested sub-query
CREATE TABLE p (id int, tag text);
INSERT INTO p VALUES (1, 'a'), (2, 'a'), (3, 'b');
SELECT (SELECT max(id) FROM p b WHERE EXISTS (SELECT FROM p c WHERE c.tag = a.tag AND c.id = b.id)) + 1, count(*) FROM p a GROUP BY (SELECT max(id) FROM p b WHERE EXISTS (SELECT FROM p c WHERE c.tag = a.tag AND c.id = b.id)) ORDER BY 1;
SELECT (SELECT max(tag) FROM p b WHERE b.id IN (SELECT id FROM p c WHERE c.tag = a.tag)) || '!', grouping((SELECT max(tag) FROM p b WHERE b.id IN (SELECT id FROM p c WHERE c.tag = a.tag)) || '!'), count(*) FROM p a GROUP BY ROLLUP ((SELECT max(tag) FROM p b WHERE b.id IN (SELECT id FROM p c WHERE c.tag = a.tag)) || '!') ORDER BY 1;
SELECT count(*) FROM p a GROUP BY (SELECT max(tag) FROM p b WHERE b.id IN (SELECT id FROM p c WHERE c.tag = a.tag)) HAVING (SELECT max(tag) FROM p b WHERE b.id IN (SELECT id FROM p c WHERE c.tag = a.tag)) > 'a' ORDER BY (SELECT max(tag) FROM p b WHERE b.id IN (SELECT id FROM p c WHERE c.tag = a.tag));
SELECT DISTINCT (SELECT max(tag) FROM p b WHERE b.id IN (SELECT id FROM p c WHERE c.tag = a.tag)) FROM p a ORDER BY (SELECT max(tag) FROM p b WHERE b.id IN (SELECT id FROM p c WHERE c.tag = a.tag)) DESC;
SELECT (SELECT sum(n) FROM p b, LATERAL (SELECT b.id AS n WHERE b.tag = a.tag) l) FROM p a GROUP BY (SELECT sum(n) FROM p b, LATERAL (SELECT b.id AS n WHERE b.tag = a.tag) l) ORDER BY 1;
SELECT array_agg(DISTINCT (SELECT max(tag) FROM p b WHERE b.id IN (SELECT id FROM p c WHERE c.tag = a.tag)) ORDER BY (SELECT max(tag) FROM p b WHERE b.id IN (SELECT id FROM p c WHERE c.tag = a.tag))) FROM p a;
SELECT (SELECT (SELECT a.id)) FROM p a GROUP BY (SELECT max(tag) FROM p b WHERE b.id IN (SELECT id FROM p c WHERE c.tag = a.tag));
-- section: extensions: similarity with ANY and ALL
SELECT 'lovelase'::text % ANY (ARRAY['ada']);
CREATE SCHEMA fuzzy;
CREATE EXTENSION pg_trgm SCHEMA fuzzy;
SET search_path = public, fuzzy;
CREATE TABLE people (name text);
INSERT INTO people VALUES ('lovelace'), ('babbage'), (NULL);
CREATE INDEX ON people USING gin (name gin_trgm_ops);
SELECT name, name % ANY ('{lovelase,x}'), name % ALL (ARRAY['babage', 'babbag']), name <% SOME (SELECT 'ada lovelace') FROM people ORDER BY 1;
SELECT name FROM people WHERE name % ANY (ARRAY['lovelase', 'babage']) ORDER BY 1;
SELECT 7 % ANY (ARRAY[2]);
CREATE VIEW alike AS SELECT (name || 's') % ANY (ARRAY['lovelase']) AS a, name % ANY (SELECT 'babage'::text AS t) AS b FROM people;
RESET search_path;
SELECT * FROM alike ORDER BY 1;
SELECT pg_get_viewdef('alike');
-- section: schema changes: constant defaults of a new column
CREATE TABLE q (id int PRIMARY KEY);
INSERT INTO q VALUES (1);
CREATE DOMAIN origin AS regclass DEFAULT 'q';
ALTER TABLE q ADD a regclass NOT NULL DEFAULT 'q', ADD b regclass[] DEFAULT ARRAY['q'::regclass], ADD c regconfig DEFAULT 'english', ADD d regnamespace DEFAULT 'public', ADD e origin, ADD f regtype DEFAULT 'origin';
ALTER TABLE q RENAME TO r;
INSERT INTO r VALUES (2);
SELECT id, a::text, b::text, c::text, d::text, e::text, f::text FROM r ORDER BY 1;
ALTER TABLE r ADD g varchar(3) DEFAULT 'too long';
ALTER TABLE r ADD h bit(3) DEFAULT B'1';
ALTER TABLE r ADD i char(3) DEFAULT 'ab   ', ADD j bit(3) DEFAULT B'101', ADD k varchar(2)[] DEFAULT '{ab}';
SELECT i, j, k FROM r;
