-- section: json keeps its text
select j -> 'b', j ->> 'b', j #> '{b,-1}', j #>> '{b,1,"x\"]"}', j ->> 'a', j -> 0, j -> '', j #> '{}' from (values (' {"b": [1.0,  {"x\"]":"\\,:"}], "a":1,"a":null} '::json)) v (j);
select * from json_each('{"b": [1,  2], "a":null, "b":"\u00e9", "":{}}');
select * from json_each_text('{"b": [1,  2], "a":null, "b":"\u00e9"}');
select json_object_keys('{"bb":1,"a":{"c":2}}');
select json_array_elements('[ [ ], {"b":2} ,1e2,"" ]');
select json_array_length('[ ]'), json_array_length('[[],[1,2]]'), '"[1]"'::json -> 0, '"[1]"'::jsonb -> 0, '[1]'::json -> '';
select array_to_json('{{1,2},{3,4}}'::int[], true), array_to_json('{1,2}'::int[], false);
-- section: changes of jsonb
select jsonb_set('{"a":1}', '{}', '2'), jsonb_set('[1]', '{-5}', '2'), jsonb_set('[1]', '{5}', '2', false), jsonb_set('{"a":1}', '{a,b}', '2');
select jsonb_set('1', '{a}', '2');
select jsonb_set('[1]', '{a}', '2');
select jsonb_insert('{"a":{}}', '{a,NULL}', '2');
select jsonb_insert('[1,2]', '{-1}', '3', true), jsonb_insert('[1,2]', '{-1}', '3'), '[1,[2,3]]'::jsonb #- '{1,0}', '[1]'::jsonb #- '{7}';
select jsonb_set_lax('{"a":1}', '{a}', null), jsonb_set_lax('{"a":1}', '{a}', null, true, 'delete_key'), jsonb_set_lax('{"a":1}', '{a}', null, true, 'return_target');
select jsonb_set_lax('{"a":1}', '{a}', null, true, 'raise_exception');
-- section: regular expressions at their edges
select e'a\n' ~ '^a$', e'a\nb' ~ '(?n)^a$', e'a\rb' ~ '(?n)^a$', 'a$' ~ 'a\$', '$' ~ '[$]', e'a\n' similar to 'a';
select 'é' ~ '^\w$', 'é' ~ '\W', '٣' ~ '\d', 'a' ~ '[^\d]', '1' ~ '[^\d]', 'a b' ~ 'a\b', '+' ~ '[[:punct:]]', 'été' ~ '\mt';
select regexp_split_to_array('the quick', '\s*'), regexp_count('aaa', '^a', 2), regexp_count('abab', 'b*');
select regexp_like('a', 'a', 'g');
select regexp_match('a', 'a', 'g');
select '\x00ff'::bytea like '_\377', 'ab'::bytea not like 'a%';
select 'abc' not like all (array['x%', 'y%']), 'a' not ilike any (array['A']), 'b1' like any (select 'b%'), 'b' ~ all (select 'x' where false);
-- section: encodings
select convert_to('é', 'LATIN1'), convert_to('€', 'WIN1252'), convert_to('€', 'LATIN9'), convert_from('\xe9', 'ISO-8859-1'), convert('\xc1', 'KOI8R', 'UTF8'), length('\xc3a9', 'UTF8');
select convert_to('€', 'LATIN1');
select convert_to('a', 'nothing');
select convert_from('\xff', 'UTF8');
select convert_from('\x00', 'LATIN1');
select concat('a'::text, true), concat('a'::char(3), '|'), 'a'::text || true;
select string_to_table('a b', '');
select string_to_table('a,b', ',', 'b');
select string_to_table('ab', null);
-- section: numbers and times at their edges
select pow(12345.678, 123456.78);
select acosh(1e300::float8), asinh(1e300::float8), asinh(1e-20::float8), atanh(1e-20::float8), cosd(1e300::float8), power('-Infinity'::float8, 'NaN');
select gcd(1.5, 0.25), lcm(1.5, 0.2), lcm(0.0, 0), gcd('NaN'::numeric, 1);
select width_bucket('Infinity'::numeric, 0, 1, 5), width_bucket('-Infinity'::numeric, 0, 1, 5);
select width_bucket(1.0, 0, 'NaN', 5);
select make_interval(0, 0, 0, 0, 0, 0, 'NaN');
select interval '1 day' / 'Infinity'::float8, extract(day from timestamp 'infinity'), extract(year from date '-infinity');
select date_bin('1 hour', timestamp '2020-01-01', 'infinity');
create table spans (i interval);
insert into spans values ('0'), ('1 year 2 mons 3 days 04:05:06.5'), ('-1 day 2 hours'), ('-10 seconds'), ('1 mon');
set intervalstyle = iso_8601;
select i, i::text::interval = i, to_json(i) from spans order by 1;
set intervalstyle = postgres_verbose;
select i, i::text::interval = i from spans order by 1;
set intervalstyle = other;
reset intervalstyle;
-- section: slices of arrays
select a[1:1][2:3], a[2:], a[:][2], a[3:4], a[1:1][1:1][1:1], a[null:1], (a[2:2])[1][1] from (values ('{{1,2,3},{4,5,6}}'::int[])) v (a);
create table lists (id int primary key, a int[]);
insert into lists values (1, '{1,2,3}'), (2, null), (3, '{{1,2},{3,4}}');
update lists set a[5:6] = '{7,8,9}' where id < 3 returning a;
update lists set a[:2] = array[0, 0], a[-1:-1] = '{5}' where id = 1 returning a;
update lists set a[1:2][2:2] = '{{8},{9}}' where id = 3 returning a;
update lists set a[1:3][1:1] = '{1,2,3}' where id = 3;
update lists set a[1:3] = '{1}' where id = 1;
update lists set a[3:1] = '{1}' where id = 1;
select array_fill(1, '{}'), array_fill(1, '{2,1}', '{0,5}'), array_prepend(1, '[0:1]={2,3}');
select array_fill(1, '{-1,-1}');
-- section: rows as wholes
create type pair as (x int, y text);
create table pairs (id int primary key, n int, p pair);
insert into pairs values (1, null, (1, 'a')), (2, 2, null);
select (p).*, id from pairs order by id;
select (t).* from pairs t order by 1;
select y from (select (p).* from pairs) q order by x;
select (jsonb_each('{"a":1,"b":2}')).*;
select (n).* from pairs;
select (id, n) is distinct from (1, null), (id, n) is not distinct from (2, 2.0) from pairs order by id;
select (1, 2) is distinct from (1, 2, 3);
insert into lists as l values (2, '[5:6]={7,8}'), (3, null) on conflict (id) do update set a = excluded.a where (l.id, l.a) is distinct from (excluded.id, excluded.a);
insert into lists as l values (2, '{1}'), (3, null) on conflict (id) do update set a = excluded.a where l.* is distinct from excluded.*;
select (select sum(t.id + l.id) from lists l), (select sum(t.id) filter (where l.id > 1) from lists l), (select sum(t.id) over ()) from pairs t order by 1;
select (select sum(t.id)) from pairs t;
select json_agg(q), to_json(array_agg(q)) from (select 1 as "Aa") q;
select json_agg(q), to_json(array_agg(q)) from (select 1 as "BB") q;
-- section: values that are equal and written differently
create table documents(j jsonb);
insert into documents values ('1'), ('1.0'), ('10'), ('{"a": [1.50, "1.0"]}'), ('{"a": [1.5, "1.0"]}'), ('{"a": [1.5, "1"]}'), ('"\"1.0"'), ('"\"1"'), ('1.05');
select count(distinct j), count(distinct array[j]), count(distinct (j, 1)) from documents;
select count(*) from documents group by j order by 1;
select count(*) from documents a join documents b on a.j = b.j;
select count(*) from (select j from documents except select '1.00') q;
select count(distinct x) from (values (array['a'::char(2)]), (array['a'::char(3)])) v(x);
-- section: membership of many rows
create table members(id int, n numeric, f float8, c char(3), i interval);
insert into members values (1, 1.0, 'NaN', 'a', '1 day'), (2, 2.50, '-0', 'b ', '24 hours'), (3, null, null, null, null), (4, 1e30, 1, '', '1 mon'), (5, 0, 2, 'ab', '1 sec');
select id, n + 0 in (1, 2.5, 1e30), n + 0 not in (1, null), f * 1 in ('NaN', 0), c = any ('{"a  ",b}'), i * 1 in ('1 day', '30 days') from members order by 1;
select id, n = any ('{}'), n = any (null), n = any ('{{1,null},{0,7}}'), id + 0 = any ('{1,5000000000}'::int8[]) from members order by 1;
select id, (select count(*) from members m where m.id % 3 in (o.id, o.id - 1)) from members o order by 1;
-- section: seeds and sleeps
select setseed(0.5);
select random() from generate_series(1, 3);
select setseed(-1);
select random();
select setseed(2);
select pg_sleep_for('2 ms'), pg_sleep_until('2000-01-01'), pg_sleep_for('-1 day');
-- section: parts of text
select substr(s, 1, 2), substr(s, 2, 2), substr(s, 4, 2147483647), substr(s, 9, 1), substr(s, 2, 0), substr(s, 0, 2) from (values ('aé€😀b'), (''), (null), ('😀')) v(s);
-- section: untyped operands beside arrays
SELECT ARRAY[1] || '{2}', '{0}' || ARRAY[1], ARRAY['a'] || '{b,c}', ARRAY[[1]] || '{2}';
SELECT NULL || ARRAY[1], ARRAY[1] || NULL, ARRAY[1] || 2, 0 || ARRAY[1];
SELECT ARRAY[1] || '2';
CREATE TABLE tagged (tags text[]);
INSERT INTO tagged VALUES ('{a}');
PREPARE add_tags AS UPDATE tagged SET tags = tags || $1 RETURNING tags;
EXECUTE add_tags('{b}');
DEALLOCATE add_tags;
DROP TABLE tagged;
