-- only at version 18
CREATE VIEW listed AS SELECT conrelid::regclass::text AS rel, conname, contype, convalidated, conenforced, conperiod, conislocal, coninhcount, connoinherit, conkey, pg_get_constraintdef(oid) AS def, obj_description(oid, 'pg_constraint') AS remark FROM pg_constraint WHERE connamespace = 'public'::regnamespace;

-- section: NOT NULL
CREATE TABLE t (id serial PRIMARY KEY, gone int NOT NULL, a int NOT NULL CONSTRAINT t_a_not_null CHECK (a > 0), b int CONSTRAINT given NOT NULL NO INHERIT, "C c" int);
ALTER TABLE t DROP COLUMN gone, ADD NOT NULL "C c" NOT VALID;
COMMENT ON CONSTRAINT t_id_not_null ON t IS 'of the key';
ALTER TABLE t DROP CONSTRAINT t_a_not_null;
ALTER TABLE t ADD CONSTRAINT t_id_not_null CHECK (true);
ALTER TABLE t ADD COLUMN d int CONSTRAINT given NOT NULL;
ALTER TABLE t ADD COLUMN d int CONSTRAINT d_given NOT NULL DEFAULT 1;
ALTER TABLE t RENAME TO u;
SELECT * FROM listed WHERE rel = 'u' ORDER BY 2;
SELECT conrelid::regclass FROM pg_constraint WHERE conname = 't_id_not_null';
SELECT attname, attnotnull FROM pg_attribute WHERE attrelid = 'u'::regclass AND attnum > 0 AND NOT attisdropped ORDER BY attnum;
SELECT relchecks FROM pg_class WHERE oid = 'u'::regclass;
SELECT constraint_name, constraint_type, enforced::text FROM information_schema.table_constraints WHERE table_name = 'u' ORDER BY 1;
SELECT constraint_name, check_clause FROM information_schema.check_constraints WHERE constraint_schema = 'public' ORDER BY 1;
SELECT constraint_name, column_name FROM information_schema.constraint_column_usage WHERE table_name = 'u' ORDER BY 1;
SELECT column_name, is_nullable::text FROM information_schema.columns WHERE table_name = 'u' ORDER BY ordinal_position;
SELECT pg_describe_object(classid, objid, 0), refobjsubid, deptype FROM pg_depend WHERE classid = 'pg_constraint'::regclass AND refobjid = 'u'::regclass ORDER BY 1;
CREATE TABLE copied (LIKE u INCLUDING COMMENTS);
SELECT * FROM listed WHERE rel = 'copied' ORDER BY 2;
ALTER TABLE copied DROP CONSTRAINT IF EXISTS t_id_not_null;
INSERT INTO copied VALUES (NULL, 1, 1, 1, 1);
CREATE TABLE twice (a int CONSTRAINT x NOT NULL, b int CONSTRAINT x NOT NULL);
-- differs: PostgreSQL reports the two names as an internal error
CREATE TABLE twice (a int CONSTRAINT x NOT NULL CONSTRAINT y NOT NULL);

-- section: partitions
CREATE TABLE p (k int NOT NULL, v int, w int) PARTITION BY LIST (k);
CREATE TABLE p1 PARTITION OF p FOR VALUES IN (1, 3) PARTITION BY LIST (k);
CREATE TABLE p11 PARTITION OF p1 (w NOT NULL) FOR VALUES IN (1);
CREATE TABLE p2 (k int NOT NULL, v int, w int);
ALTER TABLE p ATTACH PARTITION p2 FOR VALUES IN (2);
ALTER TABLE p ADD CONSTRAINT v_given NOT NULL v NOT VALID;
ALTER TABLE p ADD COLUMN x int NOT NULL, ADD COLUMN y int CONSTRAINT y_given NOT NULL;
ALTER TABLE p RENAME CONSTRAINT v_given TO v_renamed;
ALTER TABLE p2 VALIDATE CONSTRAINT v_renamed;
ALTER TABLE p RENAME k TO key;
SELECT * FROM listed WHERE rel LIKE 'p%' ORDER BY 1, 2;
ALTER TABLE p DETACH PARTITION p2;
ALTER TABLE p DROP CONSTRAINT v_renamed;
SELECT rel, conname, conislocal FROM listed WHERE rel LIKE 'p%' ORDER BY 1, 2;

-- section: domains
CREATE DOMAIN plain AS int NOT NULL;
CREATE DOMAIN named AS int CONSTRAINT present NOT NULL;
CREATE DOMAIN above AS plain;
COMMENT ON CONSTRAINT present ON DOMAIN named IS 'always';
SELECT contypid::regtype::text, conname, contype, conenforced, pg_get_constraintdef(oid), obj_description(oid, 'pg_constraint') FROM pg_constraint WHERE contypid <> 0 AND connamespace = 'public'::regnamespace ORDER BY 1;
SELECT domain_name, constraint_name FROM information_schema.domain_constraints WHERE domain_schema = 'public' ORDER BY 1;

-- section: temporal keys and NOT ENFORCED
CREATE TABLE term (id int4range, during daterange, code int4range, PRIMARY KEY (id, during WITHOUT OVERLAPS), UNIQUE (code, during WITHOUT OVERLAPS) DEFERRABLE);
CREATE TABLE termed (id int4range, during daterange CHECK (NOT upper_inf(during)) NOT ENFORCED, FOREIGN KEY (id, PERIOD during) REFERENCES term NOT ENFORCED);
SELECT * FROM listed WHERE rel LIKE 'term%' ORDER BY 1, 2;
SELECT indexrelid::regclass::text, indisunique, indisprimary, indisexclusion, pg_get_indexdef(indexrelid) FROM pg_index WHERE indrelid = 'term'::regclass ORDER BY 1;
SELECT constraint_name, constraint_type, enforced::text FROM information_schema.table_constraints WHERE table_name LIKE 'term%' ORDER BY 1;
SELECT check_clause FROM information_schema.check_constraints WHERE constraint_name = 'termed_during_check';
SELECT constraint_name, column_name, position_in_unique_constraint FROM information_schema.key_column_usage WHERE table_name LIKE 'term%' ORDER BY 1, 2;
