-- The operator class decides which keys are equal
CREATE EXTENSION citext;
CREATE TABLE t (x citext);
CREATE UNIQUE INDEX ON t (x text_ops);
CREATE UNIQUE INDEX ON t (x varchar_pattern_ops DESC);
INSERT INTO t VALUES ('a'), ('A'), ('a') ON CONFLICT DO NOTHING;
SELECT x::text FROM t WHERE x = 'a' ORDER BY 1;
INSERT INTO t VALUES ('A'), ('b'), ('B') ON CONFLICT (x) DO UPDATE SET x = 'again' RETURNING x::text;
CREATE TABLE u (x text, y varchar);
CREATE UNIQUE INDEX ON u (x bpchar_ops);
CREATE UNIQUE INDEX ON u (lower(y) bpchar_pattern_ops);
INSERT INTO u (x) VALUES ('ab'), ('ab ');
INSERT INTO u (y) VALUES ('ab'), ('AB ');
INSERT INTO u VALUES ('ab', 'ab'), ('ac', 'ac');
INSERT INTO u (x) VALUES ('ab ') ON CONFLICT (x) DO NOTHING;
INSERT INTO u (y) VALUES ('AB ') ON CONFLICT (lower(y)) DO NOTHING;
CREATE UNIQUE INDEX ON u (y citext_ops);
CREATE UNIQUE INDEX ON u (y text_pattern_ops);
INSERT INTO u (y) VALUES ('ab') ON CONFLICT (y) DO NOTHING;
CREATE COLLATION ci (provider = icu, locale = 'und-u-ks-level1', deterministic = false);
CREATE UNIQUE INDEX ON u (x COLLATE ci text_pattern_ops);
CREATE MATERIALIZED VIEW unfilled AS TABLE u WITH NO DATA;
CREATE UNIQUE INDEX ON unfilled (x text_pattern_ops);
CREATE TYPE price AS (n numeric);
CREATE TABLE prices (p price);
-- differs: rows are not compared by their bytes
CREATE UNIQUE INDEX ON prices (p record_image_ops);
-- Exclusion constraints and partition keys
CREATE TABLE e (x text, EXCLUDE (x text_pattern_ops WITH =));
-- differs: a class with another equality is refused
CREATE TABLE e2 (x citext, EXCLUDE (x text_ops WITH OPERATOR(pg_catalog.=)));
CREATE TABLE p (x text) PARTITION BY RANGE (x text_pattern_ops);
CREATE TABLE p_rest PARTITION OF p DEFAULT;
CREATE UNIQUE INDEX ON p (x text_pattern_ops);
-- differs: a class with another equality is refused
CREATE TABLE p2 (x citext) PARTITION BY LIST (x text_ops);
-- differs: a class with another order is refused
CREATE TABLE p3 (x text COLLATE "de-x-icu") PARTITION BY RANGE (x text_pattern_ops);
-- A conflict target chooses the index by collation and class
CREATE TABLE both_ways (x text, y citext UNIQUE, n int);
CREATE UNIQUE INDEX ON both_ways (x COLLATE ci);
CREATE UNIQUE INDEX ON both_ways (x COLLATE "C");
CREATE UNIQUE INDEX ON both_ways (y text_pattern_ops);
INSERT INTO both_ways VALUES ('a', 'a', 1);
INSERT INTO both_ways (x) VALUES ('A') ON CONFLICT (x COLLATE "C") DO UPDATE SET n = 2;
INSERT INTO both_ways (y) VALUES ('A') ON CONFLICT (y text_pattern_ops) DO UPDATE SET n = 3;
INSERT INTO both_ways (x) VALUES ('A') ON CONFLICT (x COLLATE ci) DO UPDATE SET n = 4 RETURNING n;
INSERT INTO both_ways (y) VALUES ('A') ON CONFLICT (y) DO UPDATE SET n = 5 RETURNING n;
