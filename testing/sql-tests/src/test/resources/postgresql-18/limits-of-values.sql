-- section: fields of an interval
SELECT interval '178956970 years 7 months', interval '1.5 decades 0.25 years', interval '2.5 years ago';
SELECT interval '178956970 years 8 months';
SELECT interval '2000000000 years';
SELECT interval '3000000000 years';
SELECT interval '-2147483648 days ago';
SELECT interval '-2147483647 days ago';
SELECT interval 'P-3', interval 'P1.5-2-0.5', interval 'PT-2:30', interval 'P0-0-1T1.5:0:0.25';
SELECT interval 'P-3000000000';
SELECT interval 'P0-0.5-2147483647';
-- section: finite intervals stay finite
SELECT interval '2147483647 mons 2147483647 days 9223372036854775800 us' + interval '6 us';
SELECT interval '2147483647 mons 2147483647 days 9223372036854775800 us' + interval '7 us';
SELECT interval '-2147483648 mons -2147483648 days -9223372036854775800 us' - interval '8 us';
SELECT -interval '2147483647 mons 2147483647 days 9223372036854775807 us ago';
SELECT interval '-536870912 mons -536870912 days -2305843009213693952 us' * 4;
-- section: dates
SELECT date 'J 2460000';
SELECT date 'julian j 2460000';
-- section: numeric
SELECT power(0.0, '-infinity'::numeric);
SELECT power('-infinity'::numeric, 0.5);
SELECT power('-infinity'::numeric, 3), power(-2.5, 'infinity'::numeric), power(0.0, 'nan'::numeric), power('nan'::numeric, 0.5);
SELECT round(9e131071, -131072);
SELECT round(9e131071, -131073), round(4e131071, -131072), round(951, -2);
SELECT lcm(9e131071, 7);
SELECT width_bucket(3, '{{1,2},{4,5}}'::int[]);
-- section: others
SELECT ts_headline('simple', 'a b', 'a'::tsquery, 'StopSel=' || repeat('é', 20000));
SELECT (point '(1,2)')[0:1];
SELECT unistr('\+110000');
SELECT unistr('\-001');
SELECT unistr('\0000');
SELECT unistr('\+10FFFF') = chr(1114111), unistr('\00e4');
SELECT set_config('app.tenant-id', '1', false);
SELECT set_config('app.1st', '1', false);
SELECT set_config('app.größe.max$', '1', false);
