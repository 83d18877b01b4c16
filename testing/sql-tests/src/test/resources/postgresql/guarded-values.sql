-- A write through a view reaches only the rows that the view shows
CREATE TABLE parted (i int PRIMARY KEY, j int) PARTITION BY LIST (i);
CREATE TABLE parted_rest PARTITION OF parted DEFAULT;
INSERT INTO parted VALUES (1, 1);
CREATE VIEW bare WITH (security_barrier) AS SELECT * FROM ONLY parted;
CREATE VIEW above AS TABLE bare;
UPDATE bare SET j = 9 RETURNING *;
DELETE FROM above RETURNING *;
INSERT INTO above VALUES (2, 2);
-- differs: an upsert cannot change a row that the ONLY of a view hides
INSERT INTO bare VALUES (1, 1) ON CONFLICT (i) DO UPDATE SET j = 1;
CREATE VIEW large AS SELECT * FROM parted WHERE j > 5;
CREATE VIEW above_large AS TABLE large;
INSERT INTO large VALUES (1, 7) ON CONFLICT (i) DO UPDATE SET j = 7 RETURNING *;
INSERT INTO above_large VALUES (1, 7) ON CONFLICT (i) DO UPDATE SET j = 7 WHERE false;
INSERT INTO large VALUES (1, 7) ON CONFLICT (i) DO NOTHING;
CREATE VIEW unnested AS SELECT i FROM parted ORDER BY generate_series(1, i - 5);
DELETE FROM unnested;
CREATE VIEW sorted AS SELECT 1 AS one FROM parted ORDER BY count(*);
DELETE FROM sorted;
CREATE VIEW grouped AS SELECT (SELECT max(parted.i)) AS m FROM parted;
DELETE FROM grouped;
CREATE VIEW shadowed AS SELECT (SELECT max(parted.i)) + (SELECT min(i) FROM parted) AS m FROM parted;
DELETE FROM shadowed;
CREATE VIEW counted AS SELECT i, j, (SELECT max(i) FROM parted) AS m, (SELECT sum(p.i + parted.i) FROM parted p) AS n FROM parted;
UPDATE counted SET j = m + n WHERE i = 1 RETURNING j;
-- USING reads the row as it was
CREATE TABLE retyped AS SELECT 1 AS a, 'one' AS b;
ALTER TABLE retyped ALTER a TYPE text USING b || '!', ALTER b TYPE bigint USING a * 10;
TABLE retyped;
-- Functions check a domain over a row
CREATE EXTENSION hstore;
CREATE DOMAIN positive AS int CHECK (VALUE > 0);
CREATE TYPE pair AS (low positive, high int);
CREATE DOMAIN ordered AS pair CHECK ((VALUE).low < (VALUE).high);
CREATE FUNCTION paired(int, int) RETURNS ordered LANGUAGE sql AS 'SELECT ROW($1::positive, $2)';
SELECT paired(1, 2)::text;
SELECT paired(2, 1);
SELECT * FROM paired(2, 1);
CREATE TABLE pairs (p ordered);
INSERT INTO pairs SELECT json_populate_record(NULL::ordered, '{"low": 2, "high": 1}');
INSERT INTO pairs SELECT paired(1, 2) #= 'low=>3';
SELECT ROW(1, 2)::pair #= 'low=>0';
-- Half of a surrogate pair is no character
SELECT E'\ud83d\ude00', U&'\d83d\de00', unistr('\d83d\de00'), '"\ud83d\ude00"'::jsonb, '"\ud83d"'::json;
SELECT json_typeof('["\ud83d"]'), json_array_length('["\ud83d"]');
SELECT E'a\ud83d';
SELECT U&'\de00\d83d';
SELECT unistr('\d83dx');
SELECT unistr('\0000');
SELECT '{"a": "\ud83d"}'::jsonb;
SELECT '{"\ude00": 1}'::json::jsonb;
SELECT '["\ud83d"]'::json ->> 0;
SELECT '"\u-001"'::jsonb;
SELECT make_timestamptz(2010, 2, 27, 3, 45, 0, '+10:') = make_timestamptz(2010, 2, 27, 3, 45, 0, '+10');
-- A cursor does not go on behind an error
CREATE FUNCTION inverse(i int) RETURNS int LANGUAGE plpgsql AS 'BEGIN RETURN 1 / (i - 2); END';
BEGIN;
DECLARE c CURSOR FOR SELECT inverse(i) FROM generate_series(1, 4) i;
FETCH c;
SAVEPOINT s;
FETCH c;
ROLLBACK TO s;
FETCH ALL c;
ROLLBACK;
-- Temporary tables leave no orphans
CREATE TEMP TABLE parent (i int PRIMARY KEY) ON COMMIT DELETE ROWS;
CREATE TABLE lasting (i int REFERENCES parent);
CREATE TEMP TABLE emptied (i int REFERENCES parent) ON COMMIT DELETE ROWS;
WITH p AS (INSERT INTO parent VALUES (1) RETURNING i) INSERT INTO emptied TABLE p;
BEGIN;
CREATE TEMP TABLE kept (i int REFERENCES parent);
INSERT INTO parent VALUES (1);
INSERT INTO kept VALUES (1);
COMMIT;
TABLE kept;
-- DISTINCT ON keeps the whole set of the row that it chooses
CREATE TABLE posts (author int, at int, tags text[]);
INSERT INTO posts VALUES (1, 1, '{a}'), (1, 2, '{b,c}'), (2, 1, '{d}'), (2, 2, '{}');
SELECT * FROM (SELECT DISTINCT ON (author) author, unnest(tags) FROM posts ORDER BY author, at DESC) s ORDER BY 1, 2;
SELECT * FROM (SELECT DISTINCT ON (author + 1) author + 1, count(*) OVER (), generate_series(1, max(at)) FROM posts GROUP BY author, tags ORDER BY author + 1, max(at) DESC) s ORDER BY 1, 3;
SELECT DISTINCT ON (author) author, unnest(tags) FROM posts ORDER BY author, 2 DESC;
SELECT count(*) FROM posts GROUP BY unnest('{1,1,3}'::int[]) ORDER BY 1;
-- The escapes of "char"
SELECT '\101'::"char", '\000'::text::"char", '\10'::"char";
