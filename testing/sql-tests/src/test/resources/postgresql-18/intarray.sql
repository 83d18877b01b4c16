-- section: without the extension
SELECT ARRAY[1, 2] + 3;
SELECT ARRAY[1, 2] - ARRAY[1];
SELECT # ARRAY[1, 2];
SELECT ARRAY[1, 2] @@ '1';
SELECT ARRAY[1, NULL] @> ARRAY[1], ARRAY[1, NULL] && ARRAY[2];
SELECT sort(ARRAY[2, 1]);
SELECT '1'::query_int;
CREATE TABLE bare (a int[]);
CREATE INDEX ON bare USING gist (a);
CREATE INDEX ON bare USING gin (a gin__int_ops);
-- section: functions and operators
CREATE EXTENSION intarray;
SELECT a, icount(a), # a, sort(a), sort(a, 'DESC'), sort_asc(a), sort_desc(a), uniq(a), idx(a, 3), a # 1, a + 1, a - 3, a | 2, intarray_push_elem(a, 1), intarray_del_elem(a, 3), intset_union_elem(a, 2) FROM (VALUES ('{}'::int[]), ('{3}'), ('{3,3,-1,3,2}'), ('[4:6]={3,1,1}'), ('{{4,4},{3,1}}'), (NULL)) v (a);
SELECT a + b, b + a, intarray_push_array(a, b), intset_subtract(a, b), _int_union(a, b), _int_inter(a, b), a - b, a | b, a & b, a @> b, a <@ b, a && b, _int_contains(a, b), _int_contained(a, b), _int_overlap(a, b), _int_same(a, b), _int_different(a, b) FROM (VALUES ('{}'::int[]), ('{2,1}'), ('{5,1,1,2}')) l (a), (VALUES ('{}'::int[]), ('{1,2}'), ('{7,5}')) r (b) ORDER BY a, b;
SELECT s, n, subarray('{1,2,3,4,5}', s, n), subarray('{1,2,3,4,5}', s) FROM unnest('{-7,-2,0,2,6}'::int[]) s, unnest('{-9,-1,0,2,9}'::int[]) n ORDER BY 1, 2;
SELECT intset(4), icount('{1,NULL}'), sort('{1}', 'up'), '{1,2}'::int[] + '{3}', ARRAY[1]::int2[] + 2, ARRAY[1, 2] OPERATOR(public.@>) ARRAY[1], ARRAY[1] OPERATOR(public.+) 2;
SELECT sort('{2,1}', 'up');
SELECT sort('{1,NULL}');
SELECT '{1,NULL}'::int[] @@ '1';
-- differs: the operators of all arrays keep their meaning, and they take NULL elements
SELECT '{1,NULL}'::int[] @> '{1}';
-- section: query_int
CREATE EXTENSION IF NOT EXISTS intarray;
SELECT q::query_int, '{1,3}'::int[] @@ q::query_int, q::query_int ~~ '{}'::int[], boolop('{2}', q::query_int), rboolop(q::query_int, '{7,8}') FROM unnest(ARRAY['1', ' -3 ', '!!1', '1|2|3&4&5', '1&(2|!3)', '!(1&2)|(4|(5|6))', '!1&!2&3', '010', '((7))', '2147483647&-2147483648']) q;
SELECT q, pg_input_is_valid(q, 'query_int') FROM unnest(ARRAY['', '1 2', '1&', '(1', '1)', '()', '2147483648', 'x', '1!', '0000000000000001']) q;
SELECT '1|'::query_int;
SELECT '1'::query_int = '1';
SELECT length(string_agg(n::text, '|')::query_int::text), ARRAY[4000] @@ string_agg(n::text, '|')::query_int FROM generate_series(1, 4000) n;
-- section: indexes and definitions
CREATE EXTENSION IF NOT EXISTS intarray;
CREATE TABLE post (id int PRIMARY KEY, a int[], b int[], c int[], q query_int DEFAULT '1&!2');
INSERT INTO post SELECT n, t, t, t FROM generate_series(1, 300) n, LATERAL (SELECT subarray(ARRAY[n % 7, n % 11, n % 13], 1 + n % 4)) s (t);
CREATE INDEX ON post USING gin (a gin__int_ops);
CREATE INDEX ON post USING gist (b gist__int_ops (numranges = 20));
CREATE INDEX ON post USING gist (c gist__intbig_ops (siglen = 64));
CREATE INDEX ON post USING gist (b gist__int_ops (numranges = 0));
CREATE INDEX ON post USING gin (id gin__int_ops);
SELECT indexdef FROM pg_indexes WHERE tablename = 'post' ORDER BY 1;
SELECT (SELECT sum(id) FROM post WHERE a @@ '1&(2|3)'), (SELECT sum(id) FROM post WHERE b @@ '!1&2'), (SELECT sum(id) FROM post WHERE '1|!2' ~~ c), (SELECT sum(id) FROM post WHERE a @> '{1,2}'), (SELECT sum(id) FROM post WHERE b <@ '{1,2}'), (SELECT sum(id) FROM post WHERE c && '{12}'), (SELECT sum(id) FROM post WHERE a @@ q);
UPDATE post SET a = a - 1 + 40 WHERE a @@ '1&2';
SELECT id, a FROM post WHERE a @@ '40' ORDER BY id;
CREATE VIEW tagged AS SELECT # a AS size, a + b AS both_lists FROM post WHERE a @@ '40|41'::query_int;
SELECT pg_get_viewdef('tagged') ~ '# (post.)?a\) AS size', (SELECT sum(size) FROM tagged);
DROP EXTENSION intarray;
DROP EXTENSION intarray CASCADE;
SELECT (SELECT count(*) FROM pg_indexes WHERE tablename = 'post'), to_regclass('tagged'), * FROM post WHERE id = 1;
