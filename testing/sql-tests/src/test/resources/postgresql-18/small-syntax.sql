-- section: storage and statistics
SET client_min_messages = error;
CREATE TABLE t (id int STORAGE PLAIN PRIMARY KEY, a text STORAGE EXTERNAL COMPRESSION pglz NOT NULL, b text STORAGE DEFAULT, storage text STORAGE main);
ALTER TABLE t ADD c bytea STORAGE main;
SELECT attname, attstorage, attcompression FROM pg_attribute WHERE attrelid = 't'::regclass AND attnum > 0 ORDER BY attnum;
ALTER TABLE t ALTER a SET STORAGE DEFAULT, ALTER id SET STORAGE DEFAULT, ALTER b SET STATISTICS 50, ALTER c SET STATISTICS 60;
ALTER TABLE t ALTER b SET STATISTICS DEFAULT;
SELECT attname, attstorage, nullif(attstattarget::int, -1) FROM pg_attribute WHERE attrelid = 't'::regclass AND attnum > 0 ORDER BY attnum;
ALTER TABLE t SET ACCESS METHOD DEFAULT;
CREATE STATISTICS ON a, b FROM t;
CREATE STATISTICS (ndistinct) ON a, b FROM t;
CREATE STATISTICS ON c, id FROM t;
ALTER STATISTICS t_a_b_stat SET STATISTICS 10;
ALTER STATISTICS t_a_b_stat SET STATISTICS DEFAULT;
SELECT stxname, stxkind, nullif(stxstattarget::int, -1) FROM pg_statistic_ext ORDER BY 1;
-- section: maintenance
CREATE TABLE p (id int STORAGE PLAIN, v text STORAGE MAIN) PARTITION BY RANGE (id) USING heap;
ALTER TABLE p SET ACCESS METHOD heap;
CREATE TABLE p1 PARTITION OF p FOR VALUES FROM (0) TO (10);
SELECT attstorage FROM pg_attribute WHERE attrelid = 'p1'::regclass AND attname = 'v';
INSERT INTO p VALUES (1, 'a'), (2, 'b');
ANALYZE ONLY p;
VACUUM (ANALYZE) ONLY p (id), ONLY (t);
SELECT count(*) FROM pg_stats WHERE tablename = 'p1';
ANALYZE ONLY p1, p *;
SELECT count(*) FROM pg_stats WHERE tablename = 'p1';
VACUUM ONLY missing;
VACUUM (BUFFER_USAGE_LIMIT '512 kB', PROCESS_MAIN false, SKIP_DATABASE_STATS) t;
VACUUM (ONLY_DATABASE_STATS);
ANALYZE (BUFFER_USAGE_LIMIT 0) t;
CLUSTER (VERBOSE false);
REINDEX DATABASE;
-- section: what stays out
-- differs: MassifDB has no XML functions
SELECT xmlserialize(DOCUMENT '<a><b/></a>' AS text INDENT);
-- differs: MassifDB has no event triggers on login
CREATE EVENT TRIGGER greet ON login EXECUTE FUNCTION missing();
