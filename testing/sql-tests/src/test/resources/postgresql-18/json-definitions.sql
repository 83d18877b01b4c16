-- only at version 18
CREATE TABLE t (id int, doc jsonb, s varchar);
CREATE DOMAIN word AS text CHECK (VALUE <> '');
INSERT INTO t VALUES (1, '{"a": [1, {"b": 2}]}', '[1]');
CREATE VIEW made AS SELECT s IS NOT JSON ARRAY WITH UNIQUE KEYS AS a, doc IS JSON, JSON(s FORMAT JSON) AS b, JSON('1' WITH UNIQUE) AS c, JSON_SCALAR('x'), JSON_SERIALIZE(s RETURNING bytea), JSON_OBJECT('k': 'v', id: s FORMAT JSON ABSENT ON NULL WITH UNIQUE), JSON_ARRAY(id, doc NULL ON NULL), JSON_ARRAY(SELECT 1 RETURNING varchar(9)) AS d FROM t;
CREATE VIEW collected AS SELECT JSON_ARRAYAGG(s ORDER BY id DESC) FILTER (WHERE id > 0), JSON_OBJECTAGG('n': count(*) RETURNING jsonb) OVER () FROM t;
CREATE VIEW asked AS SELECT JSON_EXISTS(doc, '$.a' PASSING id + 1 AS "N", 'x' AS x TRUE ON ERROR), JSON_VALUE(s, '$.b' RETURNING varchar(5) DEFAULT 'no' ON EMPTY ERROR ON ERROR), JSON_VALUE(doc, '$.b' RETURNING word DEFAULT 'no' ON EMPTY) AS w, JSON_QUERY(doc, '$.a[*]' WITH WRAPPER EMPTY ON EMPTY) FROM t;
CREATE VIEW listed AS SELECT t.id, j.* FROM t, JSON_TABLE(doc, '$.a[*]' PASSING id AS id COLUMNS (n FOR ORDINALITY, v numeric PATH '$' DEFAULT 0 ON ERROR, has bool EXISTS PATH '$.b', whole text PATH '$' OMIT QUOTES, NESTED '$.b' AS inner_path COLUMNS (b int PATH '$')) ERROR ON ERROR) j;
CREATE VIEW unnamed AS SELECT * FROM JSON_TABLE('[1]', '$[*]' COLUMNS (a json PATH '$'));
SELECT pg_get_viewdef(oid), pg_get_viewdef(oid, true) FROM pg_class WHERE relname IN ('made', 'collected', 'asked', 'listed', 'unnamed') ORDER BY relname;
TABLE made;
TABLE collected;
TABLE asked;
TABLE listed;
TABLE unnamed;
DROP DOMAIN word;
DELETE FROM collected;
CREATE INDEX ON t (JSON_VALUE(doc, '$.a[0].integer()' RETURNING int), JSON_ARRAY(id RETURNING text)) WHERE s IS JSON;
SELECT indexdef FROM pg_indexes WHERE tablename = 't';
