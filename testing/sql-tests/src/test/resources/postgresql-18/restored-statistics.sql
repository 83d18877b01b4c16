-- section: statistics of a dump
CREATE TABLE t (id int PRIMARY KEY, name text, tags int[]) WITH (autovacuum_enabled = off);
CREATE VIEW v AS TABLE t;
SELECT * FROM pg_catalog.pg_restore_relation_stats('version', '180006'::integer, 'schemaname', 'public', 'relname', 't', 'relpages', '40'::integer, 'reltuples', '5000'::real, 'relallvisible', '0'::integer, 'relallfrozen', '0'::integer);
SELECT reltuples FROM pg_class WHERE relname = 't';
SELECT pg_restore_attribute_stats('schemaname', 'public', 'relname', 't', 'attname', 'name', 'inherited', false, 'null_frac', 0.25::real, 'avg_width', 4, 'n_distinct', -0.5::real, 'most_common_vals', '{b,"a b"}'::text, 'most_common_freqs', '{0.25,0.125}'::real[], 'histogram_bounds', '{c,m,z}'::text, 'correlation', 0.5::real);
SELECT pg_restore_attribute_stats('schemaname', 'public', 'relname', 't', 'attnum', 2::smallint, 'inherited', false, 'null_frac', 0.5::real);
SELECT attname, null_frac, n_distinct, most_common_vals::text, most_common_freqs, histogram_bounds::text, correlation FROM pg_stats WHERE tablename = 't';
SELECT pg_restore_attribute_stats('schemaname', 'public', 'relname', 't', 'attname', 'tags', 'inherited', false, 'most_common_vals', '{"{1,2}"}'::text, 'most_common_freqs', '{0.5}'::real[]);
SELECT pg_restore_relation_stats('schemaname', 'public', 'relname', 't_pkey', 'reltuples', 5000::real);
SELECT pg_clear_attribute_stats('public', 't', 'name', false);
SELECT attname FROM pg_stats WHERE tablename = 't';

-- section: wrong statistics
SELECT pg_restore_relation_stats('schemaname', 'public', 'relname', 't', 'reltuples', 7);
SELECT pg_restore_relation_stats('schemaname', 'public', 'relname', 't', 'reltuples', -7::real);
SELECT pg_restore_relation_stats('schemaname', 'public', 'relname', 't', 'nope', 1);
SELECT pg_restore_attribute_stats('schemaname', 'public', 'relname', 't', 'attname', 'id', 'inherited', false, 'histogram_bounds', '{1,x}'::text);
SELECT pg_restore_attribute_stats('schemaname', 'public', 'relname', 't', 'attname', 'id', 'inherited', false, 'most_common_vals', '{1}'::text);
SELECT reltuples FROM pg_class WHERE relname = 't';
SELECT pg_restore_relation_stats('relname', 't');
-- differs: PostgreSQL reports the caller's mistake as an internal error
SELECT pg_restore_relation_stats('schemaname', 'public', 'relname');
-- differs: PostgreSQL reports the caller's mistake as an internal error
SELECT pg_restore_relation_stats('schemaname', 'public', NULL, 't');
-- differs: PostgreSQL reports the caller's mistake as an internal error
SELECT pg_restore_relation_stats('schemaname', 'public', 17, 't');
SELECT pg_restore_relation_stats('schemaname', 'public', 'relname', 'missing');
SELECT pg_restore_relation_stats('schemaname', 'missing', 'relname', 't');
SELECT pg_restore_relation_stats('schemaname', 'public', 'relname', 'v');
SELECT pg_restore_attribute_stats('schemaname', 'public', 'relname', 't', 'attname', 'missing', 'inherited', false);
SELECT pg_restore_attribute_stats('schemaname', 'public', 'relname', 't', 'attname', 'id');
SELECT pg_restore_attribute_stats('schemaname', 'public', 'relname', 't', 'inherited', false);

-- section: who may restore statistics
CREATE ROLE statistician;
SET ROLE statistician;
SELECT pg_restore_relation_stats('schemaname', 'public', 'relname', 't', 'reltuples', 1::real);
SELECT pg_clear_attribute_stats('public', 't', 'id', false);
RESET ROLE;
GRANT MAINTAIN ON t TO statistician;
SET ROLE statistician;
SELECT pg_clear_relation_stats('public', 't');
RESET ROLE;
SELECT reltuples FROM pg_class WHERE relname = 't';
DROP OWNED BY statistician;
DROP ROLE statistician;

-- section: settings of 16 to 18
SET scram_iterations = 1000;
CREATE ROLE quickly_hashed PASSWORD 'secret';
SELECT left(rolpassword, 19) FROM pg_authid WHERE rolname = 'quickly_hashed';
DROP ROLE quickly_hashed;
SET scram_iterations = 0;
SET debug_parallel_query = regress;
SET io_combine_limit = '256kB';
SHOW io_combine_limit;
SET enable_presorted_aggregate = perhaps;
CREATE TEMP TABLE passing (n int);
SELECT pg_restore_relation_stats('schemaname', 'pg_temp', 'relname', 'passing', 'reltuples', 12::real);
