-- section: text of defaults and generated columns
CREATE TYPE mood AS ENUM ('sad', 'ok');
CREATE TYPE pair AS (x int, y text);
CREATE SCHEMA other;
CREATE SEQUENCE other.numbers;
CREATE DOMAIN positive AS int DEFAULT 1 + 1 CHECK (VALUE > 0);
CREATE DOMAIN code AS varchar(5) DEFAULT 'x' CHECK (VALUE ~ '^[a-z]+$' AND length(VALUE) < 5);
CREATE TABLE d (
  c0 serial,
  c1 bigint DEFAULT 0,
  c2 int DEFAULT -1,
  c3 int DEFAULT '5',
  c4 bigint DEFAULT '5',
  c5 bigint DEFAULT 5000000000,
  c6 numeric(10,2) DEFAULT 1.50,
  c7 numeric DEFAULT '7',
  c8 numeric DEFAULT -1.5,
  c9 float8 DEFAULT 1e3,
  c10 real DEFAULT '1.50',
  c11 bool DEFAULT 't',
  c12 bool DEFAULT FALSE,
  c13 text DEFAULT 'it''s \',
  c14 varchar(10) DEFAULT 'x',
  c15 char(3) DEFAULT 'a',
  c16 text DEFAULT NULL,
  c17 varchar(3) DEFAULT NULL,
  c18 date DEFAULT 'Jan 2 2024',
  c19 timestamp DEFAULT '2024-01-02',
  c20 timestamptz DEFAULT now(),
  c21 timestamp DEFAULT CURRENT_TIMESTAMP,
  c22 timestamptz(3) DEFAULT current_timestamp(3),
  c23 date DEFAULT current_date + 1,
  c24 timestamp DEFAULT (now() AT TIME ZONE 'utc'),
  c25 timestamptz DEFAULT now() + interval '1 day',
  c26 interval DEFAULT '90 minutes',
  c27 uuid DEFAULT gen_random_uuid(),
  c28 jsonb DEFAULT '{"b":1,"a":[]}',
  c29 json DEFAULT '{ }'::json,
  c30 int[] DEFAULT '{ 1, 2 }',
  c31 text[] DEFAULT ARRAY['a', 'b'],
  c32 varchar[] DEFAULT ARRAY[]::varchar[],
  c33 bytea DEFAULT 'ab',
  c34 mood DEFAULT 'ok',
  c35 mood[] DEFAULT '{ok}',
  c36 pair DEFAULT ROW(1, 'a'),
  c37 pair DEFAULT '(1,a)',
  c38 positive DEFAULT 3,
  c39 code DEFAULT 'abc',
  c40 bigint DEFAULT nextval('other.numbers'),
  c41 text DEFAULT 'a' || 1 || upper('b'),
  c42 text DEFAULT current_user,
  c43 int DEFAULT 0::bigint,
  c44 text DEFAULT 'abc'::varchar(2),
  c45 numeric DEFAULT 1.55::numeric(3,1),
  c46 int GENERATED ALWAYS AS (c2 * 2 + c3) STORED,
  c47 text GENERATED ALWAYS AS (coalesce(c14, '') || c13) STORED,
  c48 int GENERATED ALWAYS AS (CASE WHEN c2 > 0 THEN 1 END) STORED,
  c49 int GENERATED ALWAYS AS IDENTITY);
SELECT adnum, pg_get_expr(adbin, adrelid), pg_get_expr(adbin, adrelid, true) FROM pg_attrdef WHERE adrelid = 'd'::regclass ORDER BY 1;
SELECT column_name, column_default, generation_expression FROM information_schema.columns WHERE table_name = 'd' AND ordinal_position IN (1, 15, 17, 41, 47, 50) ORDER BY ordinal_position;
SELECT typname, typdefault, pg_get_expr(typdefaultbin, 0) FROM pg_type WHERE typname IN ('positive', 'code') ORDER BY 1;
SELECT domain_name, domain_default FROM information_schema.domains WHERE domain_schema = 'public' ORDER BY 1;
SELECT conname, pg_get_constraintdef(oid), pg_get_constraintdef(oid, true) FROM pg_constraint WHERE conname IN ('positive_check', 'code_check') ORDER BY 1;
-- section: text of checks and indexes
CREATE TABLE k (i int, b bigint, s smallint, n numeric(8,2), f float8, r real, t text, v varchar(10), c char(2), o bool, d date, ts timestamp, tz timestamptz, a int[], j jsonb, m mood, p pair, pos positive, "Odd name" int,
  CONSTRAINT k00 CHECK (i > 0),
  CONSTRAINT k01 CHECK (b > 0 AND s <= i),
  CONSTRAINT k02 CHECK (n >= 0 AND n < 1.5),
  CONSTRAINT k03 CHECK (f > 0 OR r < 1.5),
  CONSTRAINT k04 CHECK (v != ''),
  CONSTRAINT k05 CHECK (v = t),
  CONSTRAINT k06 CHECK (c = 'a'),
  CONSTRAINT k07 CHECK (v IN ('a', 'b')),
  CONSTRAINT k08 CHECK (v IN ('a')),
  CONSTRAINT k09 CHECK (t NOT IN ('a', 'b')),
  CONSTRAINT k10 CHECK (b IN (1, 2)),
  CONSTRAINT k11 CHECK (i IN (1, s, 3)),
  CONSTRAINT k12 CHECK (m IN ('sad', 'ok')),
  CONSTRAINT k13 CHECK (i BETWEEN 1 AND 5 AND b NOT BETWEEN 2 AND 3),
  CONSTRAINT k14 CHECK (n BETWEEN SYMMETRIC 1 AND 2),
  CONSTRAINT k15 CHECK (t LIKE 'a%' AND v NOT ILIKE 'b%'),
  CONSTRAINT k16 CHECK (t SIMILAR TO 'a+'),
  CONSTRAINT k17 CHECK (t LIKE 'a!%' ESCAPE '!'),
  CONSTRAINT k18 CHECK (v ~ '^a'),
  CONSTRAINT k19 CHECK (length(v) > 0 AND char_length(t) < 5),
  CONSTRAINT k20 CHECK (NOT (i = 1 OR b = 2) AND NOT o),
  CONSTRAINT k21 CHECK ((i + 1) * 2 - (b - 3) / 4 > -s),
  CONSTRAINT k22 CHECK (b % 2 = 0),
  CONSTRAINT k23 CHECK (i IS NOT NULL OR o IS NOT TRUE),
  CONSTRAINT k24 CHECK (i IS DISTINCT FROM b AND v IS NOT DISTINCT FROM 'a'),
  CONSTRAINT k25 CHECK ((i IS NULL) = (b IS NULL)),
  CONSTRAINT k26 CHECK (d > '2020-1-1' AND ts >= d AND tz < '2030-01-01 12:00+02'),
  CONSTRAINT k27 CHECK (d + 1 < ts + interval '1h'),
  CONSTRAINT k28 CHECK (i = ANY ('{1,2}') AND t <> ALL (ARRAY['a', 'b'])),
  CONSTRAINT k29 CHECK (a[1] > 0 AND cardinality(a[1:2]) = 2 AND a @> ARRAY[1]),
  CONSTRAINT k30 CHECK ((p).x > 0),
  CONSTRAINT k31 CHECK (j ->> 'a' = 'b' AND j ? 'c'),
  CONSTRAINT k32 CHECK (coalesce(v, 'x') <> nullif(t, '') AND greatest(i, b) > least(1, 2)),
  CONSTRAINT k33 CHECK (CASE i WHEN 1 THEN o WHEN 2 THEN true ELSE false END),
  CONSTRAINT k34 CHECK (i::text <> t AND (i + 1)::numeric(5,1) > 0),
  CONSTRAINT k35 CHECK (extract(year FROM d) > 2000),
  CONSTRAINT k36 CHECK (substring(t FROM 1 FOR 2) = trim(v) AND position('a' IN t) > 0),
  CONSTRAINT k37 CHECK (left(t, 1) = substring(t, 2, 1)),
  CONSTRAINT k38 CHECK ((i, b) = (1, 2) OR (i, b) < (3, 4)),
  CONSTRAINT k39 CHECK (t COLLATE "C" > 'a'),
  CONSTRAINT k40 CHECK (pos > 1),
  CONSTRAINT k41 CHECK ("Odd name" > 0),
  CONSTRAINT k42 CHECK (round(n, 1) = abs(i)),
  CONSTRAINT k43 CHECK (v || 'a' || t <> ''),
  CONSTRAINT k44 CHECK ((i = 1 AND b = 2) AND (s = 1 AND o)));
SELECT conname, pg_get_constraintdef(oid) FROM pg_constraint WHERE conrelid = 'k'::regclass ORDER BY 1;
SELECT conname, pg_get_constraintdef(oid, true) FROM pg_constraint WHERE conrelid = 'k'::regclass ORDER BY 1;
SELECT pg_get_expr(conbin, conrelid), conkey FROM pg_constraint WHERE conname = 'k04';
SELECT constraint_name, check_clause FROM information_schema.check_constraints WHERE constraint_name IN ('k00', 'k04', 'positive_check') ORDER BY 1;
CREATE INDEX ON k (lower(v));
CREATE INDEX ON k ((i + 1) DESC, t);
CREATE UNIQUE INDEX ON k (i) WHERE v = 'a' AND d IS NULL;
CREATE INDEX ON k ((j ->> 'a'), coalesce(i, 0)) WHERE o;
CREATE INDEX ON k ((i::text)) WHERE m <> 'sad';
CREATE UNIQUE INDEX ON k (s) INCLUDE (b) NULLS NOT DISTINCT;
SELECT pg_get_indexdef(indexrelid), pg_get_indexdef(indexrelid, 0, true), pg_get_indexdef(indexrelid, 1, true), pg_get_expr(indexprs, indrelid), pg_get_expr(indpred, indrelid) FROM pg_index WHERE indrelid = 'k'::regclass ORDER BY 1;
-- section: text of views
CREATE TABLE u (id int PRIMARY KEY, name varchar(20), born date);
CREATE TABLE o (id bigint, uid int, total numeric, tags text[]);
CREATE TABLE other.w (uid int, note text);
CREATE VIEW v00 AS SELECT * FROM u;
SELECT pg_get_viewdef('v00'), pg_get_viewdef('v00', true);
CREATE VIEW v01 AS SELECT 1, 'a' AS a, NULL AS n, id + 1 AS next, upper(name) FROM u WHERE name = 'x' AND id > 0 ORDER BY 4 DESC, name NULLS FIRST LIMIT 10 OFFSET 2;
SELECT pg_get_viewdef('v01'), pg_get_viewdef('v01', true);
CREATE VIEW v02 AS SELECT x.name, o.total FROM u x JOIN o ON o.uid = x.id LEFT JOIN other.w ON w.uid = x.id AND note <> '';
SELECT pg_get_viewdef('v02'), pg_get_viewdef('v02', true);
CREATE VIEW v03 AS SELECT * FROM o JOIN other.w USING (uid);
SELECT pg_get_viewdef('v03'), pg_get_viewdef('v03', true);
CREATE VIEW v04 AS SELECT uid, note FROM o NATURAL FULL JOIN other.w;
SELECT pg_get_viewdef('v04'), pg_get_viewdef('v04', true);
CREATE VIEW v05 AS SELECT name, total FROM u, o CROSS JOIN other.w;
SELECT pg_get_viewdef('v05'), pg_get_viewdef('v05', true);
CREATE VIEW v06 AS SELECT name FROM u JOIN (o JOIN other.w USING (uid)) ON u.id = uid;
SELECT pg_get_viewdef('v06'), pg_get_viewdef('v06', true);
CREATE VIEW v07 AS SELECT uid, count(*), sum(DISTINCT total) FILTER (WHERE id > 1) AS s, string_agg(id::text, ',' ORDER BY id DESC) FROM o GROUP BY uid HAVING count(*) > 1 ORDER BY count(*);
SELECT pg_get_viewdef('v07'), pg_get_viewdef('v07', true);
CREATE VIEW v08 AS SELECT uid + 1 AS k, id, grouping(id) FROM o GROUP BY 1, ROLLUP (id, total), GROUPING SETS ((uid), ());
SELECT pg_get_viewdef('v08'), pg_get_viewdef('v08', true);
CREATE VIEW v09 AS SELECT DISTINCT name FROM u;
SELECT pg_get_viewdef('v09'), pg_get_viewdef('v09', true);
CREATE VIEW v10 AS SELECT DISTINCT ON (uid) uid, total FROM o ORDER BY uid, total DESC;
SELECT pg_get_viewdef('v10'), pg_get_viewdef('v10', true);
CREATE VIEW v11 AS SELECT id, (SELECT max(total) FROM o WHERE uid = u.id) AS top FROM u WHERE EXISTS (SELECT 1 FROM o WHERE uid = u.id) AND id IN (SELECT id FROM u) AND id NOT IN (SELECT uid FROM other.w);
SELECT pg_get_viewdef('v11'), pg_get_viewdef('v11', true);
CREATE VIEW v12 AS SELECT ARRAY(SELECT id FROM u) AS ids, 1 > ALL (SELECT uid FROM o) AS small;
SELECT pg_get_viewdef('v12'), pg_get_viewdef('v12', true);
CREATE VIEW v13 AS SELECT s.n FROM (SELECT count(*) AS n FROM u) s, LATERAL (SELECT s.n + 1) t(m);
SELECT pg_get_viewdef('v13'), pg_get_viewdef('v13', true);
CREATE VIEW v14 AS WITH c AS (SELECT id FROM u), e(x) AS MATERIALIZED (SELECT 1) SELECT c.id, x, name FROM c, e, u;
SELECT pg_get_viewdef('v14'), pg_get_viewdef('v14', true);
CREATE VIEW v15 AS WITH RECURSIVE r(n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM r WHERE n < 3) SELECT * FROM r;
SELECT pg_get_viewdef('v15'), pg_get_viewdef('v15', true);
CREATE VIEW v16 AS SELECT id FROM u UNION SELECT uid FROM o UNION ALL SELECT 1 ORDER BY 1;
SELECT pg_get_viewdef('v16'), pg_get_viewdef('v16', true);
CREATE VIEW v17 AS (SELECT id FROM u ORDER BY id LIMIT 1) EXCEPT (SELECT uid FROM o INTERSECT SELECT uid FROM other.w);
SELECT pg_get_viewdef('v17'), pg_get_viewdef('v17', true);
CREATE VIEW v18 AS VALUES (1, 'a'), (2, 'b');
SELECT pg_get_viewdef('v18'), pg_get_viewdef('v18', true);
CREATE VIEW v19 AS SELECT * FROM (VALUES (1, 'a'), (2, NULL)) v(n, t);
SELECT pg_get_viewdef('v19'), pg_get_viewdef('v19', true);
CREATE VIEW v20 AS SELECT g, tag, n FROM generate_series(1, 3) g, o, unnest(tags) WITH ORDINALITY t(tag, n);
SELECT pg_get_viewdef('v20'), pg_get_viewdef('v20', true);
CREATE VIEW v21 AS SELECT id, CASE WHEN id > 1 THEN 'many' ELSE name END AS size, born FROM u;
SELECT pg_get_viewdef('v21'), pg_get_viewdef('v21', true);
CREATE VIEW v22 AS SELECT rank() OVER (PARTITION BY uid ORDER BY total DESC), sum(total) OVER w AS s, avg(id) OVER (ORDER BY id ROWS BETWEEN 1 PRECEDING AND CURRENT ROW) FROM o WINDOW w AS (ORDER BY id);
SELECT pg_get_viewdef('v22'), pg_get_viewdef('v22', true);
CREATE VIEW v23 AS SELECT row_to_json(u) AS j, to_jsonb(o.*) AS k FROM u, o;
SELECT pg_get_viewdef('v23'), pg_get_viewdef('v23', true);
CREATE VIEW v24 AS SELECT (p).*, 'ok'::mood AS m, 'u'::regclass AS r FROM k;
SELECT pg_get_viewdef('v24'), pg_get_viewdef('v24', true);
CREATE VIEW v25 AS SELECT a, b FROM u x(a, b) FOR UPDATE;
SELECT pg_get_viewdef('v25'), pg_get_viewdef('v25', true);
CREATE VIEW v26 AS SELECT relname FROM pg_class WHERE relkind = 'v';
SELECT pg_get_viewdef('v26'), pg_get_viewdef('v26', true);
CREATE VIEW v27 AS SELECT percentile_cont(0.5) WITHIN GROUP (ORDER BY id) AS median FROM u;
SELECT pg_get_viewdef('v27'), pg_get_viewdef('v27', true);
CREATE VIEW v28 AS SELECT * FROM json_to_record('{}') AS t(a int, b text);
SELECT pg_get_viewdef('v28'), pg_get_viewdef('v28', true);
CREATE VIEW v29 AS SELECT j.name FROM (u JOIN other.w ON uid = id) j;
SELECT pg_get_viewdef('v29'), pg_get_viewdef('v29', true);
CREATE VIEW v30 AS SELECT name::text AS a, born::timestamp AS b, id::numeric / 3 AS c, born - 1 AS d, now() - born AS e, 2 ^ id AS f, - id AS g, id & 3 AS h FROM u ORDER BY id::bigint, id + 1;
SELECT pg_get_viewdef('v30'), pg_get_viewdef('v30', true);
CREATE VIEW v31 AS SELECT max(name), min(born) AS b, avg(id) AS a, count(DISTINCT name) AS c, array_agg(name ORDER BY name) AS d, bool_or(id > 1) AS e, jsonb_object_agg(name, id) AS f FROM u;
SELECT pg_get_viewdef('v31'), pg_get_viewdef('v31', true);
CREATE VIEW v32 AS SELECT concat(name, 'x', 1) AS a, format('%s', id) AS b, to_char(born, 'YYYY') AS c, date_trunc('month', born) AS d, jsonb_build_object('k', name) AS e, make_interval(days => id) AS f, replace(name, 'a', 'b') AS g FROM u;
SELECT pg_get_viewdef('v32'), pg_get_viewdef('v32', true);
CREATE VIEW v33 AS SELECT lag(total, 1, 0) OVER (w ORDER BY id) AS a, ntile(4) OVER () AS b, count(*) OVER (ORDER BY total RANGE BETWEEN 1 PRECEDING AND UNBOUNDED FOLLOWING EXCLUDE TIES) AS c FROM o WINDOW w AS (PARTITION BY uid);
SELECT pg_get_viewdef('v33'), pg_get_viewdef('v33', true);
CREATE VIEW v34 AS SELECT name FROM u WHERE (id, name) IN (SELECT uid, note FROM other.w) AND name IN (SELECT note FROM other.w) AND id + 1 = ANY (SELECT id FROM o) AND name = ANY (ARRAY['a']);
SELECT pg_get_viewdef('v34'), pg_get_viewdef('v34', true);
CREATE VIEW v35 AS SELECT CASE name WHEN 'a' THEN 1 ELSE 2.5 END AS a, CASE WHEN id > 0 THEN CASE WHEN id > 1 THEN 1 END END AS b FROM u WHERE CASE WHEN id = 1 THEN true END;
SELECT pg_get_viewdef('v35'), pg_get_viewdef('v35', true);
CREATE VIEW v36 AS SELECT a.id, b.id AS other FROM u a RIGHT JOIN (SELECT id FROM o WHERE id IN (SELECT id FROM o)) b ON a.id = b.id FULL JOIN u ON true;
SELECT pg_get_viewdef('v36'), pg_get_viewdef('v36', true);
CREATE VIEW v37 AS WITH u AS (SELECT id FROM u) SELECT u.id, p.name FROM u, public.u p;
SELECT pg_get_viewdef('v37'), pg_get_viewdef('v37', true);
CREATE VIEW v38 AS WITH RECURSIVE r(n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM r WHERE n < 3) SEARCH DEPTH FIRST BY n SET ord CYCLE n SET seen USING path SELECT n FROM r;
SELECT pg_get_viewdef('v38'), pg_get_viewdef('v38', true);
CREATE VIEW v39 AS SELECT 'a' AS x, NULL AS y UNION ALL SELECT name, id FROM u;
SELECT pg_get_viewdef('v39'), pg_get_viewdef('v39', true);
CREATE VIEW v40 AS (SELECT 1 AS n UNION SELECT 2) INTERSECT SELECT 3;
SELECT pg_get_viewdef('v40'), pg_get_viewdef('v40', true);
CREATE VIEW v41 AS SELECT * FROM ROWS FROM (generate_series(1, 2), unnest(ARRAY['a'])) f, jsonb_each('{}') e, unnest(ARRAY[1], ARRAY[2]) z(p, q);
SELECT pg_get_viewdef('v41'), pg_get_viewdef('v41', true);
CREATE VIEW v42 AS SELECT id FROM u ORDER BY id FETCH FIRST 2 ROWS WITH TIES;
SELECT pg_get_viewdef('v42'), pg_get_viewdef('v42', true);
CREATE VIEW v43 AS SELECT (born, born) OVERLAPS (born, born) AS a, overlay(name PLACING 'x' FROM 1 FOR 2) AS b, trim(LEADING 'x' FROM name) AS c, localtime AS d, current_schema AS e, name IS NOT NULL AS f, ARRAY[[1, 2], [3, id]] AS g FROM u;
SELECT pg_get_viewdef('v43'), pg_get_viewdef('v43', true);
CREATE VIEW v44 AS SELECT table_name FROM information_schema.tables t WHERE table_schema = 'public';
-- differs: the columns of information_schema are not of domains
SELECT pg_get_viewdef('v44'), pg_get_viewdef('v44', true);
CREATE VIEW v45 AS SELECT count(*) FROM (SELECT * FROM u, o) s;
SELECT pg_get_viewdef('v45'), pg_get_viewdef('v45', true);
CREATE VIEW v46 AS SELECT generate_series(1, id) AS g, (SELECT 1) AS one, 1 AS "Two", id AS "select" FROM u GROUP BY id;
SELECT pg_get_viewdef('v46'), pg_get_viewdef('v46', true);
CREATE MATERIALIZED VIEW mv (a, b) AS SELECT id, name FROM u;
SELECT definition FROM pg_matviews WHERE matviewname = 'mv';
SELECT definition FROM pg_views WHERE viewname = 'v02';
SELECT view_definition FROM information_schema.views WHERE table_name = 'v00';
SELECT pg_get_viewdef('v01'::regclass::oid, 60);
SET search_path = other;
SELECT pg_get_viewdef('public.v02'), pg_get_viewdef('public.v24');
SELECT pg_get_expr(adbin, adrelid) FROM pg_attrdef WHERE adrelid = 'public.d'::regclass AND adnum IN (1, 35, 41) ORDER BY adnum;
