-- section: routines with the names of functions of PostgreSQL 16 to 18
SELECT count(*) FROM pg_proc WHERE proname IN ('uuidv7', 'array_sort', 'date_add', 'gamma');
SELECT to_regproc('uuidv7'), to_regprocedure('array_sort(anyarray)'), 'random'::regproc;
CREATE FUNCTION uuidv7(at timestamptz DEFAULT '2020-01-01+00') RETURNS uuid LANGUAGE plpgsql IMMUTABLE
  AS $$BEGIN RETURN md5(extract(epoch FROM at)::text)::uuid; END$$;
CREATE FUNCTION array_sort(anyarray) RETURNS anyarray LANGUAGE sql IMMUTABLE AS 'SELECT array_agg(DISTINCT x ORDER BY x DESC) FROM unnest($1) x';
CREATE FUNCTION date_add(date, interval) RETURNS date LANGUAGE sql IMMUTABLE AS 'SELECT ($1 + $2)::date';
CREATE FUNCTION to_bin(numeric) RETURNS text LANGUAGE sql IMMUTABLE AS $$SELECT 'bin ' || $1$$;
CREATE FUNCTION json_value(int, int) RETURNS int LANGUAGE sql IMMUTABLE AS 'SELECT $1 + $2';
SELECT public.uuidv7(), public.array_sort('{1,2,2}'::int[]), public.to_bin(5), to_bin(5.5), public.json_value(1, 2);
-- section: in definitions
CREATE TABLE keyed (id uuid DEFAULT public.uuidv7(), at timestamptz, n int, same uuid GENERATED ALWAYS AS (public.uuidv7(at)) STORED, sum int GENERATED ALWAYS AS (public.json_value(n, 1)) STORED);
CREATE TABLE copied (LIKE keyed INCLUDING ALL);
INSERT INTO copied (at, n) VALUES ('2022-01-01+00', 7) RETURNING id, same, sum;
-- section: in commands
SELECT 'uuidv7'::regproc, 'array_sort(anyarray)'::regprocedure, 'to_bin'::regproc, pg_function_is_visible('array_sort'::regproc);
COMMENT ON FUNCTION uuidv7 IS 'own';
SELECT obj_description(oid, 'pg_proc') FROM pg_proc WHERE proname = 'uuidv7';
REVOKE EXECUTE ON FUNCTION array_sort(anyarray) FROM PUBLIC;
SELECT has_function_privilege('public', 'array_sort(anyarray)', 'execute');
ALTER FUNCTION to_bin STRICT;
DROP FUNCTION to_bin, date_add(date, interval);
DROP FUNCTION IF EXISTS uuidv4();
