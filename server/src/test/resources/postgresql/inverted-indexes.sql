-- differs: the extension cannot be created
CREATE EXTENSION IF NOT EXISTS btree_gin;
-- differs: the extension cannot be created
CREATE EXTENSION IF NOT EXISTS btree_gist;
CREATE TABLE gi_doc (id int PRIMARY KEY, doc jsonb, tags text[], nums int[], kind varchar(10), n bigint);
INSERT INTO gi_doc VALUES
  (1, '{"a": 1, "b": {"c": [1, 2.50, "x"]}}', '{red,green}', '{1,2,3}', 'one', 10),
  (2, '{"a": 1.0, "d": null, "e": {}}', '{red,NULL}', '{}', 'two', 20),
  (3, '["a", "b", {"a": 2}, [true]]', '{}', '{{1,5},{6,7}}', 'one', 30),
  (4, '"a"', NULL, '{NULL}', NULL, NULL),
  (5, NULL, '{blue}', '{3,3}', 'two', 50),
  (6, '{}', '{green,blue,red}', NULL, 'three', 60);
CREATE INDEX ON gi_doc USING gin (doc);
CREATE INDEX gi_tags ON gi_doc USING GIN (tags, nums) WITH (fastupdate = off, gin_pending_list_limit = 128);
SELECT id FROM gi_doc WHERE doc @> '{"a": 1}' ORDER BY id;
SELECT id FROM gi_doc WHERE doc @> '{"b": {"c": [2.5, "x"]}}' ORDER BY id;
SELECT id FROM gi_doc WHERE '{"e": {}}' <@ doc ORDER BY id;
SELECT id FROM gi_doc WHERE doc @> '{}' ORDER BY id;
SELECT id FROM gi_doc WHERE doc @> '"a"' ORDER BY id;
SELECT id FROM gi_doc WHERE doc @> '[[true]]' OR doc @> '{"d": null}' ORDER BY id;
SELECT id FROM gi_doc WHERE doc ? 'a' ORDER BY id;
SELECT id FROM gi_doc WHERE doc ?| '{b,d}' ORDER BY id;
SELECT id FROM gi_doc WHERE doc ?& '{a,b}' ORDER BY id;
SELECT id FROM gi_doc WHERE doc ?& '{}' ORDER BY id;
SELECT id FROM gi_doc WHERE doc @? '$.b.c[*] ? (@ == 2.5)' ORDER BY id;
SELECT id FROM gi_doc WHERE doc @? '$.a == 7' ORDER BY id;
SELECT id FROM gi_doc WHERE doc @@ '$.a == 2 || $.b.c == "x"' ORDER BY id;
SELECT id FROM gi_doc WHERE doc @@ '$.a > 1' ORDER BY id;
SELECT id FROM gi_doc WHERE doc @> ANY (ARRAY['{"d": null}', '["b"]', NULL]::jsonb[]) ORDER BY id;
SELECT id FROM gi_doc WHERE tags @> '{red}' ORDER BY id;
SELECT id FROM gi_doc WHERE tags @> '{}' ORDER BY id;
SELECT id FROM gi_doc WHERE tags <@ '{red,green}' ORDER BY id;
SELECT id FROM gi_doc WHERE tags && '{blue,green,NULL}' ORDER BY id;
SELECT id FROM gi_doc WHERE tags && '{}' ORDER BY id;
SELECT id FROM gi_doc WHERE tags = '{red,NULL}' ORDER BY id;
SELECT id FROM gi_doc WHERE nums = '{NULL}' ORDER BY id;
SELECT id FROM gi_doc WHERE nums = '{}' ORDER BY id;
SELECT id FROM gi_doc WHERE nums @> '{1}' AND tags @> '{red}' AND doc ? 'a' ORDER BY id;
SELECT id FROM gi_doc WHERE nums @> '{7}' OR doc ? 'd' ORDER BY id;
SELECT count(*) FROM gi_doc WHERE tags @> '{red}';
SELECT t, (SELECT count(*) FROM gi_doc WHERE tags @> ARRAY[t]) FROM unnest('{red,blue,none}'::text[]) t ORDER BY t;
SELECT id FROM gi_doc WHERE tags @> '{red}' ORDER BY id DESC LIMIT 1 FOR UPDATE;
-- Writes.
UPDATE gi_doc SET tags = '{green,black}' WHERE id = 1;
UPDATE gi_doc SET id = id + 10 WHERE tags @> '{blue}';
DELETE FROM gi_doc WHERE doc ? 'd';
INSERT INTO gi_doc (id, tags) VALUES (3, '{white}'), (7, '{white}') ON CONFLICT (id) DO UPDATE SET tags = excluded.tags;
INSERT INTO gi_doc (id, tags) VALUES (8, ARRAY[repeat('x', 600) || 'a']), (9, ARRAY[repeat('x', 600) || 'b']);
SELECT id, tags FROM gi_doc WHERE tags && '{red,black,white}' ORDER BY id;
SELECT id FROM gi_doc WHERE tags @> ARRAY[repeat('x', 600) || 'b'];
-- Scalars, expressions and predicates.
CREATE INDEX gi_mixed ON gi_doc USING gin (kind, n, (doc -> 'b') jsonb_path_ops) WHERE id < 100;
CREATE INDEX gi_brin ON gi_doc USING brin (n) WITH (pages_per_range = 1);
SELECT id FROM gi_doc WHERE id < 100 AND kind = 'one' AND doc -> 'b' @> '{"c": [1]}';
SELECT id FROM gi_doc WHERE id < 100 AND kind IN ('two', 'three') ORDER BY id;
SELECT id FROM gi_doc WHERE n > 10 AND n <= 50 ORDER BY id;
ALTER TABLE gi_doc ALTER n TYPE numeric;
SELECT id FROM gi_doc WHERE n = 30.0;
CREATE TABLE gi_copy (LIKE gi_doc INCLUDING ALL);
SELECT indexdef FROM pg_indexes WHERE tablename IN ('gi_doc', 'gi_copy') ORDER BY indexname;
SELECT c.relname, a.amname, c.reloptions, o.opcname FROM pg_index i JOIN pg_class c ON c.oid = i.indexrelid JOIN pg_am a ON a.oid = c.relam JOIN pg_opclass o ON o.oid = i.indclass[0] WHERE i.indrelid = 'gi_doc'::regclass ORDER BY 1;
ALTER INDEX gi_tags SET (fastupdate = on);
REINDEX TABLE gi_doc;
SELECT id FROM gi_doc WHERE tags @> '{white}' ORDER BY id;
TRUNCATE gi_doc;
SELECT id FROM gi_doc WHERE tags @> '{white}';
CREATE UNIQUE INDEX ON gi_doc USING gin (doc);
CREATE INDEX ON gi_doc USING gin (doc) INCLUDE (n);
CREATE INDEX ON gi_doc USING gin (doc DESC);
CREATE INDEX ON gi_doc USING gin (tags jsonb_ops);
CREATE INDEX ON gi_doc USING gin (doc no_such_ops);
CREATE INDEX ON gi_doc USING gist (doc);
CREATE INDEX ON gi_doc USING gin ((doc::json));
CREATE INDEX ON gi_doc USING no_such (doc);
DROP TABLE gi_doc, gi_copy;
-- Ranges.
CREATE TABLE gi_span (id int, r int8range, d numrange, m int4multirange);
CREATE INDEX ON gi_span USING gist (r, m);
CREATE INDEX ON gi_span USING spgist (d);
INSERT INTO gi_span VALUES (1, '[1,5)', '[1.5,2.5]', '{[1,3),[7,9)}'), (2, '[5,1000000)', '(2.5,)', '{}'), (3, 'empty', 'empty', '{(,0)}'), (4, '(,-3)', '[-1e30,0)', '{[3,7)}'), (5, '(,)', '[0,0]', NULL), (6, '[-9223372036854775808,9223372036854775807)', NULL, '{[100,)}');
SELECT id FROM gi_span WHERE r && '[4,6)' ORDER BY id;
SELECT id FROM gi_span WHERE r @> 999999::int8 ORDER BY id;
SELECT id FROM gi_span WHERE r @> 'empty'::int8range ORDER BY id;
SELECT id FROM gi_span WHERE r <@ '[0,10)'::int8range ORDER BY id;
SELECT id FROM gi_span WHERE r = 'empty' OR r = '[1,5)' ORDER BY id;
SELECT id FROM gi_span WHERE r -|- '[-3,1)'::int8range ORDER BY id;
SELECT id FROM gi_span WHERE r << '[5,6)'::int8range ORDER BY id;
SELECT id FROM gi_span WHERE r &> '[1,2)'::int8range ORDER BY id;
SELECT id FROM gi_span WHERE 2.5 <@ d ORDER BY id;
SELECT id FROM gi_span WHERE d && '[-0.5,0]'::numrange ORDER BY id;
SELECT id FROM gi_span WHERE m && '{[2,4),[500,501)}'::int4multirange ORDER BY id;
SELECT id FROM gi_span WHERE m @> 8 ORDER BY id;
SELECT id FROM gi_span WHERE m <@ '[0,10)'::int4range ORDER BY id;
DROP TABLE gi_span;
-- Shapes.
CREATE TABLE gi_place (id int PRIMARY KEY, x float8, y float8, b box, c circle, g polygon);
INSERT INTO gi_place VALUES (1, 0, 0, '(0,0),(2,2)', '<(0,0),1>', '((0,0),(4,0),(0,4))'), (2, 1, 1, '(-5,-5),(-1,7)', '<(3,4),4>', '((5,5),(6,5),(6,6))'), (3, -2.5, 7, '(2,2),(3,3)', '<(100,0),0>', NULL), (4, 1.0000001, 1, NULL, '<(-9,-9),1e3>', '((-1,-1),(9,-1),(9,9),(-1,9))');
CREATE INDEX gi_point ON gi_place USING gist (point(x, y));
CREATE INDEX ON gi_place USING gist (b, c);
CREATE INDEX ON gi_place USING spgist (g);
SELECT id FROM gi_place WHERE point(x, y) <@ box '(0,0),(1,1)' ORDER BY id;
SELECT id FROM gi_place WHERE circle '<(0,0),2>' @> point(x, y) ORDER BY id;
SELECT id FROM gi_place WHERE point(x, y) ~= '(1,1)' ORDER BY id;
SELECT id FROM gi_place WHERE point(x, y) << '(1,0)' AND point(x, y) |>> '(0,0)' ORDER BY id;
SELECT id FROM gi_place WHERE b && '(2.0000001,2),(9,9)' ORDER BY id;
SELECT id FROM gi_place WHERE b &< '(0,0),(2,2)' ORDER BY id;
SELECT id FROM gi_place WHERE c && '<(0,0),1>' ORDER BY id;
SELECT id FROM gi_place WHERE c @> point '(100,0)' ORDER BY id;
SELECT id FROM gi_place WHERE g @> polygon '((1,1),(2,1),(1,2))' ORDER BY id;
SELECT id FROM gi_place ORDER BY point(x, y) <-> '(-2,6)' LIMIT 2;
SELECT indexdef FROM pg_indexes WHERE tablename = 'gi_place' ORDER BY indexname;
DROP TABLE gi_place;
-- Networks.
CREATE TABLE gi_net (id int PRIMARY KEY, net cidr, host inet);
INSERT INTO gi_net VALUES (1, '10.0.0.0/8', '10.1.2.3'), (2, '10.1.0.0/16', '10.1.2.3/16'), (3, '0.0.0.0/0', '10.255.255.255'), (4, '2001:db8::/32', '2001:db8::1'), (5, '11.0.0.0/8', '11.0.0.0');
CREATE INDEX ON gi_net USING gist (net inet_ops);
CREATE INDEX ON gi_net USING spgist (host);
SELECT id FROM gi_net WHERE net >>= '10.1.2.3' ORDER BY id;
SELECT id FROM gi_net WHERE net && '10.0.0.0/9' ORDER BY id;
SELECT id FROM gi_net WHERE host << '10.0.0.0/8' ORDER BY id;
SELECT id FROM gi_net WHERE '2001::/16' >> host OR host = '10.1.2.3/16' ORDER BY id;
SELECT indexdef FROM pg_indexes WHERE tablename = 'gi_net' ORDER BY indexname;
DROP TABLE gi_net;
SELECT amname, string_agg(opcname || CASE WHEN opcdefault THEN '' ELSE '?' END, ' ' ORDER BY opcname) FROM pg_opclass JOIN pg_am a ON a.oid = opcmethod WHERE amname IN ('gin', 'gist', 'spgist', 'brin') AND opcname !~ 'tid|^ts[qv]|macaddr8' GROUP BY 1 ORDER BY 1;
-- differs: the extension cannot be created
DROP EXTENSION btree_gin;
-- differs: the extension cannot be created
DROP EXTENSION btree_gist;
