-- section: whole rows of outer joins
CREATE TABLE n (id int PRIMARY KEY, a int, b int);
INSERT INTO n VALUES (1, NULL, NULL), (2, 1, NULL);
CREATE VIEW nv AS SELECT a, b FROM n;
SELECT row_to_json(s) FROM (VALUES (1), (2)) a (x) LEFT JOIN (SELECT NULL::int AS y) s ON x = 1 ORDER BY x;
SELECT x, to_json(nv) FROM generate_series(1, 3) x LEFT JOIN nv ON x = 1 AND a IS NULL OR x = a + 1 ORDER BY x;
SELECT x, to_json(s), to_json(u) FROM generate_series(1, 2) x LEFT JOIN ((SELECT a FROM n WHERE id = 1) s LEFT JOIN (SELECT b FROM n WHERE id = 1) u ON false) ON x = 1 ORDER BY x;
SELECT to_json(l)::text, to_json(r) FROM (SELECT a FROM n WHERE id = 1) l FULL JOIN (SELECT b FROM n WHERE id = 1) r ON l.a = r.b ORDER BY 1;
SELECT x, json_agg(s) FROM generate_series(1, 2) x LEFT JOIN LATERAL (SELECT a FROM n WHERE id = x - 1) s ON true GROUP BY x ORDER BY x;
SELECT x, count(s) FROM generate_series(1, 2) x LEFT JOIN (SELECT a FROM n WHERE id = 1) s ON x = (SELECT 1) GROUP BY x ORDER BY x;
DROP TABLE n CASCADE;
-- section: jsonpath up to an error
SELECT jsonb_path_query_array('[{"a":1},{"b":2},{"a":3}]', 'strict $[*].a', '{}', true), jsonb_path_query_first('[{"a":1},{"b":2}]', 'strict $[*].a', '{}', true);
SELECT jsonb_path_exists('[1,"x"]', 'lax $[*].double()'), jsonb '[1,"x"]' @? 'strict $[*].double()', jsonb '[{"a":true},1]' @@ 'strict $[*].a';
SELECT jsonb_path_query_array('{"a":[1,[2]],"b":1}', 'strict $.**[0]'), jsonb_path_query_array('{"a":[1,"x"]}', '$ ? (exists (@.a[*].double()))');
SELECT jsonb_path_query_array('[1]', '$', '1', true);
-- section: infinite window frames
CREATE VIEW numbers AS SELECT unnest('{-inf,1,2,inf,nan,null}'::float8[]) AS x;
SELECT x, count(*) OVER (ORDER BY x RANGE BETWEEN 'infinity' PRECEDING AND 'infinity' PRECEDING), count(*) OVER (ORDER BY x RANGE BETWEEN 'infinity' PRECEDING AND 'infinity' FOLLOWING) FROM numbers ORDER BY x;
SELECT x, count(*) OVER (ORDER BY x DESC RANGE BETWEEN 'infinity' FOLLOWING AND 'infinity' FOLLOWING), count(*) OVER (ORDER BY x DESC RANGE BETWEEN 'infinity' PRECEDING AND 'infinity' PRECEDING) FROM numbers ORDER BY x;
SELECT x, count(*) OVER (ORDER BY x::numeric RANGE BETWEEN 'infinity' FOLLOWING AND 'infinity' FOLLOWING) FROM numbers ORDER BY x;
SELECT count(*) OVER (ORDER BY x RANGE 'nan' PRECEDING) FROM numbers;
DROP VIEW numbers;
SELECT to_char(25, '9EEEE'), to_char(25::int8, '9EEEE');
-- section: groups of regular expressions
SELECT regexp_match('abcd', '(a|ab)(c|bcd)(d*)'), substring('foobar' FROM '(fo|foo)o*bar'), regexp_replace('abc', '(a|ab)(b?c)', '\2-\1');
SELECT regexp_match('abab', '(a|ab)*(b?)'), regexp_match('aaa', '(a*)+'), regexp_match('ca', '(c*?|(a+?)*|.a*?)+'), regexp_match('abc01234xyz', '(?:(.*?)(\d+)(.*)){1,1}');
SELECT regexp_match('aabaab', '(a|aab)\1'), regexp_match('ab', 'a(x)?\1*b'), 'ab' ~ 'a(x)?\1*b', regexp_match('aA', '(a)\1', 'i');
SELECT regexp_match('a b', 'a [ ] | a [ ] b # the longer one', 'x'), regexp_match('ab', '(?=(a))(a)'), E'a\nb' ~ '(?n)a[^x]b';
SELECT substring('abcdefg' SIMILAR 'a*#"%#"g*' ESCAPE '#'), substring('foobar' SIMILAR '%#"o_b#"%' ESCAPE '#');
-- section: stable routines that call volatile ones
CREATE TABLE log (n int);
CREATE FUNCTION rows_so_far() RETURNS bigint LANGUAGE plpgsql AS $$BEGIN RETURN (SELECT count(*) FROM log); END$$;
CREATE FUNCTION directly() RETURNS bigint STABLE LANGUAGE plpgsql AS $$BEGIN RETURN rows_so_far(); END$$;
CREATE FUNCTION indirectly(int) RETURNS bigint STABLE LANGUAGE sql AS 'SELECT directly() FROM generate_series(1, 1)';
CREATE FUNCTION dynamically() RETURNS bigint STABLE LANGUAGE plpgsql AS $$DECLARE x bigint; BEGIN EXECUTE 'SELECT rows_so_far()' INTO x; RETURN x; END$$;
INSERT INTO log SELECT directly() FROM generate_series(1, 2) RETURNING n;
INSERT INTO log SELECT indirectly(g) FROM generate_series(1, 2) g RETURNING n;
INSERT INTO log SELECT dynamically() FROM generate_series(1, 2) RETURNING n;
CREATE TABLE numbered (a serial, b int);
CREATE FUNCTION current_number() RETURNS bigint STABLE LANGUAGE plpgsql AS $$BEGIN RETURN currval('numbered_a_seq'); END$$;
INSERT INTO numbered (b) SELECT 1 FROM generate_series(1, 3) RETURNING a, current_number();
DROP TABLE log, numbered;
-- section: index predicates that read tables
CREATE TABLE flags AS SELECT true AS flag;
CREATE FUNCTION flagged(int) RETURNS bool IMMUTABLE LANGUAGE plpgsql AS $$BEGIN RETURN (SELECT flag FROM flags); END$$;
CREATE FUNCTION same(int) RETURNS int IMMUTABLE LANGUAGE plpgsql AS $$BEGIN RETURN $1; END$$;
CREATE TABLE indexed (id int PRIMARY KEY, a int);
CREATE UNIQUE INDEX ON indexed (same(a)) WHERE flagged(a);
INSERT INTO indexed VALUES (1, 1);
UPDATE flags SET flag = false;
DELETE FROM indexed;
UPDATE flags SET flag = true;
INSERT INTO indexed VALUES (2, 1);
DROP TABLE indexed, flags;
-- section: reg* constants keep their objects
CREATE SCHEMA home;
CREATE TYPE home.mood AS ENUM ('calm');
CREATE TABLE home.u (id int PRIMARY KEY);
CREATE FUNCTION home.f() RETURNS int RETURN 1;
CREATE FUNCTION home.g(varchar, home.u) RETURNS int RETURN 1;
SET search_path = home, public;
CREATE TABLE public.pointers (a regproc DEFAULT 'f', b regprocedure DEFAULT 'g(varchar,u)', c regclass DEFAULT 'u_pkey', d regclass[] DEFAULT '{u,pg_class,NULL}', e regproc DEFAULT 'now', h regtype[] DEFAULT '{mood,integer}');
RESET search_path;
CREATE FUNCTION f() RETURNS int RETURN 2;
CREATE TABLE u (id int PRIMARY KEY);
ALTER FUNCTION home.f RENAME TO renamed;
ALTER TABLE home.u RENAME TO former;
CREATE TABLE home.u (id int);
INSERT INTO pointers DEFAULT VALUES RETURNING a::text, b::text, c::text, d::text, e::text, h::text;
SELECT pg_get_expr(adbin, adrelid) FROM pg_attrdef WHERE adrelid = 'pointers'::regclass AND adnum NOT IN (4, 6) ORDER BY adnum;
DROP FUNCTION home.renamed;
DROP TABLE pointers, u;
-- section: domains over domains in the catalogs
CREATE DOMAIN lower_one AS varchar(3) CHECK (VALUE > 'a');
CREATE DOMAIN upper_one AS lower_one CHECK (VALUE < 'x');
SELECT format_type(typbasetype, typtypmod) FROM pg_type WHERE typname = 'upper_one';
SELECT conname FROM pg_constraint WHERE contypid = 'upper_one'::regtype;
-- section: a new column under a domain's check
CREATE DOMAIN present AS int CHECK (VALUE IS NOT NULL);
CREATE DOMAIN over_present AS present CHECK (VALUE > 0);
CREATE TABLE grows (id int);
ALTER TABLE grows ADD early present;
INSERT INTO grows VALUES (1, 1);
ALTER TABLE grows ADD late present;
ALTER TABLE grows ADD late over_present;
ALTER TABLE grows ADD late upper_one;
DROP TABLE grows;
-- section: triggers before the actions of foreign keys
CREATE TABLE top (id int PRIMARY KEY);
CREATE TABLE middle (id int PRIMARY KEY, top int REFERENCES top ON DELETE CASCADE);
CREATE TABLE bottom (middle int REFERENCES middle ON DELETE CASCADE);
CREATE TABLE seen (name text, middles bigint, bottoms bigint);
CREATE FUNCTION look() RETURNS trigger LANGUAGE plpgsql AS $$BEGIN INSERT INTO seen SELECT TG_NAME, (SELECT count(*) FROM middle), (SELECT count(*) FROM bottom); RETURN NULL; END$$;
CREATE TRIGGER "Archive" AFTER DELETE ON top FOR EACH ROW EXECUTE FUNCTION look();
CREATE TRIGGER "Below" AFTER DELETE ON middle FOR EACH ROW EXECUTE FUNCTION look();
CREATE TRIGGER "Last" AFTER DELETE ON bottom FOR EACH ROW EXECUTE FUNCTION look();
INSERT INTO top VALUES (1);
INSERT INTO middle VALUES (1, 1);
INSERT INTO bottom VALUES (1);
DELETE FROM top;
SELECT * FROM seen ORDER BY name;
DROP TABLE top, middle, bottom, seen;
-- section: other flavours of regular expressions
SELECT regexp_replace('a.b', '^a\.[^x]*$', 'X', 'b'), regexp_replace('aa+b', '(?e)(a)+\+', 'X');
-- differs: basic expressions are refused where they mean something else
SELECT regexp_replace('aa+b', 'a+', 'X', 'b');
-- differs: extended expressions are refused where they mean something else
SELECT 'a1' ~ '(?e)a\d';
