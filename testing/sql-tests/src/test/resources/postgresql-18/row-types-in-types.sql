-- Composite types and domains name the tables whose row types they use, so that a dump restores.
CREATE TABLE address (city text);
CREATE TYPE delivery AS (place address, earlier address[], day int);
CREATE DOMAIN home AS address CHECK ((VALUE).city <> '');
CREATE TYPE route AS (first delivery);
ALTER TYPE route ADD ATTRIBUTE last address;
CREATE TABLE parcel (id int PRIMARY KEY, d delivery, h home, r route);
INSERT INTO parcel VALUES (1, ROW(ROW('Oslo'), ARRAY[ROW('Bergen')::address], 2), ROW('Rome'), ROW(NULL, ROW('Graz')));
INSERT INTO parcel (id, h) VALUES (2, ROW(''));
CREATE VIEW cities AS SELECT ((d).place).city, h FROM parcel;
SELECT attname, format_type(atttypid, atttypmod) FROM pg_attribute WHERE attrelid IN ('delivery'::regclass, 'route'::regclass) ORDER BY attname;
SELECT format_type(typbasetype, typtypmod) FROM pg_type WHERE oid = 'home'::regtype;
-- They follow their table.
ALTER TABLE address ADD zip int;
ALTER TABLE address RENAME city TO town;
ALTER TABLE address RENAME TO spot;
SELECT attname, format_type(atttypid, atttypmod) FROM pg_attribute WHERE attrelid = 'delivery'::regclass ORDER BY attnum;
INSERT INTO parcel VALUES (2, ROW(ROW('Turku', 20), NULL, 3), ROW('Pisa', 56), NULL);
INSERT INTO parcel (id, h) VALUES (3, ROW('', 1));
SELECT id, ((d).place).town, ((d).place).zip, (h).town, (h).zip, ((r).last).town FROM parcel ORDER BY id;
SELECT city FROM cities ORDER BY 1;
SELECT pg_get_constraintdef(oid) ~ 'town' FROM pg_constraint WHERE contypid = 'home'::regtype;
ALTER TABLE spot ALTER zip TYPE text;
ALTER TABLE spot ADD next delivery;
DROP TABLE spot;
DROP VIEW cities;
BEGIN;
-- differs: PostgreSQL drops single fields. Dropping the whole type would lose the others.
DROP TABLE spot CASCADE;
ROLLBACK;
SELECT id, (d).day FROM parcel ORDER BY id;
DROP TABLE parcel;
DROP TABLE spot;
DROP TABLE spot CASCADE;
SELECT to_regtype('home');
