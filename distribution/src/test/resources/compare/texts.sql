-- Definitions whose text may change when a dump of them is loaded.
CREATE SCHEMA texts;
SET search_path = texts;
CREATE TABLE texts (
  a int CHECK (a BETWEEN 1 AND 9 AND a <> 5),
  b int CHECK (b NOT BETWEEN 1 AND 9 OR b IN (a, a + 1) OR b BETWEEN SYMMETRIC 3 AND a),
  c int CHECK (c IN (a, b, 1, 2) OR c NOT IN (a, b) AND c > 0),
  v varchar(9) CHECK (v IN ('a', 'b,]') AND v NOT IN ('c', upper(v))),
  w char(2) DEFAULT 'x' CHECK (w IN ('x', 'y') AND w LIKE 'x%' ESCAPE '!' AND w SIMILAR TO 'x|y'),
  n numeric DEFAULT -1 CHECK (n IN (1, 2.5) AND (a, b) < (9, 9) AND (a, b) <> (0, 0)),
  big bigint DEFAULT 1 CHECK (big = ANY (ARRAY[1, 2]::bigint[]) AND (a, b) IN ((1, 2), (3, 4))),
  list varchar[] DEFAULT ARRAY['a']::varchar[],
  words text[] DEFAULT ARRAY['a'::varchar] CHECK (words <> ARRAY[v, v]::text[]),
  at timestamptz DEFAULT now() AT TIME ZONE 'utc' CHECK (at > '2020-01-01' AND at IS DISTINCT FROM NULL),
  small bool GENERATED ALWAYS AS (a BETWEEN 1 AND 2 AND v IN ('a', 'b')) STORED);
CREATE INDEX texts_some ON texts ((v IN ('a', 'b')), (a::text)) WHERE v IN ('a', 'b') AND a BETWEEN 1 AND 2;
CREATE DOMAIN grade AS varchar(1) CHECK (VALUE IN ('a', 'b'));
CREATE POLICY some_rows ON texts USING (a BETWEEN 1 AND 2 AND v IN (current_user, 'b') AND EXISTS (SELECT 'x', 1, NULL));
CREATE TRIGGER some_rows BEFORE UPDATE ON texts FOR EACH ROW
  WHEN (NEW.a BETWEEN 1 AND 2 AND NEW.v IN ('a', 'b')) EXECUTE FUNCTION suppress_redundant_updates_trigger();
CREATE VIEW unions AS SELECT a, 'x' AS kind, NULL AS nothing, 1 AS one FROM texts
  UNION ALL SELECT b, 'y', NULL, 2 FROM texts UNION SELECT 1, v, 'z', a + 1 FROM texts;
CREATE VIEW nested AS SELECT (SELECT 'x') AS x, CASE v WHEN 'a' THEN 1 END AS y, coalesce(v, 'n') AS z,
  nullif(v, 'a') AS q, ROW(a, 'x')::text AS r, ARRAY[ARRAY[v], ARRAY[v]]::text[] AS m
  FROM texts WHERE a IN (SELECT 1 UNION SELECT 2) AND NOT EXISTS (SELECT NULL FROM texts) AND v IN (SELECT 'a')
  ORDER BY a + 1, 'x'::text LIMIT 5;
CREATE VIEW grouped (p, q) AS WITH RECURSIVE s (i, t) AS (SELECT 1, 'a' UNION ALL SELECT i + 1, 'b' FROM s WHERE i < 3)
  SELECT t, count(*) FILTER (WHERE i BETWEEN 1 AND 2 AND t > '') FROM s, (VALUES (1, 'a'), (2.5, NULL)) x GROUP BY 1;
CREATE FUNCTION chosen(v varchar, d bool DEFAULT 'a'::varchar IN ('a', 'b')) RETURNS text LANGUAGE sql
BEGIN ATOMIC
  INSERT INTO texts (a, v) VALUES (1, 'a');
  SELECT 'x' WHERE v IN ('a', 'b');
END;
CREATE TABLE renamed (a int, b int);
CREATE VIEW of_renamed AS SELECT * FROM renamed JOIN (SELECT 1 AS a) s USING (a);
ALTER TABLE renamed RENAME b TO c;
ALTER TABLE renamed ADD d int;
ALTER VIEW unions RENAME kind TO sort;
CREATE TABLE retyped (v varchar(5) DEFAULT 'a' CHECK (v IN ('a', 'b')), i int DEFAULT 1 CHECK (i > 0));
ALTER TABLE retyped ALTER v TYPE text, ALTER i TYPE numeric;
