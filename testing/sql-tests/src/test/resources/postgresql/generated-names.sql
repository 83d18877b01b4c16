-- Names that DDL makes up, cut to 63 bytes part by part
CREATE TABLE a_table_with_a_name_that_is_long_enough_to_be_cut_somewhere (a_column_with_a_name_that_is_also_long_enough serial PRIMARY KEY, b int UNIQUE CHECK (b > 0) CHECK (b < 100), c int REFERENCES a_table_with_a_name_that_is_long_enough_to_be_cut_somewhere, CHECK (b < c), UNIQUE (a_column_with_a_name_that_is_also_long_enough, b, c));
CREATE INDEX ON a_table_with_a_name_that_is_long_enough_to_be_cut_somewhere (a_column_with_a_name_that_is_also_long_enough);
CREATE INDEX ON a_table_with_a_name_that_is_long_enough_to_be_cut_somewhere (a_column_with_a_name_that_is_also_long_enough);
CREATE INDEX ON a_table_with_a_name_that_is_long_enough_to_be_cut_somewhere (b) INCLUDE (c);
ALTER TABLE a_table_with_a_name_that_is_long_enough_to_be_cut_somewhere ADD another_column_with_a_name_that_is_long bigserial, ADD UNIQUE (c), ADD FOREIGN KEY (c) REFERENCES a_table_with_a_name_that_is_long_enough_to_be_cut_somewhere (b);
ALTER TABLE a_table_with_a_name_that_is_long_enough_to_be_cut_somewhere ADD yet_another_column_with_a_long_name int NOT NULL;
ALTER TABLE a_table_with_a_name_that_is_long_enough_to_be_cut_somewhere ALTER yet_another_column_with_a_long_name ADD GENERATED ALWAYS AS IDENTITY;
CREATE TABLE "größenänderungsübersichtsprüfungsverzeichnisüberblick" ("äußerstübergrößenmäßigeänderungsschlüssel" serial UNIQUE);
CREATE DOMAIN a_domain_with_a_name_that_is_long_enough_to_be_cut_somewhere_x AS int CHECK (VALUE > 0) CHECK (VALUE < 9);
SELECT relname::text FROM pg_class WHERE relnamespace = current_schema()::regnamespace ORDER BY relname::text COLLATE "C";
SELECT conname::text FROM pg_constraint WHERE connamespace = current_schema()::regnamespace ORDER BY conname::text COLLATE "C";
INSERT INTO a_table_with_a_name_that_is_long_enough_to_be_cut_somewhere (b) VALUES (5) RETURNING *;
-- serial is no type
ALTER TABLE a_table_with_a_name_that_is_long_enough_to_be_cut_somewhere ALTER b TYPE serial;
ALTER TABLE a_table_with_a_name_that_is_long_enough_to_be_cut_somewhere ALTER b SET DATA TYPE bigserial;
-- a name in pg_temp makes a relation temporary
CREATE TABLE pg_temp.scratch (id serial PRIMARY KEY);
CREATE TABLE pg_temp.copied AS SELECT 1 AS one;
CREATE SEQUENCE pg_temp.counter;
CREATE VIEW pg_temp.seen AS SELECT * FROM scratch;
INSERT INTO scratch DEFAULT VALUES;
SELECT *, nextval('counter') FROM seen, copied;
SELECT relname::text, relpersistence::text FROM pg_class WHERE relname IN ('scratch', 'copied', 'counter', 'seen') AND pg_table_is_visible(oid) ORDER BY 1;
DROP TABLE scratch, copied CASCADE;
DROP SEQUENCE counter;
