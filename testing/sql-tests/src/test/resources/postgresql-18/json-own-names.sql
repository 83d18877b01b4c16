-- section: routines with the names of SQL/JSON
CREATE FUNCTION "json_value"(doc jsonb, field text) RETURNS text LANGUAGE sql IMMUTABLE RETURN 'own ' || (doc ->> field);
CREATE FUNCTION "json_table"(n int, m int) RETURNS SETOF int LANGUAGE sql AS 'SELECT generate_series(n, m)';
CREATE FUNCTION "columns"(n int) RETURNS int LANGUAGE sql RETURN n + 1;
CREATE FUNCTION "json_array"(n int) RETURNS int LANGUAGE sql RETURN -n;
SELECT json_value('{"k": "v"}', '$.k'), json_array(1), "json_array"(n => 2), (SELECT sum(i) FROM "json_table"(1, columns(2)) i);
CREATE TABLE documents (doc jsonb, n int, own text GENERATED ALWAYS AS ("json_value"(doc, 'k') || n) STORED);
CREATE TABLE copied (LIKE documents INCLUDING ALL);
INSERT INTO copied VALUES ('{"k": "v"}', 1) RETURNING own;
SELECT "json_value"('{"k": "v"}', 'k'), json_value('{"k": "v"}', '$.k' RETURNING text), json_array(1, 2);
