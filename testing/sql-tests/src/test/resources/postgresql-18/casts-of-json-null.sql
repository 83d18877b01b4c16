-- section: JSON's null gives NULL
SELECT 'null'::jsonb::int2, 'null'::jsonb::int4, 'null'::jsonb::int8, 'null'::jsonb::numeric(4, 1), 'null'::jsonb::float4, 'null'::jsonb::float8, 'null'::jsonb::bool, 'null'::jsonb::text;
SELECT '"null"'::jsonb::int;
CREATE TABLE documents (id int PRIMARY KEY, body jsonb NOT NULL);
INSERT INTO documents VALUES (1, 'null'), (2, '5');
SELECT id, body::int IS NULL, body::int IS NOT NULL, coalesce(body::int, -1), body::int = body::int FROM documents ORDER BY id;
SELECT count(body::int), count(*) FILTER (WHERE body::int IS NULL), 7 NOT IN (SELECT body::int FROM documents) FROM documents;
SELECT id FROM documents WHERE body::int IS NULL;
SELECT id FROM documents WHERE body::int IS NOT NULL;
CREATE VIEW numbers AS SELECT body::numeric AS n FROM documents;
CREATE INDEX ON documents ((body::int));
SELECT (SELECT count(n) FROM numbers), (SELECT id FROM documents WHERE body::int = 5);
