-- section: IS JSON
CREATE TABLE inbox (id int PRIMARY KEY, body text);
INSERT INTO inbox VALUES (1, '{"to": "ann", "to": "bob"}'), (2, ' [1, {"k": 1}] '), (3, '"hi"'), (4, '{to: 1}'), (5, ''), (6, NULL), (7, '2.e3'), (8, '1e999999'), (9, '[{"k": 1, "\u006b": 2}]');
SELECT id, body IS JSON, body IS NOT JSON VALUE, body IS JSON SCALAR, body IS JSON ARRAY, body IS JSON OBJECT WITHOUT UNIQUE, body IS JSON WITH UNIQUE KEYS FROM inbox ORDER BY id;
SELECT '[]'::bytea IS JSON ARRAY, '{}'::jsonb IS JSON OBJECT, '7'::varchar IS JSON, NULL IS JSON, ('7' IS JSON)::text;
SELECT id IS JSON FROM inbox;
SELECT '\xff'::bytea IS JSON;

-- section: JSON, JSON_SCALAR and JSON_SERIALIZE
SELECT JSON(' [ 1 ] '), JSON('[2]' FORMAT JSON), JSON('[3]'::bytea), JSON('{"k": 1}' WITH UNIQUE KEYS), JSON(NULL), pg_typeof(JSON('4'::jsonb));
SELECT JSON(body WITH UNIQUE KEYS) FROM inbox WHERE id = 1;
SELECT JSON('1'::jsonb WITH UNIQUE KEYS);
SELECT JSON('1' FORMAT JSON ENCODING UTF8);
SELECT JSON(true);
SELECT JSON_SCALAR(1.50), JSON_SCALAR('1.50'), JSON_SCALAR(date '2031-02-03'), JSON_SCALAR(NULL::bool);
SELECT JSON_SERIALIZE(' [ 1 ] '), JSON_SERIALIZE('[1]'::json RETURNING bytea), JSON_SERIALIZE('[1]' RETURNING char(5));
SELECT JSON_SERIALIZE('[100]' RETURNING varchar(3));
SELECT JSON_SERIALIZE('[1]' RETURNING json);
SELECT JSON_SERIALIZE(1);

-- section: JSON_OBJECT and JSON_ARRAY
SELECT JSON_OBJECT(), JSON_OBJECT('id': id, 'body' VALUE body, id + 1: NULL), JSON_OBJECT('body': body FORMAT JSON, 'no': NULL ABSENT ON NULL RETURNING jsonb) FROM inbox WHERE id = 2;
SELECT JSON_OBJECT('z': 1, 'a': '2'::jsonb), JSON_OBJECT('z': JSON_ARRAY(1 RETURNING text), 'a': JSON_ARRAY(2)), JSON_OBJECT(RETURNING bytea FORMAT JSON ENCODING UTF8);
SELECT JSON_OBJECT(7: NULL, '7': 1 ABSENT ON NULL WITH UNIQUE KEYS);
SELECT JSON_OBJECT(NULL: 1);
SELECT JSON_OBJECT(NULL: 1 RETURNING jsonb);
SELECT JSON_OBJECT(ARRAY[1]: 1);
SELECT JSON_OBJECT('k': 1 FORMAT JSON);
SELECT JSON_OBJECT('k': 1, 'lone');
SELECT JSON_OBJECT(RETURNING date);
SELECT JSON_OBJECT(RETURNING bytea FORMAT JSON ENCODING UTF16);
SELECT JSON_ARRAY(), JSON_ARRAY(1, NULL, 'x', ROW(1, 'y')), JSON_ARRAY(NULL, true NULL ON NULL RETURNING jsonb), JSON_ARRAY((SELECT 1), 2), JSON_ARRAY((SELECT 3));
SELECT id, JSON_ARRAY(SELECT other.id FROM inbox other WHERE other.id < inbox.id ORDER BY 1 DESC) FROM inbox WHERE id < 4 ORDER BY id;
SELECT JSON_ARRAY(SELECT body FROM inbox WHERE id IN (2, 3, 6) ORDER BY id FORMAT JSON RETURNING jsonb), JSON_ARRAY(SELECT '1' FORMAT JSON);
SELECT JSON_ARRAY(SELECT * FROM inbox);

-- section: aggregates
CREATE TABLE stock (shop int, item text, n int);
INSERT INTO stock VALUES (1, 'nut', 5), (1, 'bolt', NULL), (2, 'nut', NULL), (3, 'nut', 1);
SELECT shop, JSON_ARRAYAGG(n ORDER BY item), JSON_ARRAYAGG(n ORDER BY item NULL ON NULL RETURNING text), JSON_OBJECTAGG(item: n RETURNING jsonb), JSON_OBJECTAGG(item VALUE n ABSENT ON NULL) FROM stock GROUP BY shop ORDER BY shop;
SELECT JSON_ARRAYAGG(JSON_OBJECT('n': n) ORDER BY n) FILTER (WHERE n > 0), JSON_ARRAYAGG(n) FILTER (WHERE false) FROM stock;
SELECT JSON_ARRAYAGG(CASE WHEN n > 0 THEN ARRAY[n] END ORDER BY shop, item NULL ON NULL) FROM stock;
SELECT shop, JSON_OBJECTAGG(shop: n ABSENT ON NULL WITH UNIQUE KEYS) OVER (ORDER BY shop) FROM stock WHERE item = 'nut' ORDER BY shop;
SELECT JSON_OBJECTAGG(item: n ABSENT ON NULL WITH UNIQUE KEYS) FROM stock WHERE shop < 3;
SELECT jsonb_object_agg_unique(item, n) FROM stock;
SELECT json_agg_strict(n ORDER BY n), jsonb_agg_strict(n ORDER BY n), json_object_agg_strict(shop, n ORDER BY n), jsonb_object_agg_unique_strict(shop || item, n) FROM stock;
SELECT 1 FROM stock WHERE JSON_ARRAYAGG(n) IS NULL;

-- section: the older meanings of these names
SELECT json_object('{k,v}'), json_object('{k}', '{v}'), json(body) FROM inbox WHERE id = 3;
CREATE TABLE json_table (json_value text[], value text[], json_array int);
INSERT INTO json_table VALUES ('{k}', '{v}', 1);
SELECT json_object(json_value, value), json_array json_query FROM json_table;
