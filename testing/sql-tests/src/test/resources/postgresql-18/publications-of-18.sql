-- only at version 18
-- section: generated columns in publications
CREATE TABLE t (id int PRIMARY KEY, a int, s int GENERATED ALWAYS AS (a * 2) STORED, v int GENERATED ALWAYS AS (a * 3));
CREATE PUBLICATION plain FOR TABLE t WHERE (v > 0) WITH (publish = 'insert');
CREATE PUBLICATION stored FOR TABLE t WITH (publish_generated_columns = stored);
CREATE PUBLICATION listed FOR TABLE t (id, s) WITH (publish_generated_columns = none);
CREATE PUBLICATION unlisted FOR TABLE t (id, a) WITH (publish_generated_columns = 'STORED');
CREATE PUBLICATION bad FOR TABLE t (id, v);
CREATE PUBLICATION bad WITH (publish_generated_columns = virtual);
CREATE PUBLICATION bad WITH (publish_generated_columns);
SELECT pubname, pubgencols FROM pg_publication ORDER BY pubname;
SELECT pubname, attnames FROM pg_publication_tables ORDER BY pubname;
-- differs: the filter keeps the name of the virtual column, where PostgreSQL shows its expression
SELECT rowfilter FROM pg_publication_tables WHERE pubname = 'plain';
SELECT pubname, attrs FROM pg_publication, pg_get_publication_tables(pubname::text) ORDER BY pubname;
ALTER PUBLICATION stored SET (publish_generated_columns = none);
SELECT attnames FROM pg_publication_tables WHERE pubname = 'stored';
DROP PUBLICATION plain, stored, listed, unlisted;
-- A subscriber must get all columns of the replica identity.
CREATE TABLE k (a int, s int GENERATED ALWAYS AS (a * 2) STORED PRIMARY KEY);
CREATE PUBLICATION keyed FOR TABLE k, t;
UPDATE k SET a = 1;
DELETE FROM k;
ALTER PUBLICATION keyed SET (publish_generated_columns = stored);
UPDATE k SET a = 1;
UPDATE t SET a = 1;
ALTER TABLE t REPLICA IDENTITY FULL;
UPDATE t SET a = 1;
DROP PUBLICATION keyed;
CREATE TABLE f (id int PRIMARY KEY, a int, of_key int GENERATED ALWAYS AS (id * 2), other int GENERATED ALWAYS AS (a * 2));
CREATE PUBLICATION filtered FOR TABLE f WHERE (of_key > 0);
UPDATE f SET a = 1;
ALTER PUBLICATION filtered SET TABLE f WHERE (other > 0);
UPDATE f SET a = 1;
DROP PUBLICATION filtered;
-- section: options of subscriptions
CREATE SUBSCRIPTION options_of_18 CONNECTION 'dbname=none' PUBLICATION p WITH (connect = false, slot_name = NONE, origin = none, password_required = false, run_as_owner = false, failover = false);
SELECT substream, suborigin, subpasswordrequired, subrunasowner, subfailover FROM pg_subscription WHERE subname = 'options_of_18';
ALTER SUBSCRIPTION options_of_18 SET (origin = any, streaming = off, password_required = true);
SELECT substream, suborigin, subpasswordrequired, subrunasowner, subfailover FROM pg_subscription WHERE subname = 'options_of_18';
ALTER SUBSCRIPTION options_of_18 SET (origin = some);
ALTER SUBSCRIPTION options_of_18 SET (streaming = sideways);
ALTER SUBSCRIPTION options_of_18 SET (failover = false);
-- differs: changes are always applied as the owner of their table
ALTER SUBSCRIPTION options_of_18 SET (run_as_owner = true);
DROP SUBSCRIPTION options_of_18;
