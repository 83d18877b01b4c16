-- section: templates
SET TIME ZONE 'UTC';
SELECT to_timestamp('2026-03-04T05:06:07.89-02:30', 'YYYY-MM-DD"T"HH24:MI:SS.FF1TZH:TZM'), to_timestamp('2026/03', 'YYYY-MM-DD HH24'), to_timestamp('3 pm 4th iii 2,026', 'HH AM DDth RM Y,YYY');
SELECT to_date('2026 10 3', 'IYYY IW ID'), to_date('2461104', 'J'), to_date('-44-03-15', 'YYYY-MM-DD'), to_date('19 87 200', 'CC YY DDD'), to_date('9870304', 'YYYMMDD');
SELECT to_timestamp('15', 'HH');
SELECT to_timestamp('10:61', 'HH24:MI');
SELECT to_date('2026 10', 'YYYY IW');
SELECT to_char(21, '"No. 9: "99th'), to_char(5, 'x9'), to_char(4, 'FMrn'), to_char(0.00, '9.9EEEE'), to_char(date '2026-01-01', '"\"day\"" DD');
-- section: texts of times
SELECT timestamptz '2026-01-01 12:00 GMT+8', timestamptz '2026-01-01 12:00 AEST', make_timestamptz(2026, 1, 1, 12, 0, 0, '+2');
SELECT date '260304', date '2026.063', date 'J2461104', date 'Mar-04-2026', date 'March 15, 44 BC', timestamp 'tomorrow 10:00' - timestamp 'today';
SELECT interval '1 2' DAY TO HOUR, interval '2:03.5', interval '1 day - 1 second', interval 'P.5D';
SELECT interval '1 2';
SELECT justify_days(interval '2147483647 months 30 days');
SET TIME ZONE 'America/Lima';
SELECT date 'epoch';
-- section: numbers, strings and JSON
SELECT acosd(0.5), asind(0.5), atand(1), atan2d(1, 0), tand(45), cotd(135), cosh(0), booleq(true, false), texteq('a', 'a');
-- differs: PostgreSQL 16 added hexadecimal numbers
SELECT 0x1F;
SELECT U&'\+2FFFFF';
SELECT character_length('äb'), like_escape('a#%', '#'), similar_to_escape('a%'), format('%2$*1$s', 4, 'a'), concat(VARIADIC NULL::text[]), substring('abc' SIMILAR 'a#"%' ESCAPE '#');
SELECT string_agg(b, '\xff') FROM (VALUES ('\x00'::bytea), (NULL), ('\x80')) v (b);
SELECT json_array_elements_text('["a", null]'), jsonb_build_array(1, 'a'), jsonb_concat('[1]', '[2]'), jsonb_contains('[1, 2]', '[1]'), jsonb_contained('[1, 2]', '[1]');
SELECT jsonb_delete('{"a": 1}', 'a'), jsonb_delete_path('[[1]]', '{0,0}'), jsonb_exists('{"a": 1}', 'a'), jsonb_exists_any('["a"]', '{a,b}'), jsonb_exists_all('["a"]', '{a,b}');
SELECT jsonb_path_query_array(j, 'strict $.**.b'), jsonb_path_query_array(j, '$.**{1 to 2}'), jsonb_path_query_array(j, '$.**{last}'), j @@ 'strict $.c[*] > 0' FROM (VALUES (jsonb '{"a": {"b": 1}, "c": [2, "x"]}')) v (j);
SELECT jsonb_path_query('1', '$ ? (@ < $missing)');
CREATE TABLE t (id serial PRIMARY KEY, n text);
SELECT * FROM jsonb_populate_record(NULL::t, '{"id": 1}') UNION ALL SELECT * FROM jsonb_populate_recordset(NULL::t, '[{"n": "a"}]');
-- section: the session and the catalog
SELECT current_catalog = current_database(), current_role = current_user, getdatabaseencoding(), pg_client_encoding(), pg_char_to_encoding('UTF8');
SELECT has_function_privilege('now()', 'execute'), has_type_privilege('int4', 'usage'), row_security_active('t'::regclass);
SELECT pg_advisory_lock_shared(1), pg_advisory_xact_lock_shared(2);
SELECT pg_advisory_unlock_shared(1);
SELECT to_regnamespace('public'), to_regproc('nosuch'), to_regrole('nobody'), shobj_description(1, 'pg_class');
SELECT pg_table_is_visible('t'::regclass), pg_type_is_visible(23), pg_collation_is_visible(100), pg_function_is_visible('now'::regproc), pg_operator_is_visible(96), pg_opclass_is_visible(1978), pg_opfamily_is_visible(1976), pg_is_other_temp_schema(11);
SELECT pg_conversion_is_visible(1), pg_statistics_obj_is_visible(1), pg_ts_config_is_visible(1), pg_ts_dict_is_visible(1), pg_ts_parser_is_visible(1), pg_ts_template_is_visible(1);
SELECT pg_get_function_arguments('md5(text)'::regprocedure), pg_get_function_identity_arguments('md5(text)'::regprocedure), pg_get_function_result('now'::regproc), pg_get_function_sqlbody('now'::regproc), pg_get_functiondef(1);
SELECT pg_get_indexdef('t_pkey'::regclass), pg_get_partition_constraintdef('t'::regclass), pg_get_partkeydef('t'::regclass), pg_get_ruledef(1), pg_get_statisticsobjdef_columns(1), pg_get_triggerdef(1);
SELECT pg_index_column_has_property('t_pkey'::regclass, 1, 'asc'), pg_index_has_property('t_pkey'::regclass, 'index_scan'), pg_indexam_has_property(403, 'can_order');
SELECT pg_relation_size('t'), pg_table_size('t') >= 0, pg_indexes_size('t') >= 0, pg_total_relation_size('t') >= 0, pg_database_size(current_database()) >= 0, pg_tablespace_size(1663) >= 0, pg_tablespace_location(1663);
SELECT pg_relation_filenode('t') > 0, pg_relation_is_publishable('pg_class'), pg_sequence_last_value('t_id_seq'), pg_typeof(pg_stat_get_live_tuples('t'::regclass)), pg_typeof(pg_stat_get_numscans('t_pkey'::regclass)), pg_current_xact_id() IS NULL, pg_export_snapshot() ~ '^[0-9A-F-]+$';
SELECT pg_typeof(inet_client_addr()), pg_typeof(inet_client_port()), pg_typeof(inet_server_addr());
SELECT lo_truncate64(d, 9), lo_lseek64(d, 0, 2) FROM lo_open(lo_creat(-1), 131072) d;
SELECT cbrt(8), get_bit('\x02'::bytea, 1), pg_column_size(1), pg_encoding_to_char(6), pg_is_in_recovery(), txid_current() = txid_current(), to_regclass('t'), pg_size_pretty(123456789::bigint);
CREATE TABLE u (a int DEFAULT 4);
SELECT pg_get_expr(adbin, adrelid) FROM pg_attrdef WHERE adrelid = 'u'::regclass;
