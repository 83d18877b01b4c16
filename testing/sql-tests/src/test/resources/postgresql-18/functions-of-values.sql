-- section: UUIDs
CREATE TABLE events (id uuid PRIMARY KEY DEFAULT uuidv7(), n int);
INSERT INTO events (n) SELECT generate_series(1, 5000);
INSERT INTO events (n) VALUES (5001);
SELECT count(*) FROM (SELECT n, row_number() OVER (ORDER BY id) AS place FROM events) s WHERE n = place;
SELECT uuid_extract_version(uuidv7()), uuid_extract_version(uuidv4()), uuid_extract_version('11111111-1111-5111-1111-111111111111'), uuid_extract_version('11111111-1111-5111-8111-111111111111');
SELECT uuid_extract_timestamp('0190b7c4-5a21-7abc-9def-0123456789ab'), uuid_extract_timestamp('5c146b14-3c52-11ef-8b7e-0242ac120002'), uuid_extract_timestamp('00000001-0000-1000-8000-000000000000'), uuid_extract_timestamp(uuidv4());
SELECT uuid_extract_timestamp(uuidv7()) - now() BETWEEN '-1 minute' AND '1 minute', uuid_extract_timestamp(uuidv7(shift => '-48 hours')) - now() BETWEEN '-48:01' AND '-47:59';
SELECT uuidv7('-1 day') < uuidv7(), uuidv7('8000 years') > uuidv7(), uuidv7(NULL);
SELECT uuidv7('-200 years');
SELECT uuidv7('9000 years');
SELECT uuidv7('infinity');
SELECT pg_get_expr(adbin, adrelid) FROM pg_attrdef WHERE adrelid = 'events'::regclass;
ALTER TABLE events ADD other uuid DEFAULT uuidv7();
SELECT count(DISTINCT other) FROM events;
CREATE INDEX ON events (uuid_extract_timestamp(id));
CREATE INDEX ON events (uuidv7());
-- section: the order of arrays
SELECT array_sort('{3,NULL,1,2}'::int[]), array_sort('{3,NULL,1}'::int[], true), array_sort('{3,NULL,1}'::int[], true, false), array_sort('{3,NULL,1}'::int[], false, true);
SELECT array_sort('{b,A,a}'::text[], descending => true), array_sort('{}'::int[]), array_sort('[5:7]={1.5,NaN,-2}'::numeric[]), array_sort(NULL::int[]), array_sort('{1}'::int[], NULL);
SELECT array_sort('{{2,1},{1,NULL},{1,9}}'::int[]), array_sort('[0:2][3:4]={{2,1},{1,NULL},{1,9}}'::int[], true, false);
SELECT array_sort(ARRAY['b', 'A', 'a', 'B'] COLLATE "en-x-icu"), array_sort(ARRAY['b', 'A', 'a', 'B'] COLLATE "C");
CREATE TYPE size AS ENUM ('small', 'large');
CREATE TYPE pair AS (a int, b text);
SELECT array_sort('{large,small}'::size[]), array_sort(ARRAY[(2, 'a'), (1, 'b')]::pair[]), array_sort(ARRAY[(2, 'a'::text), (1, 'b'::text)]);
SELECT array_sort(ARRAY['{}'::json]);
SELECT array_sort(ARRAY['(1,1)'::point, '(0,0)']);
SELECT array_reverse('{1,NULL,3}'::int[]), array_reverse('[2:3][0:1]={{a,b},{c,d}}'::text[]), array_reverse('{}'::int[]);
SELECT array_sort(array_shuffle('[0:3]={1,2,3,4}'::int[])), array_dims(array_shuffle('[2:4][0:1]={{1,2},{3,4},{5,6}}'::int[])), array_shuffle('{}'::int[]);
SELECT count(DISTINCT array_shuffle('{1,2,3}'::int[])), count(DISTINCT array_sample('{1,2,3}'::int[], 2)) FROM generate_series(1, 400);
SELECT array_dims(array_sample('[2:4][0:1]={{1,2},{3,4},{5,6}}'::int[], 2)), array_sample('{1,2}'::int[], 0), array_sample('{}'::int[], 0);
SELECT array_sample('{1,2}'::int[], 3);
SELECT array_sample('{1,2}'::int[], -1);
-- section: aggregates
CREATE TABLE pairs (g int, p pair);
INSERT INTO pairs VALUES (1, (2, 'x')), (1, (2, NULL)), (1, (1, 'z')), (1, NULL), (2, NULL);
SELECT g, min(p), max(p), max((g, (p).a)), any_value(g) FROM pairs GROUP BY g ORDER BY g;
SELECT max(pairs), pg_typeof(min(p)) FROM pairs WHERE g = 1 AND (p).b = 'z';
SELECT max(p) OVER (ORDER BY p ROWS 1 PRECEDING) FROM pairs ORDER BY p, 1;
SELECT record_larger((1, 2), (1, 3)), record_smaller((1, 2), (1, 3)), any_value_transfn(1, 2), min('a'), max(NULL);
SELECT any_value(v) FILTER (WHERE v > 1), any_value(v ORDER BY v DESC), any_value(ARRAY[1]) FROM (VALUES (NULL), (1), (2)) t (v);
SELECT json_object_agg_unique(k, v), json_object_agg_unique_strict(k, v), jsonb_object_agg_strict(k, v) FROM (VALUES ('a', 1), ('b', NULL)) t (k, v);
-- section: times in a zone
SET TimeZone = 'America/Chicago';
SELECT date_add('2024-03-30 12:00+00', '1 day'), date_add('2024-03-30 12:00+00', '1 day', 'Europe/Berlin'), date_subtract('2024-03-10 12:00+00', '1 day'), date_subtract('2024-03-10 12:00+00', '1 day', 'UTC');
SELECT date_add('infinity', '1 day', 'UTC'), date_subtract('2024-01-01', 'infinity', 'UTC');
SELECT date_add('2024-01-01', '1 day', 'Nowhere');
SELECT generate_series('2024-10-26 00:00+02'::timestamptz, '2024-10-28 00:00+01', '1 day', 'Europe/Berlin');
SELECT generate_series('2024-10-26'::timestamptz, '2024-10-28', '0', 'UTC');
SELECT extract(week FROM interval '20 days'), extract(week FROM interval '1 year -15 days 400 hours'), date_part('week', interval '6 days'), extract(week FROM interval 'infinity');
SELECT to_timestamp('2024-05-06 07:08 EST', 'YYYY-MM-DD HH24:MI TZ'), to_timestamp('2024-05-06 07:08 -03', 'YYYY-MM-DD HH24:MI TZ'), to_timestamp('2012-05-06 07:08 msk', 'YYYY-MM-DD HH24:MI tz');
SELECT to_timestamp('2024-05-06 07:08 +05:30', 'YYYY-MM-DD HH24:MI OF'), to_timestamp('2024-05-06 07:08-0:30', 'YYYY-MM-DD HH24:MIOF'), to_timestamp('2024 CESTx12', 'YYYY TZ"x"MM'), to_date('2024-05-06 UTC', 'YYYY-MM-DD TZ');
SELECT to_timestamp('2024 JUNK', 'YYYY TZ');
SELECT to_timestamp('2024 EST', 'YYYY OF');
SELECT to_timestamp('2024 +16', 'YYYY OF');
RESET TimeZone;
-- section: JSON's null
SELECT json_strip_nulls('[1,null,{"a":null,"b":[null]}]', true), jsonb_strip_nulls('[1,null,{"a":null,"b":[null]}]', false), jsonb_strip_nulls(strip_in_arrays => true, target => '[null]'), json_strip_nulls(target => '[null]'), jsonb_strip_nulls('null', true);
-- section: texts
SELECT regexp_replace(string => 'banana', pattern => 'a', replacement => 'o', flags => 'g'), regexp_replace('banana', 'a', 'o', start => 3), regexp_replace('banana', 'a', 'o', start => 1, "N" => 3);
SELECT regexp_count(pattern => 'a', string => 'banana'), regexp_like('A', pattern => 'a', flags => 'i'), regexp_substr('banana', 'a.', start => 3), regexp_instr('banana', 'a', start => 1, "N" => 2), regexp_match(string => 'ab', pattern => '(b)');
SELECT regexp_split_to_array(string => 'a,b', pattern => ','), regexp_split_to_table(string => 'a,b', pattern => ','), regexp_matches(string => 'ab', pattern => '.', flags => 'g');
SELECT regexp_like(text => 'a', pattern => 'a');
SELECT unicode_assigned('é€'), unicode_assigned(U&'a\+10FFFF'), unicode_assigned(''), unicode_version(), icu_unicode_version() ~ '^\d+\.\d$';
SELECT xmltext('a < b & "c" > ''d'''), xmltext(E'\r'), xmltext(''), pg_typeof(xmltext('a'));
