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
-- section: names that find nothing
SELECT to_regclass('a b'), to_regrole('a.b'), to_regproc('sum'), to_regoper('+'), to_regprocedure('abs('), to_regclass('1259'), to_regtype('23'), to_regclass('99999999999'), to_regclass('pg_class');
