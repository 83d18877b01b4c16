CREATE EXTENSION pg_trgm;
CREATE EXTENSION bloom;
CREATE SCHEMA side;
COMMENT ON SCHEMA side IS 'a schema';
CREATE TYPE pair AS (a int, b int);
COMMENT ON TYPE pair IS 'a type';
COMMENT ON COLUMN pair.b IS 'a field';
CREATE DOMAIN positive AS int CONSTRAINT above CHECK (VALUE > 0);
COMMENT ON CONSTRAINT above ON DOMAIN positive IS 'a check';
CREATE TYPE mood AS ENUM ('sad');
CREATE CAST (mood AS text) WITH INOUT;
COMMENT ON CAST (mood AS text) IS 'a cast';
CREATE COLLATION side.plain FROM "C";
COMMENT ON COLLATION side.plain IS 'a collation';
CREATE UNLOGGED SEQUENCE tickets AS integer MAXVALUE 99;
COMMENT ON SEQUENCE tickets IS 'a sequence';
CREATE UNLOGGED TABLE t (id serial PRIMARY KEY WITH (fillfactor = 90), n int,
  s text COMPRESSION lz4 DEFAULT 'a' COLLATE "und-x-icu") WITH (fillfactor = 70);
ALTER TABLE t ALTER s SET STORAGE EXTERNAL, ALTER s SET STATISTICS 500,
  ALTER n SET (n_distinct = -0.5), CLUSTER ON t_pkey;
CREATE INDEX by_prefix ON t (lower(s) text_pattern_ops) WITH (deduplicate_items = off);
ALTER INDEX by_prefix ALTER COLUMN 1 SET STATISTICS 20;
CREATE INDEX by_shard ON t USING hash (n) WITH (bucket_count = 4);
CREATE INDEX by_likeness ON t USING gist (s gist_trgm_ops (siglen = 32));
CREATE INDEX by_any ON t USING bloom (id, n) WITH (length = 80);
CREATE STATISTICS agreeing (dependencies) ON id, n FROM t;
COMMENT ON STATISTICS agreeing IS 'statistics';
CREATE TABLE p (k text) PARTITION BY RANGE (k text_pattern_ops);
CREATE INDEX ON p (k text_pattern_ops) WITH (fillfactor = 60);
CREATE TABLE p1 PARTITION OF p DEFAULT WITH (autovacuum_enabled = false);
CREATE VIEW v WITH (security_invoker = on) AS SELECT id FROM t;
CREATE MATERIALIZED VIEW m WITH (fillfactor = 50) AS SELECT id FROM t
