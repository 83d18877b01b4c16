-- section: the shortest text of a float
SELECT '5e-324'::float8, '-1e-323'::float8, '1e-45'::float4, '-1e-44'::float4;
SELECT 1e23::float8, 2e23::float8, 8.41e21::float8, 9007199254740992::float8, 33554448::float4, 9e9::float4, 1.1e10::float4;
SELECT '1.7976931348623157e308'::float8, '2.2250738585072014e-308'::float8, '3.4028235e38'::float4, '1.17549435e-38'::float4;
SELECT string_agg((n * '5e-324'::float8)::text, ' ' ORDER BY n) FROM generate_series(1, 25) n;
SELECT string_agg((n::float4 * '1e-45'::float4)::text, ' ' ORDER BY n) FROM generate_series(1, 75) n;
SELECT md5(string_agg((n * '5e-324'::float8)::text || (n::float4 * '1e-45'::float4), ' ' ORDER BY n)) FROM generate_series(1, 3000) n;
SELECT md5(string_agg((2::float8 ^ n)::text, ' ' ORDER BY n)) FROM generate_series(-1074, 1023) n;
SELECT md5(string_agg((2::float8 ^ n)::float4::text, ' ' ORDER BY n)) FROM generate_series(-149, 127) n;
SELECT md5(string_agg((d || 'e' || e)::float8::text, ' ' ORDER BY d, e)) FROM generate_series(1, 199) d, generate_series(14, 30) e;
SELECT md5(string_agg((d || 'e' || e)::float4::text, ' ' ORDER BY d, e)) FROM generate_series(1, 399) d, generate_series(5, 14) e;
SELECT md5(string_agg((n * 1009::int8 + 16777216)::float4::text || (n * 4::int8 + 18014398509481984)::float8, ' ' ORDER BY n)) FROM generate_series(1, 40000, 13) n;
-- section: floats within other values
CREATE TABLE edge (d float8 DEFAULT '5e-324', f float4 DEFAULT '1e-44');
INSERT INTO edge VALUES (DEFAULT, DEFAULT), (1e23, 9e9);
SELECT to_json(d), to_json(f), length(to_jsonb(d)::text), to_jsonb(f), row_to_json(edge), edge, ARRAY[d], ARRAY[f], concat(d, ' ', f), format('%s %L', d, f) FROM edge ORDER BY d;
SELECT rtrim(ltrim(d::numeric::text, '0.'), '0'), f::numeric, f::float8, to_char(d, '9.99EEEE') FROM edge ORDER BY d;
SELECT point(d, d), circle(point(0, 0), d), box(point(0, 0), point(d, d)) FROM edge ORDER BY d;
SELECT '[(5e-324,1e23),(1,2)]'::lseg, '{1,5e-324,1e23}'::line, '((5e-324,0),(1,1e23),(2,2))'::polygon, '[(5e-324,0),(1,1e23)]'::path;
SELECT jsonb_path_query('"1e23"', '$.double()'), jsonb_path_query('1e23', '$.double()');
COPY (TABLE edge ORDER BY d) TO STDOUT;
SELECT column_default FROM information_schema.columns WHERE table_name = 'edge' ORDER BY ordinal_position;
SET extra_float_digits = 0;
SELECT d, f, point(d, f), to_json(d) FROM edge ORDER BY d;
