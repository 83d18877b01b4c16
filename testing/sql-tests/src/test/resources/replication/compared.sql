-- One statement text a line. The answers, and the messages that each line causes in publication p,
-- must be those of PostgreSQL. Within a statement, rows change in the order of their keys.
CREATE TYPE mood AS ENUM ('sad', 'glad')
CREATE DOMAIN short AS varchar(5)
CREATE TABLE t (id int PRIMARY KEY, a text, n numeric(8,2), twice int GENERATED ALWAYS AS (id * 2) STORED)
CREATE TABLE typed (id bigint PRIMARY KEY, m mood, ms mood[], s short, at timestamptz, d date, b bytea, j jsonb, u uuid, f float8, ok bool, xs int[], i interval, l pg_lsn, c char(3))
CREATE TABLE keyless (a int, b text)
CREATE TABLE coded (id int PRIMARY KEY, code text NOT NULL, note text)
CREATE UNIQUE INDEX by_code ON coded (code)
CREATE UNIQUE INDEX by_note ON coded (note)
CREATE TABLE part (id int PRIMARY KEY, shown text, secret text)
CREATE VIEW v AS SELECT * FROM t
CREATE SCHEMA s
ALTER PUBLICATION p ADD TABLE t, typed, keyless, coded, part (id, shown) WHERE (id > 10)
INSERT INTO t VALUES (1, 'one', 1.5), (2, NULL, NULL), (3, 'drei ü', -3)
UPDATE t SET a = 'two' WHERE id = 2
DELETE FROM t WHERE id = 1
BEGIN; DELETE FROM t WHERE id = 2; UPDATE t SET n = 0 WHERE id = 3; INSERT INTO t VALUES (4); INSERT INTO coded VALUES (1, 'x', 'y'); COMMIT
BEGIN; INSERT INTO t VALUES (9); ROLLBACK
INSERT INTO typed VALUES (1, 'glad', '{sad}', 'abc', '2024-02-29 12:00:00.5+00', '2024-01-02', '\x00ff', '{"a": [1]}', 'a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11', 0.1, true, '{1,NULL}', '1 day 2 hours', '16/B374D848', 'a')
INSERT INTO keyless VALUES (1, 'a')
UPDATE keyless SET b = 'b'
DELETE FROM keyless
ALTER TABLE keyless REPLICA IDENTITY FULL
UPDATE keyless SET b = 'b'
DELETE FROM keyless
ALTER TABLE coded REPLICA IDENTITY USING INDEX by_note
ALTER TABLE coded REPLICA IDENTITY USING INDEX missing
ALTER TABLE coded REPLICA IDENTITY USING INDEX by_code
ALTER TABLE coded ALTER code DROP NOT NULL
ALTER INDEX by_code RENAME TO code_key
SELECT relname, relreplident, pg_get_replica_identity_index(oid)::text FROM pg_class WHERE relname IN ('t', 'keyless', 'coded', 'v') ORDER BY 1
SELECT indexrelid::regclass::text FROM pg_index WHERE indisreplident
UPDATE coded SET note = 'z'
UPDATE coded SET code = 'w'
DELETE FROM coded
DROP INDEX code_key
DELETE FROM coded
INSERT INTO part VALUES (1, 'out', 's'), (11, 'in', 's')
UPDATE part SET shown = 'new'
DELETE FROM part
ALTER TABLE part DROP COLUMN shown
ALTER TABLE part RENAME COLUMN id TO key
SELECT * FROM pg_publication_tables ORDER BY 1, 2, 3
SELECT prrelid::regclass::text, pg_get_expr(prqual, prrelid), prattrs FROM pg_publication_rel ORDER BY 1
ALTER TABLE t ADD COLUMN extra int DEFAULT 7
UPDATE t SET a = 'after' WHERE id = 3
ALTER TABLE t DROP COLUMN n CASCADE
ALTER TABLE t RENAME TO renamed
ALTER TABLE renamed ALTER extra TYPE bigint
INSERT INTO renamed VALUES (5)
INSERT INTO part VALUES (12, 'still', 's')
TRUNCATE renamed, keyless
BEGIN; TRUNCATE renamed; INSERT INTO renamed VALUES (6); COMMIT
ALTER PUBLICATION p SET (publish = 'insert')
BEGIN; UPDATE renamed SET a = 'unseen'; INSERT INTO renamed VALUES (7); COMMIT
TRUNCATE renamed
ALTER PUBLICATION p SET (publish = 'insert, update, delete, truncate')
ALTER PUBLICATION p ADD TABLES IN SCHEMA s
ALTER PUBLICATION p SET TABLE keyless WHERE (a > 0 AND b <> 'x'), TABLES IN SCHEMA s
INSERT INTO renamed VALUES (8)
INSERT INTO keyless VALUES (-1, 'a')
UPDATE keyless SET a = 1
UPDATE keyless SET a = 2
UPDATE keyless SET b = 'x'
BEGIN; CREATE TABLE s.later (id int PRIMARY KEY); INSERT INTO s.later VALUES (1), (2); COMMIT
CREATE TABLE s.copied AS SELECT g FROM generate_series(1, 3) g
DROP TABLE s.later
ALTER PUBLICATION p DROP TABLES IN SCHEMA s
INSERT INTO s.copied VALUES (4)
-- Partitions.
CREATE TABLE whole (id int PRIMARY KEY, v text) PARTITION BY RANGE (id); CREATE TABLE low PARTITION OF whole FOR VALUES FROM (0) TO (10)
CREATE TABLE high (v text, id int PRIMARY KEY); ALTER TABLE whole ATTACH PARTITION high DEFAULT
ALTER PUBLICATION p ADD TABLE whole WHERE (id > 1)
ALTER PUBLICATION p ADD TABLE whole
SELECT tablename FROM pg_publication_tables ORDER BY 1
INSERT INTO whole VALUES (1, 'a'), (11, 'b')
UPDATE whole SET id = 12 WHERE id = 1
TRUNCATE whole
ALTER PUBLICATION p DROP TABLE whole; ALTER PUBLICATION p SET (publish_via_partition_root); ALTER PUBLICATION p ADD TABLE whole WHERE (id > 1)
SELECT tablename FROM pg_publication_tables ORDER BY 1
INSERT INTO whole VALUES (1, 'a'), (2, 'b'), (11, 'c')
UPDATE high SET v = 'd'
TRUNCATE low
TRUNCATE whole
ALTER PUBLICATION p SET (publish_via_partition_root = false)
DROP TABLE whole
-- The order within a transaction.
CREATE TABLE parent (id int PRIMARY KEY, u int UNIQUE); CREATE TABLE child (id int PRIMARY KEY, parent int REFERENCES parent ON UPDATE CASCADE ON DELETE CASCADE, note text); CREATE TABLE trail (what text)
ALTER TABLE child REPLICA IDENTITY FULL; ALTER PUBLICATION p ADD TABLE parent, child, trail
CREATE PROCEDURE churn() LANGUAGE plpgsql AS $$ BEGIN INSERT INTO parent VALUES (2, 2), (1, 1); INSERT INTO child VALUES (1, 1, 'n'); UPDATE parent SET id = 3 WHERE id = 1; UPDATE parent SET u = u WHERE id = 2; DELETE FROM parent WHERE id = 3; TRUNCATE child, parent; END $$
ALTER PUBLICATION p SET (publish = '')
CALL churn() /* INSERT, UPDATE, DELETE, TRUNCATE */
ALTER PUBLICATION p SET (publish = 'insert')
CALL churn() /* INSERT, UPDATE, DELETE, TRUNCATE */
ALTER PUBLICATION p SET (publish = 'update')
CALL churn() /* INSERT, UPDATE, DELETE, TRUNCATE */
ALTER PUBLICATION p SET (publish = 'delete')
CALL churn() /* INSERT, UPDATE, DELETE, TRUNCATE */
ALTER PUBLICATION p SET (publish = 'truncate')
CALL churn() /* INSERT, UPDATE, DELETE, TRUNCATE */
ALTER PUBLICATION p SET (publish = 'insert, update')
CALL churn() /* INSERT, UPDATE, DELETE, TRUNCATE */
ALTER PUBLICATION p SET (publish = 'insert, delete')
CALL churn() /* INSERT, UPDATE, DELETE, TRUNCATE */
ALTER PUBLICATION p SET (publish = 'insert, truncate')
CALL churn() /* INSERT, UPDATE, DELETE, TRUNCATE */
ALTER PUBLICATION p SET (publish = 'update, delete')
CALL churn() /* INSERT, UPDATE, DELETE, TRUNCATE */
ALTER PUBLICATION p SET (publish = 'update, truncate')
CALL churn() /* INSERT, UPDATE, DELETE, TRUNCATE */
ALTER PUBLICATION p SET (publish = 'delete, truncate')
CALL churn() /* INSERT, UPDATE, DELETE, TRUNCATE */
ALTER PUBLICATION p SET (publish = 'insert, update, delete')
CALL churn() /* INSERT, UPDATE, DELETE, TRUNCATE */
ALTER PUBLICATION p SET (publish = 'insert, update, truncate')
CALL churn() /* INSERT, UPDATE, DELETE, TRUNCATE */
ALTER PUBLICATION p SET (publish = 'insert, delete, truncate')
CALL churn() /* INSERT, UPDATE, DELETE, TRUNCATE */
ALTER PUBLICATION p SET (publish = 'update, delete, truncate')
CALL churn() /* INSERT, UPDATE, DELETE, TRUNCATE */
ALTER PUBLICATION p SET (publish = 'insert, update, delete, truncate')
CALL churn() /* INSERT, UPDATE, DELETE, TRUNCATE */
BEGIN; INSERT INTO parent VALUES (1, 1); SAVEPOINT s; DELETE FROM parent; TRUNCATE trail; ROLLBACK TO s; INSERT INTO parent VALUES (2, 2), (1, 3) ON CONFLICT (id) DO UPDATE SET u = excluded.u; COMMIT
DO $$ BEGIN FOR i IN 1..4 LOOP BEGIN INSERT INTO trail VALUES (i); INSERT INTO parent VALUES (10 + i, i); EXCEPTION WHEN unique_violation THEN NULL; END; END LOOP; END $$
CREATE FUNCTION note() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN INSERT INTO trail VALUES (TG_WHEN || TG_OP); RETURN coalesce(NEW, OLD); END $$
CREATE TRIGGER early BEFORE INSERT OR UPDATE OR DELETE ON child FOR EACH ROW EXECUTE FUNCTION note(); CREATE TRIGGER late AFTER INSERT OR UPDATE OR DELETE ON child FOR EACH ROW EXECUTE FUNCTION note()
BEGIN; INSERT INTO child VALUES (1, 1), (2, 2); UPDATE child SET note = 'x'; DELETE FROM child; COMMIT
BEGIN; INSERT INTO parent VALUES (20, 20); ALTER TABLE parent ADD extra int DEFAULT 5; UPDATE parent SET u = 21 WHERE id = 20; ALTER TABLE parent DROP u; ALTER TABLE parent RENAME TO elder; INSERT INTO elder VALUES (21); COMMIT
BEGIN; INSERT INTO trail VALUES ('sent'); ALTER PUBLICATION p DROP TABLE trail; INSERT INTO trail VALUES ('not sent'); COMMIT
BEGIN; DELETE FROM elder WHERE id = 21; DROP TABLE elder, child, trail; COMMIT
-- A change belongs to a publication as of its place in the transaction.
CREATE TABLE late (id int, v text); CREATE TABLE tree (id int, v text) PARTITION BY LIST (id); ALTER PUBLICATION p ADD TABLE tree; ALTER PUBLICATION p SET (publish_via_partition_root)
BEGIN; INSERT INTO late VALUES (1); ALTER PUBLICATION p ADD TABLE late; INSERT INTO late VALUES (2); COMMIT
BEGIN; ALTER TABLE late ALTER id TYPE bigint USING id * 100; ALTER TABLE late ADD n serial; INSERT INTO late VALUES (3); COMMIT
BEGIN; ALTER PUBLICATION p DROP TABLE late; INSERT INTO late VALUES (4); COMMIT
BEGIN; ALTER PUBLICATION p ADD TABLE late; TRUNCATE late RESTART IDENTITY CASCADE; INSERT INTO late VALUES (5); ALTER PUBLICATION p DROP TABLE late; COMMIT
BEGIN; CREATE TABLE twig AS SELECT 1 AS id, text 'loaded' AS v; ALTER TABLE tree ATTACH PARTITION twig FOR VALUES IN (1); COMMIT
BEGIN; CREATE TABLE brief PARTITION OF tree DEFAULT; INSERT INTO tree VALUES (2); DROP TABLE brief; COMMIT
TRUNCATE twig
DROP TABLE late, tree; ALTER PUBLICATION p SET (publish_via_partition_root = false)
-- A key that is equal but not identical is sent too.
CREATE TABLE scaled (k numeric PRIMARY KEY); ALTER PUBLICATION p ADD TABLE scaled; INSERT INTO scaled VALUES (1.0)
UPDATE scaled SET k = 1.00
DROP TABLE scaled
-- Refusals.
CREATE PUBLICATION p
CREATE PUBLICATION q FOR TABLE nowhere
CREATE PUBLICATION q FOR TABLE part (nothing)
CREATE PUBLICATION q FOR TABLE part (key, key)
CREATE PUBLICATION q FOR TABLE renamed (id, twice)
CREATE PUBLICATION q FOR TABLE part WHERE (key > random())
CREATE PUBLICATION q FOR TABLE part WHERE (key)
CREATE PUBLICATION q FOR TABLE typed WHERE (at < now())
CREATE PUBLICATION q FOR TABLE typed WHERE (m = 'sad')
CREATE PUBLICATION q FOR TABLE part WHERE (key > 1), part
CREATE PUBLICATION q FOR TABLE part (key), TABLES IN SCHEMA s
CREATE PUBLICATION q FOR TABLES IN SCHEMA nowhere
CREATE PUBLICATION q FOR TABLES IN SCHEMA pg_catalog
CREATE PUBLICATION q WITH (publish = 'select')
CREATE PUBLICATION q WITH (colour = 'red')
CREATE PUBLICATION q FOR TABLE part WHERE (shown = 'a')
UPDATE part SET secret = ''
ALTER PUBLICATION q SET TABLE part (shown)
DELETE FROM part
ALTER PUBLICATION q ADD TABLE part
ALTER PUBLICATION q DROP TABLE keyless
ALTER PUBLICATION q RENAME TO p
ALTER TABLE part DROP COLUMN shown CASCADE
SELECT count(*) FROM pg_publication_tables WHERE pubname = 'q'
DROP PUBLICATION q, nowhere
DROP PUBLICATION IF EXISTS q, nowhere
CREATE PUBLICATION everything FOR ALL TABLES WITH (publish = 'insert')
ALTER PUBLICATION everything ADD TABLE part
CREATE ROLE reader REPLICATION
CREATE PUBLICATION owned; ALTER PUBLICATION owned OWNER TO reader
DROP ROLE reader
ALTER ROLE reader RENAME TO consumer
SELECT pubname, pubowner::regrole::text, puballtables, pubinsert, pubupdate, pubtruncate, pubviaroot FROM pg_publication ORDER BY 1
SELECT rolname, rolreplication FROM pg_roles WHERE rolname IN ('massif', 'consumer') ORDER BY 1
DROP OWNED BY consumer; DROP ROLE consumer
SELECT pubname FROM pg_publication ORDER BY 1
SELECT slot_name, plugin, slot_type, database, temporary, active, wal_status, two_phase FROM pg_replication_slots WHERE slot_name = 'text' AND restart_lsn <= confirmed_flush_lsn AND confirmed_flush_lsn <= pg_current_wal_lsn()
SELECT pg_create_logical_replication_slot('text', 'pgoutput')
SELECT pg_create_logical_replication_slot('Not Valid', 'pgoutput')
SELECT pg_drop_replication_slot('nowhere')
SELECT pg_replication_slot_advance('text', '0/1')
SELECT * FROM pg_logical_slot_peek_binary_changes('text', NULL, NULL)
SELECT * FROM pg_logical_slot_peek_binary_changes('text', NULL, NULL, 'proto_version', '1')
SELECT * FROM pg_logical_slot_peek_binary_changes('text', NULL, NULL, 'proto_version', '9', 'publication_names', 'p')
SELECT * FROM pg_logical_slot_peek_binary_changes('text', NULL, NULL, 'proto_version', '1', 'publication_names', 'p,')
SELECT * FROM pg_logical_slot_peek_binary_changes('text', NULL, NULL, 'proto_version', '1', 'publication_names', 'p', 'streaming', 'on')
SELECT * FROM pg_logical_slot_peek_changes('text', NULL, NULL, 'proto_version', '1', 'publication_names', 'p')
SELECT * FROM pg_logical_slot_get_changes('text', NULL, NULL, 'proto_version', '1', 'publication_names', 'p')
SELECT * FROM pg_logical_slot_get_binary_changes('nowhere', NULL, NULL)
SELECT relid::regclass::text FROM pg_get_publication_tables('nowhere')
-- The type pg_lsn.
SELECT '16/b374d848'::pg_lsn, 'FFFFFFFF/0'::pg_lsn - '0/1', '0/10'::pg_lsn + 16, '1/0'::pg_lsn - 1::numeric, pg_typeof('0/0'::pg_lsn)::text
SELECT min(l), max(l), count(DISTINCT l), bool_or(l > '80000000/0') FROM unnest('{0/2,F0000000/0,0/2}'::pg_lsn[]) l
SELECT '1'::pg_lsn
SELECT '0/0'::pg_lsn - 1::numeric
CREATE TABLE offsets (l pg_lsn PRIMARY KEY); INSERT INTO offsets VALUES ('A/0'), ('F0000000/1'), ('2/FF')
SELECT l, l::text FROM offsets WHERE l > '2/0' ORDER BY l DESC
