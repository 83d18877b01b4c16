-- Changes of the key under which rows lie.
-- section: types of keys
CREATE TABLE k (id int GENERATED ALWAYS AS IDENTITY (CACHE 1) PRIMARY KEY, name text UNIQUE, twice int GENERATED ALWAYS AS (length(name) * 2) STORED, CHECK (id < 100));
CREATE INDEX k_lower ON k (lower(name));
INSERT INTO k (name) VALUES ('One'), ('Two'), ('Three');
ALTER TABLE k ALTER COLUMN id TYPE bigint USING id::bigint;
SELECT id, pg_typeof(id), name, twice FROM k ORDER BY id;
SELECT id FROM k WHERE id = 2;
SELECT id FROM k WHERE lower(name) = 'three';
INSERT INTO k (name) VALUES ('Two');
INSERT INTO k (name) VALUES ('Four') RETURNING id;
INSERT INTO k (id, name) OVERRIDING SYSTEM VALUE VALUES (100, 'Hundred');
ALTER TABLE k ALTER COLUMN id TYPE int USING id / 10;
SELECT id, name FROM k ORDER BY id;
ALTER TABLE k ALTER COLUMN id TYPE int USING -id;
SELECT id, name FROM k ORDER BY id;
CREATE TABLE pair (a int, b text, c int, PRIMARY KEY (a, b));
INSERT INTO pair VALUES (1, 'x', 1), (1, 'y', 2), (10, 'x', 3), (9, 'x', 4);
ALTER TABLE pair ALTER COLUMN a TYPE text;
SELECT * FROM pair ORDER BY a, b;
ALTER TABLE pair ALTER COLUMN a TYPE date USING a::date;
ALTER TABLE pair ALTER COLUMN a TYPE int;
-- section: keys dropped and made
CREATE TABLE d (id int PRIMARY KEY, other int NOT NULL);
CREATE TABLE refers (id int PRIMARY KEY, d int REFERENCES d);
INSERT INTO d VALUES (1, 10), (2, 20);
ALTER TABLE d DROP CONSTRAINT d_pkey;
ALTER TABLE d DROP CONSTRAINT d_pkey CASCADE;
INSERT INTO d VALUES (1, 30);
SELECT * FROM d ORDER BY other;
SELECT count(*) FROM pg_constraint WHERE conrelid IN ('d'::regclass, 'refers'::regclass) AND contype IN ('p', 'f');
ALTER TABLE d ADD PRIMARY KEY (id);
ALTER TABLE d ADD PRIMARY KEY (other);
INSERT INTO d VALUES (3, 30);
ALTER TABLE d DROP COLUMN id;
SELECT * FROM d ORDER BY other;
-- section: in a transaction
CREATE TABLE x (id int PRIMARY KEY, v text);
INSERT INTO x VALUES (1, 'a'), (2, 'b');
BEGIN;
INSERT INTO x VALUES (3, 'c');
ALTER TABLE x ALTER COLUMN id TYPE bigint;
UPDATE x SET v = v || id;
SELECT * FROM x ORDER BY id;
ROLLBACK;
SELECT *, pg_typeof(id) FROM x ORDER BY id;
