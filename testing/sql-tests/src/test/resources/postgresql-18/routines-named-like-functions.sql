-- only at version 18
-- section: pg_catalog comes first
SELECT oid, oid::regprocedure, pg_get_function_arguments(oid) FROM pg_proc WHERE proname IN ('uuidv7', 'any_value', 'json_strip_nulls', 'array_sort', 'crc32', 'regexp_like') ORDER BY 1;
SELECT castsource::regtype, casttarget::regtype, castfunc, castcontext FROM pg_cast WHERE 'bytea'::regtype IN (castsource, casttarget) AND castfunc > 0 ORDER BY castfunc;
CREATE FUNCTION uuidv7(at timestamptz DEFAULT NULL) RETURNS uuid LANGUAGE sql AS 'SELECT md5(''a'')::uuid';
CREATE FUNCTION array_sort(anyarray) RETURNS text LANGUAGE sql AS $$SELECT 'own'$$;
CREATE FUNCTION array_reverse(int[]) RETURNS text LANGUAGE sql AS $$SELECT 'own'$$;
CREATE FUNCTION to_bin(numeric) RETURNS text LANGUAGE sql AS $$SELECT 'own'$$;
SELECT uuid_extract_version(uuidv7()), public.uuidv7(), array_sort('{2,1}'::int[]), array_reverse('{2,1}'::int[]), to_bin(2), to_bin(2.0);
SELECT 'public.array_sort(anyarray)'::regprocedure, 'array_sort(anyarray)'::regprocedure::oid;
CREATE TABLE keyed (own uuid DEFAULT public.uuidv7(), built_in int[] DEFAULT pg_catalog.array_reverse('{1,2}'::int[]), plain int[] DEFAULT array_sort('{2,1}'::int[]));
SELECT pg_get_expr(adbin, adrelid) FROM pg_attrdef WHERE adrelid = 'keyed'::regclass ORDER BY adnum;
CREATE TABLE copied (LIKE keyed INCLUDING DEFAULTS);
INSERT INTO copied DEFAULT VALUES RETURNING *;
SET search_path = public, pg_catalog;
SELECT array_sort('{2,1}'::int[]), uuidv7();
RESET search_path;
-- section: named arguments
CREATE FUNCTION uuidv7(shift interval) RETURNS uuid LANGUAGE sql AS 'SELECT md5(''a'')::uuid';
CREATE FUNCTION random(min int, max int) RETURNS int LANGUAGE sql AS 'SELECT -1';
CREATE FUNCTION random(min text, max text) RETURNS int LANGUAGE sql AS 'SELECT -2';
CREATE FUNCTION random(low bigint, high bigint) RETURNS int LANGUAGE sql AS 'SELECT -3';
CREATE FUNCTION make_interval(days int) RETURNS interval LANGUAGE sql AS $$SELECT interval '1 s'$$;
SELECT uuid_extract_version(uuidv7(shift => '1 day')), public.uuidv7(shift => '1 day'), uuidv7(at => now());
SELECT random(max => 4, min => 4), random(4, max => 4), random(min => 'a'::text, max => 'b'), random(low => 4, high => 4), public.random(min => 4, max => 4), make_interval(days => 2);
CREATE VIEW drawn AS SELECT random(min => 4, max => 4) AS built_in, public.random(min => 4, max => 4) AS own;
SET search_path = public, pg_catalog;
SELECT random(min => 4, max => 4), make_interval(days => 2), * FROM drawn;
RESET search_path;
SELECT * FROM drawn;
-- section: names that find nothing
SELECT to_regclass('a b'), to_regrole('a.b'), to_regproc('sum'), to_regoper('+'), to_regprocedure('abs('), to_regclass('1259'), to_regtype('23'), to_regclass('99999999999'), to_regclass('pg_class');
