-- Stored rows lose a dropped column of their table
CREATE TABLE person (id int, fax text, name text);
CREATE TABLE history (n int PRIMARY KEY, old person, "New" person CHECK (("New").id > 0));
CREATE INDEX ON history (((old).name));
CREATE TABLE parted (n int, old person) PARTITION BY LIST (n);
CREATE TABLE parted_rest PARTITION OF parted DEFAULT;
INSERT INTO history VALUES (1, '(1,555,Ann)', NULL), (2, '(,,)', '(2,556,Bob)');
INSERT INTO parted SELECT n, old FROM history;
BEGIN;
ALTER TABLE person DROP fax;
ROLLBACK;
SELECT old::text FROM history ORDER BY n;
ALTER TABLE person DROP fax;
ALTER TABLE person ADD mail text;
INSERT INTO person VALUES (3, 'Cy', 'c@x');
INSERT INTO history SELECT 3, person, ROW(person.*)::person FROM person;
SELECT to_json(history)::text, pg_typeof(old)::text FROM history ORDER BY n;
SELECT n FROM history WHERE (old).name = 'Ann';
ALTER TABLE person DROP mail, ADD phone text;
SELECT to_json(history)::text FROM history ORDER BY n;
SELECT to_json(parted)::text FROM parted ORDER BY n;
ALTER TABLE person ADD height numeric;
UPDATE parted SET old.height = 1.5;
ALTER TABLE person DROP phone, ALTER height TYPE int;
SELECT to_json(parted)::text FROM parted ORDER BY n;
CREATE TABLE crowd (people person[]);
CREATE TABLE viewed (p person);
CREATE VIEW of_viewed AS SELECT (p).name FROM viewed;
BEGIN;
-- differs: rows within arrays cannot be rewritten
ALTER TABLE person DROP phone;
ROLLBACK;
DROP TABLE crowd;
BEGIN;
-- differs: a column that a view reads cannot be rewritten
ALTER TABLE person DROP phone;
ROLLBACK;
CREATE TABLE pair (a text, b text);
CREATE TABLE pairs (i int, p pair DEFAULT ROW('a', 'b'));
-- differs: the default would still list the old fields
ALTER TABLE pair DROP b;
INSERT INTO pairs VALUES (1) RETURNING (p).a;
-- A type that holds a table's columns keeps them in place
CREATE TABLE item (a int, x text, y text);
CREATE DOMAIN an_item AS item;
ALTER TABLE item RENAME x TO t;
SELECT ((1, 'one', 'two')::item::an_item).y;
ALTER TABLE item RENAME y TO x;
SELECT ((1, 'one', 'two')::item::an_item).x;
ALTER TABLE item ADD z text;
-- differs: the domain knows its fields by place
ALTER TABLE item DROP t;
CREATE TABLE amount (k int, n int);
CREATE TYPE wrapped AS (o amount);
CREATE TABLE amounts (w wrapped);
ALTER TABLE amount ALTER n TYPE numeric;
-- A type follows its own table, and no other with the same columns
CREATE TABLE site (code int, street text, town text);
CREATE TABLE twin (LIKE site);
CREATE DOMAIN a_site AS site;
CREATE TYPE visit AS (s site);
CREATE TABLE visits (d a_site, v visit);
INSERT INTO site VALUES (1, 'High St', 'Ely');
INSERT INTO visits SELECT site, ROW(site)::visit FROM site;
ALTER TABLE twin DROP street;
ALTER TABLE site ADD land text DEFAULT NULL;
UPDATE site SET land = 'UK';
INSERT INTO visits (d) SELECT site FROM site;
INSERT INTO visits (v) SELECT ROW(site)::visit FROM site;
SELECT (d).land, ((v).s).land FROM visits ORDER BY 1, 2;
UPDATE visits SET v.s = site FROM site;
SELECT v::text FROM visits;
