-- section: definitions
CREATE SCHEMA audit;
CREATE FUNCTION note() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN NEW; END';
CREATE FUNCTION audit."Log"() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN NULL; END';
CREATE TABLE item(id int PRIMARY KEY DEFERRABLE, gone int, v int, "Name" varchar(9), n int UNIQUE DEFERRABLE INITIALLY DEFERRED, words tsvector);
ALTER TABLE item DROP gone;
CREATE TABLE audit.other(id int PRIMARY KEY);
CREATE VIEW shown AS SELECT DISTINCT v FROM item;
CREATE TRIGGER plain BEFORE DELETE OR INSERT OR UPDATE ON item FOR EACH ROW EXECUTE FUNCTION note();
CREATE TRIGGER "With Arguments" AFTER UPDATE OF "Name", v ON item FOR EACH ROW WHEN (OLD.* IS DISTINCT FROM NEW.* AND NEW."Name" <> 'it''s') EXECUTE PROCEDURE audit."Log"('it''s', 01, 1.5, word, '', 'a\b');
CREATE TRIGGER tables AFTER UPDATE ON item REFERENCING NEW TABLE "New" OLD TABLE o EXECUTE FUNCTION note();
CREATE TRIGGER emptied BEFORE TRUNCATE ON item WHEN (pg_trigger_depth() < 1) EXECUTE FUNCTION note();
CREATE TRIGGER indexed BEFORE INSERT ON item FOR EACH ROW EXECUTE FUNCTION tsvector_update_trigger(words, 'pg_catalog.english', "Name");
CREATE CONSTRAINT TRIGGER late AFTER INSERT ON item FROM audit.other INITIALLY DEFERRED FOR EACH ROW WHEN (NEW.v IN (1, 2)) EXECUTE FUNCTION note();
CREATE CONSTRAINT TRIGGER soon AFTER DELETE ON audit.other FOR EACH ROW EXECUTE FUNCTION note();
CREATE TRIGGER instead INSTEAD OF INSERT OR DELETE ON shown FOR EACH ROW EXECUTE FUNCTION note();
ALTER TABLE item DISABLE TRIGGER plain, ENABLE REPLICA TRIGGER tables, ENABLE ALWAYS TRIGGER emptied;
COMMENT ON TRIGGER plain ON item IS 'does nothing';
COMMENT ON TRIGGER instead ON shown IS 'of a view';
ALTER TABLE item ENABLE ROW LEVEL SECURITY;
CREATE POLICY own ON item FOR UPDATE USING ("Name" = current_user) WITH CHECK (v IN (SELECT id FROM audit.other));
COMMENT ON POLICY own ON item IS 'a policy';
SELECT pg_get_triggerdef(oid), pg_get_triggerdef(oid, true) FROM pg_trigger WHERE NOT tgisinternal ORDER BY tgname;
SELECT pg_get_triggerdef(0);
-- section: pg_trigger
SELECT tgname, tgrelid::regclass, tgfoid::regproc, tgtype, tgenabled, tgconstrrelid::regclass, tgdeferrable, tginitdeferred, tgnargs, tgattr, tgargs, tgqual IS NULL, tgoldtable, tgnewtable FROM pg_trigger WHERE NOT tgisinternal ORDER BY 1;
SELECT tgname, obj_description(oid, 'pg_trigger') FROM pg_trigger WHERE NOT tgisinternal ORDER BY 1;
SELECT tgname, proname FROM pg_trigger JOIN pg_proc p ON p.oid = tgfoid WHERE NOT tgisinternal AND tgname <> 'indexed' ORDER BY 1;
SELECT conname, contype, condeferrable, condeferred, pg_get_constraintdef(c.oid) FROM pg_trigger JOIN pg_constraint c ON c.oid = tgconstraint WHERE NOT tgisinternal ORDER BY 1;
SELECT relname, relhastriggers FROM pg_class WHERE relname IN ('item', 'other', 'shown') ORDER BY 1;
SELECT tablename, hastriggers FROM pg_tables WHERE tablename IN ('item', 'other') ORDER BY 1;
-- section: information schema
SELECT trigger_schema, trigger_name, event_manipulation, event_object_table, action_order, action_condition, action_statement, action_orientation, action_timing, action_reference_old_table, action_reference_new_table FROM information_schema.triggers ORDER BY 2, 3;
SELECT trigger_name, event_object_table, event_object_column FROM information_schema.triggered_update_columns ORDER BY 1, 3;
SELECT is_insertable_into::text, is_trigger_insertable_into::text, is_trigger_updatable::text, is_trigger_deletable::text FROM information_schema.views WHERE table_name = 'shown';
SELECT constraint_name, constraint_type, is_deferrable::text, initially_deferred::text FROM information_schema.table_constraints WHERE table_name = 'item' AND constraint_type <> 'CHECK' ORDER BY 1;
-- section: conditions
CREATE TABLE "odd new WHERE x"(id int, "new" numeric, j json);
CREATE FUNCTION mark() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN NEW.id := NEW.id + 1; RETURN NEW; END';
CREATE TRIGGER odd BEFORE UPDATE ON "odd new WHERE x" FOR EACH ROW WHEN (OLD.* *<> NEW.*) EXECUTE FUNCTION mark();
SELECT pg_get_triggerdef(oid) FROM pg_trigger WHERE tgname = 'odd';
INSERT INTO "odd new WHERE x" VALUES (1, 1.0, '{}');
UPDATE "odd new WHERE x" SET new = 1.0, j = '{}' RETURNING id;
UPDATE "odd new WHERE x" SET new = 1.00 RETURNING id;
SELECT a *= b, a *= a, a *<> b FROM (VALUES (1.0, NULL::int)) a, (VALUES (1.00, NULL::int)) b;
SELECT a *= b FROM (VALUES (1, 2)) a, (VALUES (1, 'x')) b;
SELECT a *= b FROM (VALUES (1, 2)) a, (VALUES (1)) b;
-- section: clones
CREATE TABLE whole(id int) PARTITION BY LIST (id);
CREATE TABLE part PARTITION OF whole DEFAULT;
CREATE TRIGGER cloned BEFORE INSERT ON whole FOR EACH ROW EXECUTE FUNCTION note();
CREATE OR REPLACE TRIGGER cloned BEFORE INSERT ON part FOR EACH ROW EXECUTE FUNCTION mark();
-- section: the running statement
CREATE TABLE audited(by_statement bool);
CREATE FUNCTION stamp() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN NEW.by_statement := (SELECT current_query() LIKE '%INSERT INTO audited%'); RETURN NEW; END $$;
CREATE TRIGGER stamp BEFORE INSERT ON audited FOR EACH ROW EXECUTE FUNCTION stamp();
INSERT INTO audited DEFAULT VALUES RETURNING *, current_query() LIKE '%RETURNING%' AS direct;
-- section: moddatetime
CREATE TABLE dated(id int, zoned timestamptz, plain timestamp);
CREATE TRIGGER zoned BEFORE UPDATE ON dated FOR EACH ROW EXECUTE FUNCTION moddatetime(zoned);
CREATE EXTENSION moddatetime SCHEMA audit;
CREATE TRIGGER zoned BEFORE UPDATE ON dated FOR EACH ROW EXECUTE FUNCTION audit.moddatetime(zoned);
CREATE TRIGGER plain BEFORE UPDATE ON dated FOR EACH ROW EXECUTE FUNCTION audit.moddatetime('plain');
SELECT pg_get_triggerdef(oid) FROM pg_trigger WHERE tgname = 'zoned';
INSERT INTO dated VALUES (1) RETURNING *;
UPDATE dated SET id = 2 RETURNING zoned = now() AS zoned, plain = localtimestamp AS plain;
CREATE OR REPLACE TRIGGER plain BEFORE UPDATE ON dated FOR EACH ROW EXECUTE FUNCTION audit.moddatetime(id);
UPDATE dated SET id = 3;
CREATE OR REPLACE TRIGGER plain BEFORE UPDATE ON dated FOR EACH ROW EXECUTE FUNCTION audit.moddatetime(lost);
UPDATE dated SET id = 3;
DROP EXTENSION moddatetime;
DROP EXTENSION moddatetime CASCADE;
SELECT count(*) FROM pg_trigger WHERE tgrelid = 'dated'::regclass;
