-- section: enums
CREATE TYPE mood AS ENUM ('sad', 'ok', 'happy');
CREATE TABLE person (id int PRIMARY KEY, m mood DEFAULT 'ok', hist mood[]);
INSERT INTO person VALUES (1, 'happy', '{sad,ok}'), (2, 'sad', NULL);
INSERT INTO person (id) VALUES (3);
INSERT INTO person VALUES (4, 'angry');
SELECT * FROM person ORDER BY m;
SELECT id FROM person WHERE m > 'sad' ORDER BY m DESC, id;
SELECT id FROM person WHERE m = 'ok'::mood;
SELECT 'sad'::mood < 'ok'::mood, 'happy'::mood::text, min(m), max(m) FROM person;
SELECT m, count(*) FROM person GROUP BY m ORDER BY m;
SELECT enum_range(NULL::mood), enum_first(NULL::mood), enum_last(NULL::mood);
SELECT 'x'::mood;
SELECT pg_typeof(m) FROM person LIMIT 1;
CREATE INDEX person_m ON person (m);
SELECT id FROM person WHERE m >= 'ok' ORDER BY m, id;
ALTER TYPE mood ADD VALUE 'ecstatic' AFTER 'happy';
ALTER TYPE mood ADD VALUE IF NOT EXISTS 'ecstatic';
ALTER TYPE mood ADD VALUE 'meh' BEFORE 'ok';
INSERT INTO person VALUES (5, 'meh'), (6, 'ecstatic');
SELECT id, m FROM person ORDER BY m, id;
ALTER TYPE mood RENAME VALUE 'meh' TO 'soso';
SELECT m FROM person WHERE id = 5;
SELECT enumlabel FROM pg_enum JOIN pg_type t ON t.oid = enumtypid WHERE typname = 'mood' ORDER BY enumsortorder;
CREATE TYPE mood AS ENUM ('a');
DROP TYPE mood;
SELECT column_name, data_type, udt_name FROM information_schema.columns WHERE table_name = 'person' ORDER BY ordinal_position;
-- section: domains
CREATE DOMAIN posint AS int CHECK (VALUE > 0);
CREATE DOMAIN code AS varchar(4) NOT NULL DEFAULT 'none';
CREATE TABLE dt (id int PRIMARY KEY, n posint, c code);
INSERT INTO dt VALUES (1, 5, 'ab');
INSERT INTO dt VALUES (2, -5, 'ab');
INSERT INTO dt VALUES (2, 5, NULL);
INSERT INTO dt VALUES (2, NULL, 'toolong');
INSERT INTO dt (id) VALUES (3) RETURNING *;
UPDATE dt SET n = 0;
SELECT 5::posint + 1, pg_typeof(5::posint);
SELECT (-5)::posint;
SELECT n + 1 FROM dt WHERE n > 2;
CREATE DOMAIN email AS text CHECK (VALUE ~ '@');
SELECT 'a@b'::email;
SELECT 'ab'::email;
DROP DOMAIN posint;
DROP DOMAIN email;
ALTER DOMAIN posint DROP CONSTRAINT posint_check;
INSERT INTO dt VALUES (7, -7, 'x');
-- section: composite types
CREATE TYPE addr AS (street text, zip int);
CREATE TABLE h (id int PRIMARY KEY, a addr);
INSERT INTO h VALUES (1, ROW('Main', 12345)), (2, '("Side St",99)');
SELECT * FROM h ORDER BY id;
SELECT id, (a).street, (a).zip + 1 AS z FROM h ORDER BY id;
SELECT ROW(1, 'x')::addr;
SELECT ('a', 5)::addr;
DROP TYPE addr;
DROP TYPE addr CASCADE;
-- section: built-in types
SELECT 1::int2, 2::int4, 3::int8, 4.5::float4, 5.5::float8, 6.25::numeric(5,1), 'a'::char(3), 'b'::varchar(2), 'c'::text, '\x41'::bytea, true, '2024-02-29'::date;
SELECT '12:34:56.789'::time, '12:34:56+02'::timetz, '2024-02-29 12:00'::timestamp, '2024-02-29 12:00+01'::timestamptz, '1 year 2 mons 3 days 04:05:06'::interval;
SELECT '{1,2,3}'::int[], '{{1,2},{3,4}}'::int[], ARRAY[[1,2],[3,4]], '{a,"b c",NULL}'::text[];
SELECT 'a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11'::uuid, '{"a": [1,2]}'::json, '{"b":1,"a":[1,2]}'::jsonb;
SELECT 'pg_class'::regclass, 'int4'::regtype, 'public'::regnamespace, 1259::regclass;
-- differs: not supported yet
SELECT '12.34'::money;
-- differs: not supported yet
SELECT B'101', '101'::bit(3), '1011'::varbit;
-- differs: not supported yet
SELECT '[1,5)'::int4range, int4range(1, 5) @> 3;
SELECT '192.168.0.1/24'::inet, '10.0.0.0/8'::cidr;
-- differs: not supported yet
SELECT '(1,2)'::point;
-- differs: not supported yet
SELECT '<a/>'::xml;
SELECT 'fat cat'::tsvector;
SELECT 99999999999::int;
SELECT 'x'::int;
SELECT ''::numeric;
SELECT 'infinity'::timestamp, '-infinity'::date, 'NaN'::numeric, 'Infinity'::float8, 'infinity'::numeric;
CREATE TABLE declared_arrays (a varchar(3)[], b numeric(5, 2)[], c char(2)[], d timestamp(0)[], e varchar(2)[][], f int[3]);
INSERT INTO declared_arrays VALUES ('{abc,NULL}', '{1.235,-5}', '{a,b}', '{2024-01-01 00:00:00.6}', '{{a,b},{c,d}}', '{1,2,3,4}') RETURNING *;
INSERT INTO declared_arrays (a) VALUES ('{abcd}');
INSERT INTO declared_arrays (a) VALUES (ARRAY['ab', 'abcd']);
INSERT INTO declared_arrays (b) VALUES ('{1000}');
UPDATE declared_arrays SET b = ARRAY[1.005, 2] RETURNING b, c[1] || '|';
UPDATE declared_arrays SET a[2] = 'abcd';
SELECT '{abcd,a}'::varchar(2)[], ARRAY[1.255]::numeric(3, 2)[], ARRAY['x']::char(3)[];
SELECT attname, format_type(atttypid, atttypmod) FROM pg_attribute WHERE attrelid = 'declared_arrays'::regclass AND attnum > 0 ORDER BY attnum;
SELECT a || ARRAY['long text'] FROM declared_arrays;
ALTER TABLE declared_arrays ALTER a TYPE varchar(2)[];
ALTER TABLE declared_arrays ALTER a TYPE varchar(10)[];
INSERT INTO declared_arrays (a) VALUES ('{abcdefghij}') RETURNING a;
