-- Every relation, column and type of the two system schemas. A domain of information_schema counts as
-- its base type, which is what a client is told about a result column.
WITH relation AS (
  SELECT c.oid, n.nspname || '.' || c.relname AS name, c.relkind
  FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace
  WHERE n.nspname IN ('pg_catalog', 'information_schema') AND c.relkind IN ('r', 'v'))
SELECT 'relation ' || name, relkind::text FROM relation
UNION ALL
SELECT 'column ' || r.name || '.' || a.attname,
  a.attnum || ' ' || format_type(coalesce(nullif(t.typbasetype, 0), t.oid), NULL) || CASE WHEN a.attnotnull THEN ' not null' ELSE '' END
FROM relation r JOIN pg_attribute a ON a.attrelid = r.oid AND a.attnum > 0 JOIN pg_type t ON t.oid = a.atttypid
UNION ALL
SELECT 'type ' || n.nspname || '.' || t.typname,
  concat_ws(' ', CASE WHEN t.typtype <> 'c' THEN t.oid END, t.typtype, t.typcategory, t.typlen, t.typispreferred, t.typdelim, a.typname)
FROM pg_type t JOIN pg_namespace n ON n.oid = t.typnamespace LEFT JOIN pg_type a ON a.oid = t.typarray
WHERE n.nspname IN ('pg_catalog', 'information_schema') AND NOT EXISTS (SELECT FROM pg_type e WHERE e.typarray = t.oid)
