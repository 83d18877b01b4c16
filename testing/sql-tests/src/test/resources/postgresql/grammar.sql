-- section: an operator behind a postfix form
CREATE FUNCTION outcome(expression text) RETURNS text LANGUAGE plpgsql AS $$
DECLARE result text;
BEGIN
  EXECUTE 'SELECT (' || expression || ')::text' INTO result;
  RETURN coalesce(result, 'null');
EXCEPTION WHEN syntax_error THEN RETURN 'syntax'; WHEN OTHERS THEN RETURN 'error';
END $$;
SELECT form, string_agg(outcome(form || ' ' || tail), ' ' ORDER BY n)
FROM unnest(ARRAY['1 ISNULL', '1 NOTNULL', '1 IS NOT NULL', 'true IS TRUE', 'true IS NOT FALSE', 'true IS UNKNOWN',
    '''a'' IS NFC NORMALIZED', '1 IN (1, 2)', '1 NOT IN (SELECT 2)', '1 = ANY (ARRAY[1])', '1 < ALL (SELECT 0)',
    '''a'' LIKE ANY (ARRAY[''a''])', '''1'' COLLATE "C"', 'NOT 1 + 1 ISNULL', '1 = 2 IS FALSE']) form,
  unnest(ARRAY['::int', '::int + 2 * 3', '::int ^ 2', '::text COLLATE "C"', '|| ''x''::text', 'OPERATOR(pg_catalog.=) true',
    '= true', '< NOT false', '<> ALL (ARRAY[false])', '= true = true', 'IN (true)', 'NOT BETWEEN true AND true',
    '::text LIKE ''t%''', '::text NOT SIMILAR TO ''f%''', 'IS NULL', 'NOTNULL', 'IS DISTINCT FROM true', 'AND false',
    'OR NULL', '* 2', 'AT TIME ZONE ''UTC''']) WITH ORDINALITY t (tail, n)
GROUP BY form ORDER BY form COLLATE "C";
-- section: prefix operators and precedence
SELECT true = NOT false, false < NOT true = false, 2 * @ -3 + 1, - ~ 1, 2 ^ |/ 9, 1 + OPERATOR(pg_catalog.-) 2;
SELECT true BETWEEN 1 < 0 AND true, true BETWEEN 1 IS DISTINCT FROM 1 AND NOT false;
SELECT (DATE '2001-01-01', DATE '2001-03-01') OVERLAPS (DATE '2001-02-01', DATE '2001-04-01')::int;
SELECT 'a' LIKE 'a' LIKE 'a';
SELECT 1 BETWEEN 1 AND 2 IN (true);
SELECT 1 BETWEEN 1 IS NULL AND 2;
SELECT 1 + ANY (ARRAY[1]);
SELECT substring(1 IS NULL::text FROM 2 FOR 2), substring('abc' SIMILAR 'a#"b#"c' ESCAPE '#');
CREATE VIEW postfixes AS SELECT a NOTNULL::int + 1 AS b, a IN (1, 2)::text AS c, true = NOT a ISNULL AS d FROM (VALUES (1)) v (a);
TABLE postfixes;
CREATE TABLE defaults (a bool DEFAULT 1 IS DISTINCT FROM 2 NOT NULL, b text DEFAULT 'x' || 'y' COLLATE "C" NOT NULL, c name DEFAULT USER);
SELECT attname, attcollation, attnotnull FROM pg_attribute WHERE attrelid = 'defaults'::regclass AND attnum IN (1, 2) ORDER BY 1;
SELECT pg_get_expr(adbin, adrelid) FROM pg_attrdef WHERE adrelid = 'defaults'::regclass AND adnum = 3;
INSERT INTO defaults DEFAULT VALUES RETURNING a, b, c = USER;
CREATE TABLE wrong (a bool DEFAULT NOT NULL);
CREATE INDEX ON defaults (NOT a);
-- section: key words as names
SELECT 1 and, 2 is, 3 like, 4 between, 5 select, 6 collate, 7 not, 8 null, 9 end;
SELECT true and false or, 1 in (1) in FROM (VALUES (1)) values (row);
CREATE TABLE values (between int, exists int, row int, if int);
INSERT INTO values (between, exists, row, if) VALUES (1, 2, 3, 4);
SELECT between BETWEEN between AND exists, row(row), exists(SELECT if) FROM values;
CREATE VIEW between AS SELECT between, exists, row FROM values WHERE between BETWEEN 0 AND row;
SELECT pg_get_viewdef('between');
TABLE between;
CREATE FUNCTION is(left int, like int DEFAULT 2) RETURNS int LANGUAGE sql IMMUTABLE RETURN $1 * $2;
SELECT is(2), is(like => 3, left => 5), is(1) IS NULL, * FROM is(4);
CREATE INDEX by_is ON values (is(between));
SELECT pg_get_indexdef('by_is'::regclass);
CREATE VIEW called AS SELECT is(exists) FROM values;
TABLE called;
CREATE FUNCTION labels() RETURNS int LANGUAGE sql BEGIN ATOMIC SELECT 1 AS end; SELECT 2 AS case; END;
SELECT labels();
CREATE DOMAIN "join" AS int CHECK (VALUE > 0);
SELECT join '3', 4::join;
DROP FUNCTION is CASCADE;
SELECT values(1);
CREATE FUNCTION between(int) RETURNS int RETURN 1;
CREATE TABLE is (a int);
SELECT 1 to;
-- section: constants
SELECT U&'d!0061t\a' UESCAPE '!' AS U&"n*0061me" UESCAPE '*', U&'\0041' AS plain;
SELECT 1 WHERE U&'!0041' UESCAPE '!' = 'A';
SELECT U&'a' UESCAPE '+';
SELECT U&'a' UESCAPE 1;
SELECT timestamptz(0) '2020-01-01 00:00:00.7+00' = '2020-01-01 00:00:01+00', dec(3, 1) '1.26', national character 'ab', char 'abc';
-- section: clauses of queries
CREATE TABLE l (id int PRIMARY KEY, a text);
CREATE TABLE r (id int PRIMARY KEY, b text);
INSERT INTO l VALUES (1, 'x'), (2, 'y');
INSERT INTO r VALUES (2, 'p'), (3, 'q');
SELECT j.id, j.*, l.id, r.id, id FROM l FULL JOIN r USING (id) AS j ORDER BY 1;
SELECT * FROM l JOIN r USING (id) AS j;
SELECT o.id, j.id FROM l o LEFT JOIN (l JOIN r USING (id) AS j) ON j.id = o.id ORDER BY 1;
SELECT j.a FROM l JOIN r USING (id) AS j;
SELECT 1 FROM l JOIN r USING (id) AS l;
-- differs: a stored definition cannot have this alias
CREATE VIEW aliased AS SELECT j.id FROM l JOIN r USING (id) AS j;
SELECT id FROM ONLY (l) ORDER BY id USING OPERATOR(pg_catalog.>) FOR READ ONLY;
TABLE ONLY (l) ORDER BY 1;
SELECT * FROM CAST(1 + 2 AS text) c, trim(LEADING 'x' FROM 'xa') t, extract(year FROM DATE '2020-01-01') e, substring('abc' FROM 2) s;
SELECT * FROM ROWS FROM (position('b' IN 'ab'), overlay('abc' PLACING 'x' FROM 2), generate_series(1, 2)) f (a, b, c);
-- differs: a stored definition cannot have a cast as an item of FROM
CREATE VIEW converted AS SELECT * FROM CAST(1 + 2 AS text) c;
SELECT 1 AS one INTO LOCAL TEMP scratch;
SELECT 2 AS two INTO temp;
SELECT * FROM scratch, temp;
-- section: parts of columns
CREATE TYPE pair AS (x int, y text);
CREATE TABLE parts (id int, a int[] DEFAULT '{9,9,9}', p pair, ps pair[]);
INSERT INTO parts (a[1], id, a[2], p.y, ps[1].x) VALUES (1, 1, '2', 'why', 5), (3, 2, NULL, NULL, 6) RETURNING *;
INSERT INTO parts (id, a[2:3]) VALUES (3, '{7,8}') RETURNING *;
INSERT INTO parts (a, a[1]) VALUES ('{}', 1);
INSERT INTO parts (a[1], a[2]) VALUES (1);
INSERT INTO parts (a[1]) VALUES (DEFAULT);
INSERT INTO parts (p.nosuch) VALUES (1);
UPDATE ONLY (parts) SET (a[1], p.x, id, a[2]) = (10, 20, id + 5, a[1]) WHERE id = 1 RETURNING *;
UPDATE parts SET p.* = 1;
-- section: CREATE TABLE AS EXECUTE
PREPARE some_rows (int, text) AS SELECT id, a || $2 AS a FROM l WHERE id >= $1 -- a comment
;
CREATE TABLE executed AS EXECUTE some_rows (1 + 1, '!');
TABLE executed;
-- differs: the tag is that of any CREATE TABLE AS without data
CREATE TEMP TABLE empty (m, n) AS EXECUTE some_rows (0, '') WITH NO DATA;
TABLE empty;
CREATE TABLE IF NOT EXISTS executed AS EXECUTE some_rows (0, '');
DO $$ BEGIN EXECUTE 'CREATE TEMP TABLE nested AS EXECUTE some_rows (1, ''?'')'; END $$;
TABLE nested ORDER BY 1;
CREATE TABLE wrong AS EXECUTE some_rows (1);
CREATE TABLE wrong AS EXECUTE nosuch;
PREPARE change AS DELETE FROM l RETURNING id;
CREATE TABLE wrong AS EXECUTE change;
BEGIN READ ONLY;
CREATE TABLE wrong AS EXECUTE some_rows (1, '');
ROLLBACK;
-- section: attributes of constraints
CREATE TABLE checked (a int, CHECK (a > 0) NOT VALID NO INHERIT NOT DEFERRABLE, FOREIGN KEY (a) REFERENCES l NOT VALID);
ALTER TABLE ONLY (checked) ADD CONSTRAINT late FOREIGN KEY (a) REFERENCES r NOT VALID DEFERRABLE;
SELECT conname, convalidated, condeferrable FROM pg_constraint WHERE conrelid = 'checked'::regclass ORDER BY 1;
CREATE TABLE wrong (a int, CHECK (a > 0) DEFERRABLE);
CREATE TABLE wrong (a int, UNIQUE (a) NOT VALID);
CREATE TABLE wrong (a int CHECK (a > 0) NOT VALID);
CREATE DOMAIN seven int CONSTRAINT named DEFAULT 7;
CREATE TABLE counted (id int GENERATED ALWAYS AS IDENTITY (LOGGED), s seven);
ALTER TABLE counted ALTER id RESTART +5;
INSERT INTO counted DEFAULT VALUES RETURNING *;
CREATE INDEX ON counted * (id);
TRUNCATE ONLY (counted);
-- section: old and rare spellings of commands
COPY l TO STDOUT CSV FORCE QUOTE a;
COPY l TO STDOUT USING DELIMITERS '|';
COPY r FROM STDIN CSV FORCE NOT NULL b;
7,
\.
SELECT b IS NULL FROM r WHERE id = 7;
SET SCHEMA 'pg_catalog';
SHOW search_path;
RESET search_path;
SET XML OPTION DOCUMENT;
SHOW xmloption;
SET NAMES;
SET extra_float_digits = +2;
BEGIN;
SET LOCAL search_path = "A b", public;
SET search_path FROM CURRENT;
COMMIT;
SHOW search_path;
CREATE ROLE gr_team;
CREATE ROLE gr_member;
ALTER ROLE gr_team SET search_path FROM CURRENT;
SELECT rolconfig FROM pg_roles WHERE rolname = 'gr_team';
ALTER GROUP gr_team ADD USER gr_member;
SELECT pg_has_role('gr_member', 'gr_team', 'member');
SET ROLE gr_member;
ALTER GROUP gr_team DROP USER gr_member;
RESET ROLE;
ALTER GROUP gr_team DROP USER gr_member;
SELECT pg_has_role('gr_member', 'gr_team', 'member');
DROP ROLE gr_team, gr_member;
SET CATALOG 'other';
-- section: names as arguments of the privilege functions
CREATE SCHEMA "Upper";
SELECT has_schema_privilege('Upper', 'usage'), has_function_privilege('lower(text)', 'execute'), has_function_privilege('now()', 'execute');
SELECT has_function_privilege('nosuch(integer)', 'execute');
CREATE ROLE gr_writer;
SELECT has_language_privilege('gr_writer', 'plpgsql', 'usage');
REVOKE USAGE ON LANGUAGE plpgsql FROM PUBLIC;
SELECT has_language_privilege('gr_writer', 'plpgsql', 'usage'), has_language_privilege('gr_writer', 'sql', 'usage');
DROP ROLE gr_writer;
-- section: users' operators as regoperator
CREATE FUNCTION same(pair, pair) RETURNS bool RETURN true;
CREATE FUNCTION flip(pair) RETURNS bool RETURN true;
CREATE OPERATOR = (FUNCTION = same, LEFTARG = pair, RIGHTARG = pair);
CREATE OPERATOR "Upper".=== (FUNCTION = same, LEFTARG = pair, RIGHTARG = pair);
CREATE OPERATOR !!! (FUNCTION = flip, RIGHTARG = pair);
SELECT oid::regoperator::text, oid::regoper::text, oid::regoperator::text::regoperator = oid FROM pg_operator WHERE oprright = 'pair'::regtype ORDER BY oprname;
