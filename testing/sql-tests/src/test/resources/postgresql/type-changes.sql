-- section: renamed labels in arrays, rows and defaults
CREATE TYPE mood AS ENUM ('sad', 'ok');
CREATE TYPE feeling AS (m mood, n int);
CREATE TABLE diary (id int PRIMARY KEY, ms mood[], f feeling);
INSERT INTO diary VALUES (1, '{sad,ok}', '(ok,1)');
ALTER TABLE diary ADD COLUMN m mood DEFAULT 'ok', ADD COLUMN later mood[] DEFAULT '{ok}'::mood[];
ALTER TYPE mood RENAME VALUE 'ok' TO 'fine';
ALTER TYPE mood RENAME VALUE 'sad' TO 'ok';
INSERT INTO diary (id) VALUES (2);
SELECT * FROM diary ORDER BY id;
SELECT id, to_json(diary) FROM diary WHERE ms::text = '{ok,fine}' AND f::text = '(fine,1)';
ALTER TABLE diary ADD CHECK (m <> 'ok');
ALTER TYPE mood RENAME VALUE 'ok' TO 'so so';
-- section: fields of composite types
CREATE TYPE pair AS (x int, y varchar(3));
CREATE TYPE nest AS (p pair, ns int[]);
CREATE TABLE pairs (id int PRIMARY KEY, p pair, ps pair[], n nest);
INSERT INTO pairs VALUES (1, (1, 'a'), ARRAY[(2, 'b')::pair], NULL), (2, NULL, NULL, NULL);
UPDATE pairs SET p.x = id + 4.2, p.y = 'new';
UPDATE pairs SET n.p.y = 'in', n.ns[2] = 7, ps[1].x = 3;
SELECT * FROM pairs ORDER BY id;
UPDATE pairs SET p.y = 'long';
UPDATE pairs SET p.x = true;
UPDATE pairs SET p.z = 1;
INSERT INTO pairs (id) VALUES (1) ON CONFLICT (id) DO UPDATE SET p.x = excluded.id RETURNING p;
ALTER TYPE pair ADD ATTRIBUTE z date;
ALTER TYPE pair RENAME ATTRIBUTE x TO first;
UPDATE pairs SET p.z = '2020-01-02' WHERE id = 2;
SELECT *, (p).first, (ps[1]).z, to_jsonb(n), p = (1, 'new', NULL)::pair FROM pairs ORDER BY id;
ALTER TYPE pair ADD ATTRIBUTE z int;
ALTER TYPE pair ADD ATTRIBUTE again nest;
ALTER TYPE pair ALTER ATTRIBUTE y TYPE text;
ALTER TYPE pair RENAME ATTRIBUTE nothing TO more;
CREATE TYPE unused AS (a int, b int);
ALTER TYPE unused DROP ATTRIBUTE a, DROP ATTRIBUTE IF EXISTS c, ALTER ATTRIBUTE b SET DATA TYPE text, ADD ATTRIBUTE c bool;
SELECT '(x,t)'::unused;
-- differs: stored rows know their fields by place
ALTER TYPE pair DROP ATTRIBUTE z;
-- section: domains in arrays and rows
CREATE DOMAIN positive AS int CHECK (VALUE > 0);
CREATE DOMAIN code AS varchar(2) NOT NULL;
CREATE TYPE item AS (n positive, c code);
CREATE TABLE parts (id int PRIMARY KEY, ns positive[], cs code[], i item);
INSERT INTO parts VALUES (1, '{1,2}', '{ab}', (1, 'c'));
INSERT INTO parts (id, ns) VALUES (2, '{1,-2}');
INSERT INTO parts (id, ns) VALUES (2, ARRAY[0]);
INSERT INTO parts (id, ns) SELECT 2, ARRAY[id - 1] FROM parts;
INSERT INTO parts (id, ns) VALUES (2, '{1}'), (3, '{-1}');
INSERT INTO parts (id, cs) VALUES (2, '{abc}');
INSERT INTO parts (id, cs) VALUES (2, '{NULL}');
INSERT INTO parts (id, i) VALUES (2, (-1, 'c'));
INSERT INTO parts (id, i) VALUES (2, '(-1,c)');
INSERT INTO parts (id, i) VALUES (2, '(1,c)'), (3, '(1,)');
UPDATE parts SET ns[1] = -1 WHERE id = 1;
UPDATE parts SET ns = ns || 0;
UPDATE parts SET i.n = 0;
COPY parts (id, ns) FROM stdin;
5	{-5}
\.
COPY parts (id, i) FROM stdin;
5	(-5,a)
\.
SELECT id, ns::text, cs::text, i, ns[2] + 1, 2 = ANY (ns) FROM parts;
SELECT '{1,-1}'::positive[];
SELECT '(0,a)'::item;
SELECT format_type(atttypid, atttypmod) FROM pg_attribute WHERE attrelid = 'parts'::regclass AND attnum > 0 ORDER BY attnum;
ALTER DOMAIN positive ADD CHECK (VALUE < 9);
DROP DOMAIN positive;
CREATE DOMAIN ordered AS unused CHECK ((VALUE).c);
CREATE TABLE over_row (o ordered);
INSERT INTO over_row VALUES (('a', true));
INSERT INTO over_row VALUES (('b', false));
UPDATE over_row SET o.c = false;
SELECT (o).b FROM over_row;
-- section: conditions of domains
CREATE DOMAIN word AS text;
CREATE TABLE words (w word);
INSERT INTO words VALUES ('value'), (NULL);
ALTER DOMAIN word ADD CHECK (VALUE IS NOT NULL);
ALTER DOMAIN word ADD CHECK (VALUE <> 'value');
ALTER DOMAIN word ADD CONSTRAINT short CHECK (length(VALUE) < 3) NOT VALID;
ALTER DOMAIN word RENAME CONSTRAINT short TO brief;
ALTER DOMAIN word VALIDATE CONSTRAINT short;
ALTER DOMAIN word VALIDATE CONSTRAINT brief;
ALTER DOMAIN word SET NOT NULL;
DELETE FROM words WHERE w = 'value';
ALTER DOMAIN word VALIDATE CONSTRAINT brief;
-- section: jsonb in keys
CREATE TABLE documents (j jsonb PRIMARY KEY, k jsonb UNIQUE);
INSERT INTO documents VALUES ('{"a": 1.50}', '[1.0, "1.0"]');
INSERT INTO documents VALUES ('{"a": 1.5}', '2');
INSERT INTO documents VALUES ('2', '[1, "1.0"]');
SELECT * FROM documents WHERE j = '{"a": 1.500}';
SELECT k FROM documents WHERE k = '[1, "1.0"]';
-- section: definitions follow renamed types and sequences
CREATE TYPE status AS ENUM ('new', 'done');
CREATE SEQUENCE numbers CACHE 1;
CREATE TABLE tasks (id int DEFAULT nextval('numbers') + 100, s status DEFAULT 'new'::status, status text DEFAULT 'status', CHECK (s >= CAST('new' AS status)));
CREATE INDEX ON tasks (id) WHERE s <> 'done'::public.status;
CREATE VIEW open_tasks AS SELECT id, status AS status FROM tasks WHERE s = status 'new';
ALTER TYPE status RENAME TO status_old;
CREATE TYPE status AS ENUM ('other');
ALTER SEQUENCE numbers RENAME TO "Task numbers";
INSERT INTO tasks DEFAULT VALUES RETURNING *;
CREATE SCHEMA away;
ALTER TYPE status_old SET SCHEMA away;
ALTER SEQUENCE "Task numbers" SET SCHEMA away;
ALTER SCHEMA away RENAME TO far;
INSERT INTO tasks DEFAULT VALUES RETURNING *;
SELECT * FROM open_tasks ORDER BY id;
CREATE TABLE counted (a int GENERATED ALWAYS AS IDENTITY);
ALTER TABLE counted ALTER a SET GENERATED BY DEFAULT SET INCREMENT BY 2 RESTART WITH 10;
INSERT INTO counted VALUES (DEFAULT), (DEFAULT), (1) RETURNING *;
-- section: an enum is replaced by another
CREATE TYPE role AS ENUM ('user', 'admin', 'old');
CREATE TABLE users (id int PRIMARY KEY, role role NOT NULL, roles role[], gone role);
CREATE INDEX ON users (role);
INSERT INTO users VALUES (1, 'admin', '{user}', 'old');
BEGIN;
CREATE TYPE role_new AS ENUM ('user', 'admin');
ALTER TABLE users DROP COLUMN gone, ALTER role TYPE role_new USING role::text::role_new, ALTER roles TYPE role_new[] USING roles::text::role_new[];
ALTER TYPE role RENAME TO role_old;
ALTER TYPE role_new RENAME TO role;
DROP TYPE role_old;
COMMIT;
SELECT * FROM users WHERE role = 'admin';
-- section: what is stored does not depend on the session
CREATE TABLE events (at timestamptz, day date, took interval, f float8);
CREATE INDEX ON events ((at::date));
CREATE INDEX ON events (date_trunc('day', at));
CREATE INDEX ON events ((took::text));
CREATE INDEX ON events (f) WHERE at > day;
CREATE INDEX ON events (((at AT TIME ZONE 'UTC')::date), (day + took), extract(year FROM day), (f::text)) WHERE at > '2020-01-01';
CREATE INDEX ON events (date_trunc('day', day::timestamp), (at - at), extract(epoch FROM took));
ALTER TABLE events ADD shown text GENERATED ALWAYS AS (day::text) STORED;
-- differs: the day would be that of each writer's time zone
CREATE TABLE days (at timestamptz, day date GENERATED ALWAYS AS (at) STORED);
-- section: definitions that name a dropped type
CREATE TYPE named AS ENUM ('a');
CREATE VIEW naming AS SELECT 'a'::named::text AS x;
CREATE TABLE checked (x text DEFAULT 'a'::named CHECK (x::named IS NOT NULL));
DROP TYPE named;
DROP TYPE named CASCADE;
SELECT * FROM naming;
INSERT INTO checked VALUES ('b'), (DEFAULT) RETURNING *;
