-- section: pg_catalog comes first
CREATE DOMAIN daterange AS text;
CREATE DOMAIN money AS numeric(6, 1);
CREATE DOMAIN date AS varchar(20);
CREATE TYPE uuid AS ENUM ('own');
CREATE TYPE tsvector AS (word text);
CREATE TABLE point (n int);
CREATE TABLE text (n int);
CREATE DOMAIN _int8 AS boolean;
CREATE DOMAIN "numeric" AS boolean;
CREATE DOMAIN varbit AS boolean;
CREATE DOMAIN regclass AS boolean;
CREATE TYPE numrange AS RANGE (subtype = int, multirange_type_name = own_ranges);
CREATE FUNCTION int4range(int, int) RETURNS int RETURN 7;
SELECT '[2020-01-01,2020-01-02]'::daterange, daterange '[2020-01-01,2020-01-02]', daterange('2020-01-01', '2020-01-03'), '{empty}'::daterange[], '{empty}'::_daterange;
SELECT '1'::money, '2020-1-2'::date, date('2020-1-2'), 'a b'::tsvector, '(1,2)'::point, point(1, 2), '{1}'::_int8, '1'::"numeric", '1'::varbit, numrange(1, 2), int4range(1, 2);
SELECT '1'::public.money, 'own'::public.uuid, public.numrange(1, 2), public.int4range(1, 2), public.uuid('own');
CREATE TABLE plain (r daterange, m money, d date, p point[], t text, own public.money, rows public.point[], u public.uuid, b bpchar, v varbit(3), n numeric);
CREATE VIEW columns AS SELECT attrelid::regclass::text AS owner, string_agg(format_type(atttypid, atttypmod), ', ' ORDER BY attnum) AS types, string_agg(atttypid::regtype::text, ', ' ORDER BY attnum) AS names FROM pg_attribute WHERE attrelid IN (to_regclass('plain'), to_regclass('shadowed')) AND attnum > 0 GROUP BY 1;
TABLE columns;
CREATE VIEW settled AS SELECT '1'::money AS m, '1'::public.money AS own, '2020-01-02'::date AS d, 'x'::text AS t, 'date'::regtype = 1082 AS builtin;
CREATE VIEW built AS SELECT numrange(1, 2) AS r, date('2020-1-2') AS d;
CREATE FUNCTION takes(money, public.money) RETURNS daterange RETURN 'empty'::daterange;
SELECT pg_get_viewdef('settled'), 'takes'::regproc::regprocedure, pg_get_function_result('takes'::regproc);
SELECT 'daterange'::regtype::oid, 'point[]'::regtype::oid, to_regtype('"money"')::oid, 'public.money'::regtype, 'public.point'::regtype;
SELECT typname, pg_type_is_visible(oid) FROM pg_type WHERE typnamespace = 'public'::regnamespace AND typname IN ('daterange', 'money', 'date', 'point', 'text', 'plain') ORDER BY 1;
CREATE DOMAIN box AS int;
-- differs: DROP and ALTER look only among users' types
DROP DOMAIN box;
DO $$ DECLARE m money := '2'; BEGIN ASSERT m::text = '$2.00'; END $$;
-- section: pg_catalog comes later
SET search_path = public, pg_catalog;
SELECT 'any'::daterange, daterange 'any', '1'::money, 'any'::date, date 'any', date('any'), 'own'::uuid, ('(1)'::point).n, ('(2)'::text).n, 't'::_int8, 't'::"numeric", '1'::numeric, 't'::varbit, 't'::regclass;
SELECT pg_typeof('{any}'::date[]), pg_typeof('2020-1-2'::pg_catalog.date), pg_typeof('{}'::pg_catalog.money[]), pg_typeof(1.5), pg_typeof(numrange(1, 2)), pg_typeof(numrange(1.5, 2.5)), int4range(1, 2), pg_typeof(now()::pg_catalog.text);
CREATE TABLE shadowed (r daterange, d date, p point[], t pg_catalog.text, u uuid DEFAULT 'own', i int4, c "char");
ALTER TABLE shadowed ADD e pg_catalog.date DEFAULT '2020-1-2', ADD m pg_catalog.money DEFAULT '3', ALTER i TYPE money;
INSERT INTO shadowed (d, t) VALUES ('any', 'x') RETURNING *;
TABLE columns ORDER BY 1;
TABLE settled;
SELECT r, pg_typeof(r), d FROM built;
SELECT pg_get_viewdef('settled'), 'takes'::regproc::regprocedure, pg_get_function_result('takes'::regproc);
SELECT 'date'::regtype::oid > 16383, '"date"'::regtype::oid > 16383, to_regtype('DATE[]')::oid > 16383, 'numeric'::regtype::oid, 'pg_catalog.date'::regtype, 'money'::regtype, pg_type_is_visible(1082), pg_type_is_visible(23);
PREPARE dated (date, pg_catalog.date) AS SELECT $1::varchar, $2;
EXECUTE dated('an' || 'y', make_date(2020, 1, 2));
DO $$ DECLARE d date := 'any'; BEGIN ASSERT d = 'any'; END $$;
CREATE TABLE parts (d pg_catalog.date) PARTITION BY LIST (d);
CREATE TABLE part PARTITION OF parts FOR VALUES IN ('2020-1-2');
INSERT INTO part VALUES ('2020-01-02') RETURNING d;
CREATE SEQUENCE small AS int2;
RESET search_path;
-- section: names that pg_catalog lacks
CREATE DOMAIN string AS varchar(2);
CREATE DOMAIN "integer" AS boolean;
CREATE DOMAIN "Box" AS int;
SELECT 'abc'::string, 't'::"integer", '1'::integer, '1'::"Box", pg_typeof('a'::string), to_regtype('bytes'), string('ab');
CREATE VIEW called AS SELECT string('ab') AS s;
TABLE called;
-- section: temporary types
CREATE DOMAIN pg_temp.circle AS int;
CREATE DOMAIN pg_temp.json AS int;
SELECT '1'::circle, pg_typeof('<(0,0),1>'::pg_catalog.circle);
-- differs: a temporary type never hides a basic one, so that it cannot enter other roles' routines
SELECT '1'::json;
