-- section: the structured formats have PostgreSQL's keys
CREATE TABLE shelf (id int PRIMARY KEY, kind int, note text);
INSERT INTO shelf SELECT n, n % 5, 'n' || n FROM generate_series(1, 500) n;
ANALYZE shelf;
CREATE FUNCTION plan_of(options text, query text) RETURNS text LANGUAGE plpgsql AS $$ DECLARE plan text; BEGIN EXECUTE 'EXPLAIN (' || options || ') ' || query INTO plan; RETURN plan; END $$;
SELECT p ->> 'Relation Name', p ->> 'Plan Rows', (p ->> 'Total Cost')::float8 > (p ->> 'Startup Cost')::float8 FROM (SELECT plan_of('FORMAT JSON', 'SELECT * FROM shelf')::json -> 0 -> 'Plan') s (p);
SELECT p ? 'Plan Rows', p ? 'Total Cost', p -> 'Sort Key', p -> 'Plans' -> 0 ->> 'Relation Name' FROM (SELECT plan_of('FORMAT JSON, COSTS OFF', 'SELECT * FROM shelf ORDER BY kind DESC, note')::jsonb -> 0 -> 'Plan') s (p);
SELECT p ->> 'Index Name' FROM (SELECT plan_of('FORMAT JSON', 'SELECT * FROM shelf WHERE id = 4')::json -> 0 -> 'Plan') s (p);
SELECT p ->> 'Operation', p ->> 'Relation Name' FROM (SELECT plan_of('FORMAT JSON', 'DELETE FROM shelf WHERE kind = 4')::json -> 0 -> 'Plan') s (p);
SELECT (q -> 'Plan' ->> 'Actual Rows')::float8, q -> 'Plan' -> 'Actual Loops', q -> 'Triggers', q ? 'Planning Time', q ? 'Execution Time' FROM (SELECT plan_of('FORMAT JSON, ANALYZE', 'SELECT * FROM shelf WHERE kind = 1')::jsonb -> 0) s (q);
SELECT q ? 'Planning Time', q ? 'Execution Time' FROM (SELECT plan_of('FORMAT JSON, ANALYZE, SUMMARY OFF', 'SELECT 1')::jsonb -> 0) s (q);
-- section: layout and quoting
SELECT line FROM string_to_table(plan_of('FORMAT YAML, COSTS OFF', 'SELECT * FROM shelf ORDER BY kind, note'), E'\n') WITH ORDINALITY l (line, n) WHERE line ~ 'Plan|Key|Relation Name|- "' ORDER BY n;
SELECT line FROM string_to_table(plan_of('FORMAT XML, COSTS OFF', 'SELECT * FROM shelf ORDER BY kind, note'), E'\n') WITH ORDINALITY l (line, n) WHERE line ~ 'explain|Query|Plan|Key|Relation-|Item' ORDER BY n;
CREATE TABLE "a<&>""b" (n int);
SELECT substring(plan_of('FORMAT XML', 'TABLE "a<&>""b"') FROM '<Relation-Name>[^\n]*'), substring(plan_of('FORMAT YAML', 'TABLE "a<&>""b"') FROM 'Relation Name[^\n]*');
CREATE FUNCTION type_of(format text) RETURNS regtype LANGUAGE plpgsql AS $$ DECLARE r record; BEGIN EXECUTE 'EXPLAIN (FORMAT ' || format || ') SELECT 1' INTO r; RETURN pg_typeof(r."QUERY PLAN"); END $$;
SELECT type_of('XML');
EXPLAIN (FORMAT toml) SELECT 1;
