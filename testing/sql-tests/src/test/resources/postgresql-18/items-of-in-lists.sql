-- section: each item that reads a column is compared by its own type
CREATE EXTENSION citext;
CREATE TABLE person (mail citext, alias text, code varchar(4), old_code char(4), n int, big bigint, f float4, day date, at timestamp);
INSERT INTO person VALUES ('Lee@example.org', 'lee', 'ab ', 'ab', 16777217, 1, 16777216, '2026-01-01', '2026-01-01 12:00');
SELECT 'lee@example.org' IN (mail, alias), 'LEE' IN (mail, alias), 'lee@example.org' NOT IN (alias, mail) FROM person;
SELECT code = old_code, code IN (old_code), code IN (old_code, alias), code NOT IN (alias, old_code), old_code IN (code, 'x', 'y') FROM person;
SELECT n = f, n IN (f), n IN (f, big), n IN (1, 2, f), n IN (16777217, 2, f), n IN (big, NULL), big IN (n, 1) FROM person;
SELECT '2026-01-01 03:00' IN (day, at), mail IN ('LEE@example.org', alias), mail IN ('LEE@example.org', 'x') FROM person;
SELECT code IN ('ab'::char(4)), code IN ('ab'::char(4), 'x'), (SELECT code IN (old_code, old_code)) FROM person;
SELECT n IN (alias) FROM person;
SELECT n IN (1, 2, alias) FROM person;
CREATE VIEW found AS SELECT 'lee@example.org' IN (mail, alias) AS a, code IN (old_code, alias) AS b, n IN (1, 2, f) AS c, code IN ('a') AS d, 'ab ' NOT IN (alias, old_code) AS e FROM person;
SELECT * FROM found;
-- Version 15 writes the table's name before each column.
SELECT replace(pg_get_viewdef('found'), 'person.', '');
-- section: a constant with COLLATE takes the type of the other side
CREATE COLLATION anycase (provider = icu, locale = 'und-u-ks-level2', deterministic = false);
SELECT old_code = 'AB  ' COLLATE anycase, 'AB ' COLLATE anycase <> old_code, old_code COLLATE anycase = 'AB  ', alias = 'LEE ' COLLATE anycase FROM person;
SELECT old_code IN ('AB ' COLLATE anycase, 'x'), old_code IN ('AB ' COLLATE anycase), old_code < 'ab ' COLLATE "en-x-icu", old_code BETWEEN ('ab ' COLLATE "en-x-icu") AND 'b' FROM person;
SELECT nullif(old_code, 'AB ' COLLATE anycase), old_code IS DISTINCT FROM 'AB ' COLLATE anycase, CASE old_code WHEN 'AB ' COLLATE anycase THEN 1 END, pg_typeof(coalesce(old_code, 'a' COLLATE anycase)) FROM person;
SELECT 'AB ' COLLATE anycase IN (SELECT old_code FROM person), 'AB ' COLLATE anycase = ANY (ARRAY[old_code]), mail = 'LEE@example.org' COLLATE "en-x-icu" FROM person;
CREATE VIEW padded AS SELECT old_code = 'AB  ' COLLATE anycase AS a, old_code = 'ab ' COLLATE "C" AS b FROM person;
SELECT * FROM padded;
