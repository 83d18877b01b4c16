-- section: the functions behind operators and types
SELECT int4pl(1, 2), int48mul(3, 4), int2um(5::int2), numeric_div(1, 3), textcat('a', 'b'), textne('a', NULL), texticlike('Ab', 'a%'), date_lt_timestamp('2021-07-04', '2021-07-04 01:00'), array_eq(ARRAY[1], ARRAY[1]), range_overlaps(int4range(1, 3), int4range(2, 4)), network_sub('10.1.0.0/16', '10.0.0.0/8'), record_lt(ROW(1, 2), ROW(1, 3)), textlen('abc'), dround(2.5), numeric_sqrt(4), notlike('a', 'b'), getpgusername();
SELECT int4pl(2147483647, 1);
SELECT int4div(1, 0);
SELECT int4pl(1, 2::int8);
SELECT int4larger(1, 2), int8smaller(1, NULL), numeric_larger(1.0, 1.00), bpchar_smaller('a ', 'a'), text_larger('a' COLLATE "C", 'B'), array_larger(ARRAY[1, 2], ARRAY[2]), btint4cmp(1, 2), btint84cmp(3, 3), numeric_cmp('NaN', 1), date_cmp_timestamp('2021-07-04', '2021-07-03'), bttext_pattern_cmp('b', 'a');
SELECT textin(int4out(5)), textin(regoperatorout('+(int4,int4)')), textin(array_out(ARRAY[1, NULL])), int8in('12'), date_in(textout('2021-07-04')), textin(boolout(true)), float8send(1), timestamp_send('2000-01-01 00:00:01'), textsend('é'), numeric_send(1.5);
SELECT int4in('x');
SELECT '5'::"char"::int4, ''::"char"::int4, 'a'::"char"::int4, 53::"char", '5'::jsonb::int4;
SELECT hashint2(1::int2), hashint4(-1), hashint8(-5000000000), hashoid(7), hashfloat4(1.5), hashfloat8(0), hashbpchar('a '), hashname('a'), hash_numeric(12.50), time_hash('10:00'), timestamp_hash('2021-07-04'), uuid_hash('a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11');
SELECT hashint2extended(1::int2, 1), hashint4extended(-1, 2), hashint8extended(5, 0), hashoidextended(7, 3), hashfloat4extended(1.5, 4), hashfloat8extended(0, 5), hashbpcharextended('a ', 6), hashnameextended('a', 7), hash_numeric_extended(0, 8), time_hash_extended('10:00', 9), timestamp_hash_extended('2021-07-04', 10), uuid_hash_extended('a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11', 11);
-- section: aggregates and operators over built-in functions
CREATE TABLE numbers (id int PRIMARY KEY, n int, x float8, span interval, word text);
INSERT INTO numbers VALUES (1, 2, 1, '1 day', 'b'), (2, NULL, NULL, NULL, NULL), (3, 5, 4, '2 hours', 'a'), (4, 11, 4, '1 mon', 'C');
CREATE AGGREGATE my_count(*) (sfunc = int8inc, stype = int8, initcond = '0');
CREATE AGGREGATE my_count(anyelement) (sfunc = int8inc_any, stype = int8, initcond = '0');
CREATE AGGREGATE my_sum(int4) (sfunc = int4_sum, stype = int8);
CREATE AGGREGATE my_avg(int4) (sfunc = int4_avg_accum, stype = int8[], finalfunc = int8_avg, combinefunc = int4_avg_combine, initcond = '{0,0}');
CREATE AGGREGATE my_avg(interval) (sfunc = interval_accum, stype = interval[], finalfunc = interval_avg, initcond = '{0,0}');
CREATE AGGREGATE my_variance(float8) (sfunc = float8_accum, stype = float8[], finalfunc = float8_var_samp, initcond = '{0,0,0}');
CREATE AGGREGATE my_slope(float8, float8) (sfunc = float8_regr_accum, stype = float8[], finalfunc = float8_regr_slope, initcond = '{0,0,0,0,0,0}');
CREATE AGGREGATE my_all(bool) (sfunc = booland_statefunc, stype = bool);
CREATE AGGREGATE my_xor(int4) (sfunc = int4xor, stype = int4);
SELECT my_count(*), my_count(word), my_sum(n), my_avg(n), my_avg(span), my_variance(x), round(my_slope(n, x)::numeric, 9), my_all(n > 2), my_xor(n) FROM numbers;
SELECT my_count(*), my_sum(n), my_avg(n), my_avg(span), my_variance(x), my_slope(n, x) FROM numbers WHERE id = 2;
SELECT boolor_statefunc(true, false), int8dec(1), int8dec_any(1, 2), int8inc_float8_float8(1, 2, 3), int4inc(1), numeric_inc(1.5), int2_sum(NULL, 1::int2), int8_sum(1, NULL), int2_avg_accum('{1,2}', 3::int2), int2_avg_accum_inv('{1,2}', 3::int2), int4_avg_accum_inv('{1,2}', 3), int2int4_sum('{1,2}'), interval_accum_inv('{1 day,0.000002}', '1 hour'), interval_combine('{1 day,0.000002}', '{1 day,0.000001}');
SELECT float4_accum('{1,2,0}', 4), float8_combine('{1,2,0}', '{1,4,0}'), float8_avg(s), float8_var_pop(s), float8_stddev_pop(s), float8_stddev_samp(s) FROM (VALUES ('{2,6,8}'::float8[])) v (s);
SELECT float8_regr_combine(s, s), float8_regr_sxx(s), float8_regr_syy(s), float8_regr_sxy(s), float8_regr_avgx(s), float8_regr_avgy(s), float8_regr_r2(s), float8_regr_intercept(s), float8_covar_pop(s), float8_covar_samp(s), float8_corr(s) FROM (VALUES ('{2,6,2,8,8,4}'::float8[])) v (s);
SELECT int8inc(9223372036854775807);
SELECT covar_pop(1, 'Infinity'), regr_slope(1, 'NaN');
CREATE OPERATOR === (function = int4eq, leftarg = int4, rightarg = int4);
CREATE OPERATOR <<< (function = text_lt, leftarg = text, rightarg = text);
CREATE OPERATOR @@@ (function = pg_catalog.upper, rightarg = text);
CREATE OPERATOR ||| (function = array_cat, leftarg = anycompatiblearray, rightarg = anycompatiblearray);
CREATE OPERATOR ==== (function = int4eq, leftarg = int8, rightarg = int8);
CREATE VIEW chosen AS SELECT id, @@@ word AS loud, int4mi(n, 1) AS less FROM numbers WHERE n === 5 OR word <<< 'a';
CREATE INDEX ON numbers (int4mul(n, 2));
SELECT *, ARRAY[id] ||| ARRAY[1.5] FROM chosen ORDER BY id;
SELECT id FROM numbers WHERE int4mul(n, 2) = 10;
SELECT pg_get_viewdef('chosen');
SELECT oprname, oprcode::regprocedure FROM pg_operator WHERE oprname IN ('===', '@@@') ORDER BY 1;
DROP OPERATOR === (int4, int4);
-- section: routines with the names of built-in functions
CREATE FUNCTION pg_read_file(int) RETURNS int LANGUAGE sql RETURN 1;
CREATE FUNCTION abbrev(text) RETURNS text LANGUAGE sql RETURN left($1, 1);
CREATE FUNCTION int4mi(int, int) RETURNS int LANGUAGE sql RETURN 0;
SELECT pg_read_file(0), abbrev('word'), abbrev('10.1.0.0/16'::cidr), public.int4mi(3, 1), pg_catalog.int4mi(3, 1), less FROM chosen ORDER BY id;
-- differs: a call that went to a user's routine before format version 13 still does
SELECT int4mi(3, 1);
-- differs: no function reads the files of a server
SELECT length(pg_read_file('PG_VERSION'::text));
SELECT public.pg_ls_dir('.');
SELECT pg_ls_dir(1);
-- section: more functions of strings, addresses and ranges
SELECT 'a' ~<~ 'B', 'a' ~<=~ 'a', 'b'::varchar ~>~ 'a', 'a '::char(2) ~>=~ 'a'::char(1), NULL ~<~ 'a';
SELECT 'a%'::bytea LIKE 'a#%'::bytea ESCAPE '#'::bytea, "like"('ab'::bytea, 'a_'::bytea), 'ab' ~ similar_escape('a%', NULL), similar_escape(NULL, '#'), parse_ident('a . "B"(int)', false), parse_ident(str => 'a.b'), nameconcatoid(repeat('x', 70)::name, 123);
SELECT parse_ident('a(int)', true);
SELECT overlay('abcd'::bytea PLACING 'x' FROM 3 FOR -1);
SELECT overlay('ab'::bytea PLACING 'c' FROM 2147483647 FOR 2);
SELECT ~ '10.1.2.3/8'::inet, '10.1.2.3/8'::inet & '0.255.0.255', '::1'::inet | '1::/16', abbrev('10.1.0.0/32'::inet);
SELECT abbrev(v::cidr) FROM unnest('{0.0.0.0/0,10.1.2.128/25,::/0,1::/16,2001:db8::/32,1:0:3::/48,1::1/128,::ffff:1.2.3.0/120,::ffff:1.2.3.4/128}'::text[]) WITH ORDINALITY u (v, n) ORDER BY n;
SELECT '10.1.2.3'::inet & '::1';
SELECT 16 + '0/10'::pg_lsn, pg_lsn(255::numeric), pg_catalog.pg_size_pretty(1e20), pg_encoding_max_length(6), pg_encoding_max_length(39), pg_encoding_max_length(42), pg_column_compression('a'::text), pg_jit_available() IS NOT NULL;
SELECT pg_lsn(-1::numeric);
CREATE TYPE pair AS (a int, b text);
SELECT json_populate_record(NULL::pair, '{"a": 1}', true), json_populate_recordset(base => NULL::pair, from_json => '[{"b": "x"}]');
CREATE TABLE shifts (a timestamp, b timestamp, early bool GENERATED ALWAYS AS ((a, b) OVERLAPS ('2021-01-01'::timestamp, '2021-02-01'::timestamp)) STORED);
-- section: built-in functions in pg_proc
SELECT oid, proname, prokind, pg_get_function_arguments(oid), pg_get_function_identity_arguments(oid), pg_get_function_result(oid), proargnames, proargmodes, proallargtypes, pg_get_function_arg_default(oid, 4) FROM pg_proc WHERE proname IN ('ntile', 'rank', 'mode', 'percentile_disc', 'jsonb_set', 'json_each', 'json_extract_path', 'current_setting', 'int4pl') ORDER BY oid;
SELECT count(*) FROM pg_operator WHERE oid < 8000 AND oprcode::oid NOT IN (SELECT oid FROM pg_proc);
SELECT count(*) FROM pg_cast WHERE castfunc <> 0 AND castfunc NOT IN (SELECT oid FROM pg_proc);
