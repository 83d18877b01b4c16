-- script: JSON, extract and filter; size 4000
CREATE TABLE t AS SELECT g AS id, jsonb_build_object('n', g, 'name', 'n' || g, 'tags', jsonb_build_array(g % 3, g % 5)) AS doc
  FROM generate_series(1, :n) g;
-- timed
SELECT sum((doc ->> 'n')::int) FROM t WHERE doc -> 'tags' @> '1';
SELECT count(*) FROM t WHERE doc @? '$.tags[*] ? (@ > 3)';

-- script: JSON, change documents; size 2000
CREATE TABLE t AS SELECT g AS id, jsonb_build_object('n', g, 'name', 'n' || g) AS doc FROM generate_series(1, :n) g;
-- timed
UPDATE t SET doc = jsonb_set(doc, '{seen}', 'true') - 'name' || '{"v": 2}';

-- script: JSON, aggregate; size 4000
CREATE TABLE t AS SELECT g AS id, md5(g::text) AS s FROM generate_series(1, :n) g;
-- timed
SELECT length(json_agg(t ORDER BY id)::text), length(jsonb_object_agg(s, id)::text) FROM t;

-- script: JSON, take a large document apart; size 2000
CREATE TABLE t AS SELECT jsonb_agg(jsonb_build_object('id', g, 'name', 'n' || g)) AS doc FROM generate_series(1, :n) g;
-- timed
SELECT sum((e ->> 'id')::int) FROM t, jsonb_array_elements(doc) e;
SELECT max(name) FROM t, jsonb_to_recordset(doc) AS r (id int, name text);
SELECT sum(id) FROM t, JSON_TABLE(doc, '$[*]' COLUMNS (id int PATH '$.id')) r;

-- script: JSON, look into a large document; size 500
-- timed
WITH d AS MATERIALIZED (SELECT jsonb_object_agg('k' || g, g) AS doc FROM generate_series(1, :n) g)
  SELECT sum((doc ->> ('k' || g))::int) FROM d, generate_series(1, :n) g;

-- script: arrays, collect and unnest; size 10000
-- timed
SELECT sum(e * o) FROM (SELECT array_agg(g ORDER BY g DESC) AS a FROM generate_series(1, :n) g) s, unnest(a) WITH ORDINALITY u (e, o);

-- script: arrays, subscripts of a large one; size 2000
-- timed
WITH s AS MATERIALIZED (SELECT array_agg(g) AS a FROM generate_series(1, :n) g)
  SELECT sum(a[k]) FROM s, generate_subscripts(a, 1) k;

-- script: arrays, as a list of keys; size 2000
CREATE TABLE t (id int PRIMARY KEY, n int);
INSERT INTO t SELECT g, g FROM generate_series(1, 2 * :n) g;
ANALYZE t;
-- timed
SELECT sum(n) FROM t WHERE id = ANY (ARRAY(SELECT generate_series(1, 2 * :n, 2)));

-- script: arrays, small functions; size 4000
CREATE TABLE t AS SELECT string_to_array(g || ',a,b,' || g % 7, ',') AS a FROM generate_series(1, :n) g;
-- timed
SELECT max(array_to_string(array_remove(a, 'a') || a[1:2], '-')), sum(array_position(a, 'b')) FROM t WHERE a && '{1,2,3}';

-- script: regular expressions; size 4000
CREATE TABLE t AS SELECT 'user' || g || '@host' || g % 50 || '.example' AS s FROM generate_series(1, :n) g;
-- timed
SELECT max(regexp_replace(s, '[0-9]+', '#', 'g')), count(DISTINCT substring(s FROM '@(.*)$')) FROM t WHERE s ~* '^USER\d+@';

-- script: split a long text; size 4000
CREATE TABLE t AS SELECT string_agg('wörd' || g, ' ') AS s FROM generate_series(1, :n) g;
-- timed
SELECT count(*) FROM t, regexp_split_to_table(s, '\s+');
SELECT count(*) FROM t, regexp_matches(s, '\d+', 'g');
SELECT length(replace(upper(s), 'D', 'dd')) FROM t;

-- script: numerics; size 10000
CREATE TABLE t AS SELECT (g / 7.0)::numeric(14, 4) AS n FROM generate_series(1, :n) g;
-- timed
SELECT sum(round(n * 1.19, 2)), avg(n / 3), stddev(n), max(to_char(n, '999G999D99')) FROM t;

-- script: times and zones; size 10000
CREATE TABLE t AS SELECT timestamptz '2024-01-01 00:00Z' + g * interval '17 minutes' AS at FROM generate_series(1, :n) g;
-- timed
SELECT to_char(date_trunc('month', at AT TIME ZONE 'Europe/Berlin'), 'YYYY-MM'), count(*), max(extract(dow FROM at AT TIME ZONE 'UTC'))
  FROM t GROUP BY 1;

-- script: sort by a collation; size 4000
CREATE TABLE t AS SELECT initcap(translate(md5(g::text), '0123', 'äöéß')) AS s FROM generate_series(1, :n) g;
CREATE COLLATION german (provider = icu, locale = 'de');
-- timed
SELECT s FROM t ORDER BY s COLLATE german;

-- script: enums, composites and ranges; size 2000
CREATE TYPE mood AS ENUM ('sad', 'fine', 'glad');
CREATE TYPE place AS (city text, code int);
CREATE TABLE t (id int PRIMARY KEY, mood mood, home place, during int4range);
-- timed
INSERT INTO t SELECT g, (enum_range(NULL::mood))[g % 3 + 1], ROW('c' || g % 9, g)::place, int4range(3 * g, 3 * g + 2) FROM generate_series(1, :n) g;
SELECT mood, max((home).code), upper(range_agg(during)) FROM t GROUP BY mood;

-- script: hstore, citext and ltree; size 2000
CREATE TABLE t (name citext PRIMARY KEY, attributes hstore, path ltree);
-- timed
INSERT INTO t SELECT 'Name' || g, hstore('size', (g % 9)::text), ('top.n' || g % 10 || '.n' || g)::ltree FROM generate_series(1, :n) g;
SELECT count(*) FROM t WHERE attributes -> 'size' = '3' AND path <@ 'top.n3' AND name LIKE 'NAME%';

-- script: window functions; size 5000
CREATE TABLE t AS SELECT g AS id, g % 20 AS team, g * 7919 % 1000 AS n FROM generate_series(1, :n) g;
-- timed
SELECT sum(r), sum(s), sum(m) FROM (SELECT rank() OVER (PARTITION BY team ORDER BY n) r, sum(n) OVER (ORDER BY id) s,
  max(n) OVER (ORDER BY id ROWS 10 PRECEDING) m FROM t) w;

-- script: sum over the rest of a window; size 2000
-- timed
SELECT sum(s) FROM (SELECT sum(g) OVER (ORDER BY g ROWS BETWEEN CURRENT ROW AND UNBOUNDED FOLLOWING) s FROM generate_series(1, :n) g) w;

-- script: grouping sets and percentiles; size 5000
CREATE TABLE t AS SELECT g % 20 AS a, g % 7 AS b, g * 7919 % 1000 AS n FROM generate_series(1, :n) g;
-- timed
SELECT a, b, count(DISTINCT n), percentile_disc(0.5) WITHIN GROUP (ORDER BY n) FROM t GROUP BY CUBE (a, b);

-- script: recursion down a tree; size 2000
CREATE TABLE t (id int PRIMARY KEY, parent int);
INSERT INTO t SELECT g, g / 3 FROM generate_series(1, :n) g;
CREATE INDEX ON t (parent);
ANALYZE t;
-- timed
WITH RECURSIVE below AS (SELECT id, ARRAY[id] AS path FROM t WHERE parent = 0
  UNION ALL SELECT t.id, path || t.id FROM t JOIN below ON t.parent = below.id) SELECT count(*), max(cardinality(path)) FROM below;

-- script: recursion along a chain; size 300
CREATE TABLE t (id int PRIMARY KEY, next int);
INSERT INTO t SELECT g, g + 1 FROM generate_series(1, :n) g;
ANALYZE t;
-- timed
WITH RECURSIVE chain AS (SELECT * FROM t WHERE id = 1 UNION ALL SELECT t.* FROM t JOIN chain ON t.id = chain.next)
  SELECT count(*) FROM chain;

-- script: newest row of each group; size 200
CREATE TABLE owner AS SELECT generate_series(1, :n) AS id;
CREATE TABLE t AS SELECT g AS id, g % :n + 1 AS owner FROM generate_series(1, :n * 10) g;
CREATE INDEX ON t (owner, id);
ANALYZE owner, t;
-- timed
SELECT sum(newest.id) FROM owner, LATERAL (SELECT id FROM t WHERE t.owner = owner.id ORDER BY id DESC LIMIT 2) newest;
SELECT DISTINCT ON (owner) id FROM t ORDER BY owner, id DESC;

-- script: sub-queries and set operations; size 4000
CREATE TABLE a AS SELECT generate_series(1, :n) AS id;
CREATE TABLE b AS SELECT generate_series(1, :n, 3) AS id;
ANALYZE a, b;
-- timed
SELECT count(*) FROM a WHERE id NOT IN (SELECT id FROM b);
SELECT count(*) FROM a WHERE id < 5 OR EXISTS (SELECT FROM b WHERE b.id = a.id);
SELECT count(*) FROM (SELECT id FROM a EXCEPT SELECT id FROM b) d;

-- script: long list of values; size 500
CREATE TABLE t (id int PRIMARY KEY, s text);
-- timed
DO $$ BEGIN
    EXECUTE (SELECT 'INSERT INTO t VALUES ' || string_agg(format('(%s, %L)', g, 'v' || g), ', ') FROM generate_series(1, :n) g);
    EXECUTE (SELECT 'UPDATE t SET s = NULL WHERE id IN (' || string_agg(g::text, ', ') || ')' FROM generate_series(1, :n) g);
  END $$;

-- script: long CASE and long OR; size 50
CREATE TABLE t (a int, b int, n int, PRIMARY KEY (a, b));
INSERT INTO t SELECT g, g, 0 FROM generate_series(1, 100) g;
-- timed
DO $$ BEGIN
    EXECUTE (SELECT 'UPDATE t SET n = CASE ' || string_agg(format('WHEN a = %s THEN %s', g, g * 2), ' ') || ' END WHERE '
      || string_agg(format('(a = %s AND b = %s)', g, g), ' OR ') FROM generate_series(1, :n) g);
  END $$;
-- check
SELECT sum(n) FROM t;
