-- section: styles of dates
CREATE TABLE v (id int PRIMARY KEY, d date, at timestamptz, i interval, f float8, r real, b bytea, s text);
INSERT INTO v VALUES (1, '2003-01-02', '2003-07-02 10:20:30.5+00', '-1 day -2:03', 0.1::float8 + 0.2, 1234.5678, '\x00415cff', '03/04/05');
SET TIME ZONE 'Europe/Berlin';
SET DateStyle = 'SQL, DMY';
SELECT d, at, at::timestamp, ARRAY[d], to_json(d), to_json(at), s::date, '0044-03-15 BC'::timestamp FROM v;
SET DateStyle = 'Postgres';
SHOW DateStyle;
SELECT d, at, at::text::timestamptz = at FROM v WHERE d::text = '02-01-2003';
SET DateStyle = 'US';
SELECT d, at FROM v;
SET DateStyle = 'German';
SELECT d, at, current_setting('DateStyle') FROM v;
SET DateStyle = 'ISO, YMD';
SELECT date '99 01 08', date '99-Jan-08', date '08-Jan-1999';
SET DateStyle = 'Klingon';
RESET DateStyle;
RESET TIME ZONE;
-- section: styles of intervals, floats and bytes
SET IntervalStyle = sql_standard;
SELECT i, -i, interval '0', interval '1-2', interval '-1-2', interval '1 mon -1 day 3 s', interval '0.5 s', interval '-1 2:03:04', interval '-1 +2:03:04' FROM v;
RESET IntervalStyle;
SELECT interval '-1 2:03:04', interval '-9223372036854775808 us';
SET extra_float_digits = 0;
SELECT f, r, 1e15::float8, 'inf'::real, 0.5::float8::text FROM v WHERE f::text = '0.3';
SET extra_float_digits = -13;
SELECT f * 1000, r FROM v;
SET extra_float_digits = 4;
RESET extra_float_digits;
SET bytea_output = escape;
SELECT b, ARRAY[b] FROM v WHERE b::text LIKE '%A%';
SET bytea_output = base64;
RESET bytea_output;
-- section: the longest match
SELECT substring('abcd' FROM 'a|ab|abc'), regexp_replace('foobar foo', 'foo|foobar', 'X', 'g'), regexp_match('xyz', '.|...');
SELECT regexp_match('abcd', '(a|ab)(c|bcd)'), regexp_match('ab', 'a?(ab)?'), regexp_split_to_array('a<=b<c', '<|<=');
SELECT substring('XY1234Z', 'Y*([0-9]{1,3})'), substring('XY1234Z', 'Y*?([0-9]{1,3})'), regexp_match('abc01234xyz', '(.*?)(\d+)(.*)');
SELECT regexp_replace('Mr Mrs', '\m(mr|mrs)(?= |$)', '[\1]', 'gi'), regexp_count('aaa', 'a|aa'), regexp_substr('1 1.5', '\d|[\d(]\.\d', 1, 2);
SELECT regexp_replace('aXb', 'x|', '-', 'g'), regexp_matches(E'1\n2\n', '^.?', 'mg');
SELECT length(regexp_replace(repeat('word ', 300) || '.', '(\w+\s?|x)+', ''));
SELECT 'a' SIMILAR TO 'a' ESCAPE '##';
-- section: rows from JSON
CREATE DOMAIN small AS int CHECK (VALUE < 5);
CREATE TYPE inner_row AS (a text, b int);
CREATE TYPE outer_row AS (grid int[], c char(3), j json, r inner_row, s small);
SELECT * FROM json_populate_record(NULL::outer_row, '{"grid": [[1, 2], [3, null]], "c": "a", "j": {"b":1,  "a":2}}');
SELECT * FROM jsonb_populate_record((NULL, NULL, NULL, ('x', 3), 1)::outer_row, '{"r": {"a": [1,2]}, "grid": "{1}"}');
SELECT * FROM json_populate_record(NULL::outer_row, '{"grid": [[1, 2], [3]]}');
SELECT * FROM json_populate_record(NULL::outer_row, '{"c": "abcd"}');
SELECT * FROM json_populate_record(NULL::outer_row, '{"s": 7}');
SELECT json_strip_nulls('{"b": 1, "a": null, "aa": [null, {"z": null, "y": 1.0}]}'), jsonb_strip_nulls(' {"b": 1, "a": null}');
-- section: the text of a jsonpath
SELECT '$.a[*] ? (@>1e-1 && !(@ == "x"))'::jsonpath, 'strict -$.**{1 to last}."b c"[0, last - 1] * (2 + 3)'::jsonpath, '(1).type()'::jsonpath;
SELECT jsonb_path_query_array('{"a": 1, "b": [2]}', '$.keyvalue()'), jsonb_path_query_array('["ab", "AB\n"]', '$[*] ? (@ like_regex "^ab$" flag "im")');
SELECT '$ ? (@ like_regex "(")'::jsonpath;
SELECT '@ + 1'::jsonpath;
SELECT jsonb_path_query('"inf"', '$.double()');
-- section: templates and names of operators
SELECT to_number('12,454.8-', '99G999D9S'), to_number('123456', '999'), to_number('$1,234.567', 'L9,999.99'), to_number('42nd', '99th'), to_number('<5>', '9PR');
SELECT to_char(1.5, '9.9th'), to_char(0.1234, '9.999G9'), to_char(timestamptz '2020-01-01', 'tzh:tzm');
SELECT '||/'::regoper, '+(int4,int4)'::regoperator, '-(none,int8)'::regoperator, '"C"'::regcollation::oid;
SELECT to_regoper('~~~'), to_regoperator('+(int,text)'), to_regcollation('"POSIX"'), to_regprocedure('abs(numeric)');
SELECT '+'::regoper;
SELECT make_time(24, 0, 2.1);
SELECT make_timestamp(0, 7, 15, 12, 30, 15);
