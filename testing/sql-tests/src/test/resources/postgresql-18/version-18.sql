-- only at version 18
-- section: the reported version
SELECT current_setting('server_version_num')::int / 10000, version() LIKE 'PostgreSQL 18.%';
SELECT setting LIKE '18.%' FROM pg_settings WHERE name = 'server_version';

-- section: key words
SELECT word, catcode FROM pg_get_keywords() WHERE word IN ('json', 'recheck', 'system_user', 'virtual') ORDER BY 1;
CREATE TABLE words ("json" int, "system_user" text, virtual int);
INSERT INTO words VALUES (1, 'json_table', 2), (2, 'json_table', 3), (3, 'keys', 4);
SELECT quote_ident("system_user"), format('%I', "system_user"), count(*) FROM words GROUP BY 1, "system_user" ORDER BY 1;
CREATE INDEX ON words ("json", virtual);
CREATE TABLE "json_value" ();
SELECT indexdef, '"json_value"'::regclass::text FROM pg_indexes WHERE tablename = 'words';

-- section: the texts of views
CREATE VIEW sole AS SELECT "json", "system_user" FROM words WHERE virtual > (SELECT min(w.virtual) FROM words w WHERE w."json" < words."json");
CREATE VIEW swapped AS SELECT "json" AS virtual, virtual AS other FROM words ORDER BY words.virtual DESC;
CREATE VIEW joined AS SELECT a.virtual FROM words a, words b;
CREATE VIEW nested AS WITH w AS (SELECT virtual FROM words) SELECT virtual FROM w;
CREATE VIEW united AS SELECT virtual FROM words UNION SELECT 1;
SELECT viewname, definition FROM pg_views WHERE schemaname = 'public' ORDER BY 1;

-- section: the shape of the catalog
ALTER TABLE words ALTER virtual SET STATISTICS 7;
SELECT attname, attstattarget, pg_typeof(attndims) FROM pg_attribute WHERE attrelid = 'words'::regclass AND attnum > 0 ORDER BY attnum;
SELECT attcacheoff FROM pg_attribute;
SELECT checkpoints_timed FROM pg_stat_bgwriter;
SELECT count(*) FROM pg_stat_checkpointer;
SELECT relallfrozen, relkind FROM pg_class WHERE relname = 'words';
SELECT (c).relkind, (c).relnatts FROM (SELECT c FROM pg_class c WHERE relname = 'words') s;
SELECT type FROM pg_wait_events WHERE name = 'PgSleep';
SELECT 'pg_stat_io'::regclass, 'pg_stat_io'::regtype;
PREPARE two (int) AS SELECT $1, 'a'::text;
PREPARE silent AS DELETE FROM words;
SELECT name, parameter_types, result_types FROM pg_prepared_statements WHERE from_sql ORDER BY 1;
CREATE TABLE counted (id int PRIMARY KEY);
SELECT last_idx_scan FROM pg_stat_user_indexes WHERE relname = 'counted';
