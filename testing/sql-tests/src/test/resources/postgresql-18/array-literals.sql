-- The bounds must fit the contents.
SELECT '[0:1]={5,6}'::int[], '[2]={5,6}'::int[], '[-1:-1][+3:4] = {{5,6}}'::int[];
SELECT '[1:3]={5,6}'::int[];
SELECT '[3]={5}'::int[];
SELECT '[1:2]={{5},{6}}'::int[];
SELECT '[1:1][1:1]={5}'::int[];
SELECT '[1:1]={}'::int[];
SELECT '[4:]={5}'::int[];
SELECT '[1:1={5}'::int[];
SELECT '[1:1]{5}'::int[];
SELECT '[4:3]={}'::int[];
SELECT '[-2147483648:-2147483648]={5}'::int[];
SELECT '[2147483647:2147483647]={5}'::int[];
SELECT '[9000000000:9000000000]={5}'::int[];
-- All elements lie at one depth.
SELECT '{{},{}}'::int[], '{{{}},{{}}}'::int[];
SELECT '{{5},{}}'::int[];
SELECT '{{},{5}}'::int[];
SELECT '{{5},{{6}}}'::int[];
SELECT '{5,{6}}'::int[];
SELECT '{{5},6}'::int[];
SELECT '{{},{{}}}'::int[];
SELECT pg_input_is_valid('{{5},{}}', 'int[]');
-- A backslash makes a string of NULL.
SELECT x, x IS NULL FROM unnest('{NULL,NU\LL,"NULL"}'::text[]) x ORDER BY 1;
