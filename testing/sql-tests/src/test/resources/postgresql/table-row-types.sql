-- Each table and view has a row type
CREATE TABLE item (id int PRIMARY KEY, label text);
CREATE TABLE twin (id int PRIMARY KEY, label text);
CREATE VIEW labels AS SELECT label FROM item;
INSERT INTO item VALUES (1, 'a'), (2, NULL);
INSERT INTO twin VALUES (1, 'a');
SELECT pg_typeof(item)::text, pg_typeof(ARRAY[item])::text, item::text FROM item ORDER BY id;
SELECT pg_typeof(l)::text FROM labels AS l LIMIT 1;
SELECT pg_typeof(array_agg(item))::text, array_agg(item ORDER BY id)::text FROM item;
SELECT 'item'::regtype::text, 'item[]'::regtype::text, to_regtype('labels')::text;
SELECT t.typname::text, t.typtype::text, t.typcategory::text, a.typname::text, a.typelem = t.oid, t.typrelid = c.oid, format_type(t.oid, NULL), format_type(a.oid, NULL), pg_type_is_visible(t.oid) FROM pg_class c JOIN pg_type t ON t.oid = c.reltype JOIN pg_type a ON a.oid = t.typarray WHERE c.relnamespace = current_schema()::regnamespace ORDER BY 1;
SELECT reltype::int FROM pg_class WHERE oid = 'item_pkey'::regclass;
SELECT ('(3,c)'::item).label, (ROW(4, 'd')::item).id, (NULL::item).*;
SELECT (item).nothing FROM item;
SELECT id FROM item WHERE item = ROW(1, 'a')::item;
SELECT item.id FROM item, twin WHERE item = twin;
SELECT count(DISTINCT item), count(item) FROM item;
SELECT x::text FROM (SELECT item AS x FROM item UNION SELECT item FROM item) AS both_sides ORDER BY 1;
SELECT to_json(item)::text FROM item ORDER BY item;
SELECT * FROM json_populate_record(NULL::item, '{"id": 7, "label": "g"}');
SELECT * FROM unnest(ARRAY['(8,h)', '(9,i)']::item[]);
SELECT item FROM item ORDER BY id;
-- values of a row type in columns and views
CREATE TABLE history (id int PRIMARY KEY, old item);
INSERT INTO history SELECT id, item FROM item;
INSERT INTO history VALUES (3, ROW(3, 'c')), (4, '(4,d)');
SELECT (old).id, (old).label FROM history ORDER BY 1;
SELECT history.id FROM history JOIN item ON old = item ORDER BY 1;
CREATE VIEW whole AS SELECT item AS whole_row, '(5,e)'::item AS constant FROM item;
SELECT (whole_row).label, (constant).id FROM whole ORDER BY 1;
CREATE TABLE kept AS SELECT item AS whole_row, ARRAY[item] AS several FROM item;
SELECT whole_row::text, several::text FROM kept ORDER BY 1;
-- the type follows its table
ALTER TABLE twin RENAME TO "Other";
ALTER TABLE "Other" ADD extra int DEFAULT 3;
SELECT pg_typeof(o)::text, o::text FROM "Other" AS o;
DROP TABLE "Other";
SELECT to_regtype('"Other"')::text;
DROP TYPE item;
CREATE TYPE item AS ENUM ('x');
-- a view that groups by a primary key depends on it
CREATE VIEW grouped AS SELECT id, label FROM item GROUP BY id;
CREATE VIEW counted AS SELECT id, count(*) FROM item GROUP BY id;
SELECT r.ev_class::regclass::text, c.conname::text FROM pg_depend d JOIN pg_rewrite r ON r.oid = d.objid AND d.classid = 'pg_rewrite'::regclass JOIN pg_constraint c ON c.oid = d.refobjid AND d.refclassid = 'pg_constraint'::regclass WHERE c.conrelid = 'item'::regclass;
-- values of a row type in definitions get the new columns
CREATE TABLE shape (id int, label text);
CREATE VIEW shapes AS SELECT ('(1,a)'::shape).label AS a, (ROW(2, 'b')::shape).label AS b, ('{"(3,c)"}'::shape[])[1]::text AS c;
ALTER TABLE shape ADD size int;
SELECT * FROM shapes;
SELECT pg_get_viewdef('shapes') IS NOT NULL;
