-- script: build a B-tree after updates; size 5000
CREATE TABLE t (id int PRIMARY KEY, n int, s text);
INSERT INTO t SELECT g, g, md5(g::text) FROM generate_series(1, :n) g;
UPDATE t SET n = n + 1;
-- timed
CREATE INDEX ON t (s);

-- script: build unique, partial and expression indexes; size 4000
CREATE TABLE t AS SELECT g AS id, g % 10 AS n, md5(g::text) AS s FROM generate_series(1, :n) g;
-- timed
CREATE UNIQUE INDEX ON t (id) INCLUDE (n);
CREATE INDEX ON t (s) WHERE n = 0;
CREATE INDEX CONCURRENTLY ON t (upper(s));

-- script: reindex; size 4000
CREATE TABLE t (id int PRIMARY KEY, s text UNIQUE);
INSERT INTO t SELECT g, md5(g::text) FROM generate_series(1, :n) g;
-- timed
REINDEX TABLE t;

-- script: maintain five B-trees; size 2000
CREATE TABLE t (id uuid PRIMARY KEY, a int, b text, c timestamptz, d numeric);
CREATE INDEX ON t (a);
CREATE INDEX ON t (b);
CREATE INDEX ON t (c DESC);
CREATE INDEX ON t (a, d);
-- timed
INSERT INTO t SELECT md5(g::text)::uuid, g % 100, 'b' || g, to_timestamp(g), g / 7.0 FROM generate_series(1, :n) g;

-- script: pages by key; size 100
CREATE TABLE t (id int PRIMARY KEY, day int, s text);
INSERT INTO t SELECT g, g / 20, md5(g::text) FROM generate_series(1, :n * 20) g;
CREATE INDEX ON t (day, id);
ANALYZE t;
-- timed, each
SELECT * FROM t WHERE (day, id) > (:i, 0) ORDER BY day, id LIMIT 20;

-- script: prefixes with LIKE; size 100
CREATE TABLE t AS SELECT g AS id, md5(g::text) AS s FROM generate_series(1, :n * 20) g;
CREATE INDEX ON t (s text_pattern_ops);
ANALYZE t;
-- timed, each
SELECT id FROM t WHERE s LIKE left(md5(':i'), 5) || '%';

-- script: hash index; size 100
CREATE TABLE t AS SELECT g AS id, md5(g::text) AS s FROM generate_series(1, :n * 20) g;
ANALYZE t;
-- timed
CREATE INDEX ON t USING hash (s);
-- timed, each
SELECT id FROM t WHERE s = md5(':i');

-- script: BRIN index; size 20
CREATE TABLE t AS SELECT to_timestamp(g) AS at, g AS n FROM generate_series(1, :n * 200) g;
ANALYZE t;
-- timed
CREATE INDEX ON t USING brin (at);
-- timed, each
SELECT sum(n) FROM t WHERE at BETWEEN to_timestamp(:i * 200) AND to_timestamp(:i * 200 + 100);

-- script: GIN of arrays, writes; size 2000
CREATE TABLE t (id int PRIMARY KEY, tags int[]);
CREATE INDEX ON t USING gin (tags);
-- timed
INSERT INTO t SELECT g, ARRAY[g % 7, 100 + g % 101, 1000 + g] FROM generate_series(1, :n) g;

-- script: GIN of arrays, searches; size 100
CREATE TABLE t AS SELECT g AS id, ARRAY[-(g % 3), 1 + g / 10, 1000000 + g] AS tags FROM generate_series(1, :n * 20) g;
CREATE INDEX ON t USING gin (tags);
ANALYZE t;
-- timed, each
SELECT id FROM t WHERE tags @> ARRAY[0, :i];

-- script: GIN of jsonb; size 100
CREATE TABLE t AS SELECT g AS id, jsonb_build_object('kind', g % 3, 'owner', jsonb_build_object('id', g / 10)) AS doc
  FROM generate_series(1, :n * 20) g;
ANALYZE t;
-- timed
CREATE INDEX ON t USING gin (doc);
-- timed, each
SELECT id FROM t WHERE doc @> '{"owner": {"id": :i}}';

-- script: trigrams; size 50
CREATE TABLE t AS SELECT g AS id, left(md5(g::text), 16) AS s FROM generate_series(1, :n * 20) g;
ANALYZE t;
-- timed
CREATE INDEX ON t USING gin (s gin_trgm_ops);
-- timed, each
SELECT id FROM t WHERE s ILIKE '%' || substr(md5(':i'), 3, 8) || '%';

-- script: GiST of ranges; size 100
CREATE TABLE t AS SELECT g AS id, int4range(g, g + 1 + g % 9) AS during FROM generate_series(1, :n * 20) g;
ANALYZE t;
-- timed
CREATE INDEX ON t USING gist (during);
-- timed, each
SELECT id FROM t WHERE during && int4range(:i * 20, :i * 20 + 3);

-- script: join by overlap; size 500
CREATE TABLE t AS SELECT g AS id, int4range(g, g + 3) AS during FROM generate_series(1, :n) g;
CREATE INDEX ON t USING gist (during);
ANALYZE t;
-- timed
SELECT count(*) FROM t a JOIN t b ON a.during && b.during;

-- script: SP-GiST of networks; size 100
CREATE TABLE t AS SELECT g AS id, set_masklen(inet '10.0.0.0' + g * 256, 24) AS net FROM generate_series(1, :n * 20) g;
ANALYZE t;
-- timed
CREATE INDEX ON t USING spgist (net);
-- timed, each
SELECT id FROM t WHERE net >>= inet '10.0.0.7' + :i * 256;

-- script: vector index, build; size 300
CREATE TABLE t AS SELECT g AS id, ARRAY(SELECT sin(g * k) FROM generate_series(1, 32) k)::vector(32) AS v
  FROM generate_series(1, :n) g;
-- timed
CREATE INDEX ON t USING hnsw (v vector_l2_ops);

-- script: vector search after a deletion; size 20
CREATE TABLE t AS SELECT g AS id, ARRAY(SELECT sin(g * k) FROM generate_series(1, 32) k)::vector(32) AS v
  FROM generate_series(1, :n * 40) g;
ALTER TABLE t ADD PRIMARY KEY (id);
CREATE INDEX ON t USING hnsw (v vector_l2_ops);
ANALYZE t;
DELETE FROM t WHERE id > :n * 20;
-- timed, each
SELECT count(*) FROM (SELECT id FROM t ORDER BY v <-> (SELECT v FROM t WHERE id = :i) LIMIT 3) nearest;

-- script: text search, parse; size 500
CREATE TABLE t AS SELECT g AS id, 'The quick foxes were jumping over ' || g || ' lazy dogs near the rivers of w' || g % 97 AS body
  FROM generate_series(1, :n) g;
-- timed
SELECT sum(length(to_tsvector('english', body))) FROM t;

-- script: text search, indexed writes; size 500
CREATE TABLE t (id int PRIMARY KEY, body text, words tsvector GENERATED ALWAYS AS (to_tsvector('english', body)) STORED);
CREATE INDEX ON t USING gin (words);
-- timed
INSERT INTO t SELECT g, 'The quick foxes were jumping over ' || g || ' lazy dogs near w' || g % 97 FROM generate_series(1, :n) g;

-- script: text search, ranks and headlines; size 50
CREATE TABLE t AS SELECT id, body, to_tsvector('english', body) AS words
  FROM (SELECT g AS id, 'The quick foxes were jumping over lazy dogs near w' || g / 10 AS body FROM generate_series(1, :n * 20) g) b;
CREATE INDEX ON t USING gin (words);
ANALYZE t;
-- timed, each
SELECT id, ts_headline('english', body, q) FROM t, websearch_to_tsquery('english', 'fox w:i') q
  WHERE words @@ q ORDER BY ts_rank(words, q) DESC, id LIMIT 5;
