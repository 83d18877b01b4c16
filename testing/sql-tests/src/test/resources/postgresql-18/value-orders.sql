-- section: hstore
CREATE EXTENSION hstore;
CREATE TABLE h (id int, v hstore PRIMARY KEY);
INSERT INTO h VALUES (1, ''), (2, 'b=>1'), (3, 'aa=>1'), (4, 'a=>a1'), (5, 'a=>NULL'), (6, 'a=>""'), (7, 'a=>1, b=>2'), (8, 'a=>1b2'), (9, '""=>a'), (10, 'é=>1'), (11, '""=>NULL');
SELECT id FROM h ORDER BY v;
SELECT id FROM h ORDER BY v DESC LIMIT 3;
SELECT id FROM h ORDER BY ARRAY[v];
SELECT id FROM h WHERE v = 'aa=>1';
SELECT count(*) FROM h x JOIN h y USING (v);
SELECT greatest('b=>1'::hstore, 'aa=>1'), ARRAY['b=>1'::hstore] > ARRAY['aa=>1'::hstore];
-- section: jsonb within arrays and rows
SELECT j FROM unnest('{10,9,true,null}'::jsonb[]) j ORDER BY ARRAY[j];
SELECT s FROM (SELECT 1, j FROM unnest('{10,9,true}'::jsonb[]) j) s ORDER BY s;
SELECT '10'::jsonb > ALL (SELECT '9'::jsonb), '10'::jsonb < ANY (SELECT NULL::jsonb), '1'::jsonb < ALL (SELECT '1'::jsonb WHERE false);
-- section: a method that fails for the outermost item of .**
SELECT JSON_QUERY('{"a": -1}', '$.**.abs()' WITH WRAPPER), jsonb_path_query_array('{"a": 1}', '$.**.abs()', silent => true), '{"a": 1}'::jsonb @? '$.**.abs()', '{"a": 1}'::jsonb @? '$ ? (@.**.abs() == 1)';
SELECT '{"a": {"b": 1}}'::jsonb @? '$.**{1 to 2}.abs()', '{"a": {"b": 1}}'::jsonb @? '$.**.abs()', '"a"'::jsonb @? '$.**.abs()', '{}'::jsonb @? 'strict $.**.abs()';
SELECT jsonb_path_query_array('{"a": 1}', '$.**.abs()');
SELECT JSON_VALUE('{"a": 1}', '$.**.abs()' ERROR ON ERROR);
-- section: the quarter of an interval
SELECT n, extract(quarter FROM n * interval '1 month'), date_part('quarter', n * interval '1 month' - interval '1 day') FROM generate_series(-13, 4) n;
-- section: unaccent
CREATE EXTENSION unaccent;
SELECT unaccent('1º 2ª ½ µ ǿ → ℃ ℌ 𝐀 ẛ Ёé ß 〇');
SELECT md5(string_agg(unaccent(chr(n)), '|' ORDER BY n)) FROM generate_series(1, 131071) n WHERE n NOT BETWEEN 55296 AND 57343;
