-- section: marking constraints NOT VALID
CREATE TABLE owners (id int PRIMARY KEY);
CREATE TABLE pets (id int PRIMARY KEY, owner int CONSTRAINT fk_owner REFERENCES owners, age int CONSTRAINT born CHECK (age >= 0));
CREATE VIEW marks AS SELECT conrelid::regclass::text AS tab, conname, convalidated FROM pg_constraint WHERE contype IN ('c', 'f') AND connamespace = current_schema::regnamespace ORDER BY 1, 2;
BEGIN;
UPDATE pg_constraint SET convalidated = false WHERE conrelid = 'pets'::regclass AND contype IN ('c', 'f');
SELECT * FROM marks;
ROLLBACK;
SELECT * FROM marks;
UPDATE pg_catalog.pg_constraint c SET convalidated = FALSE WHERE c.conname = 'born' AND conrelid IN (SELECT oid FROM pg_class WHERE relname = 'pets');
UPDATE pg_constraint SET convalidated = false WHERE conname = 'born';
UPDATE pg_constraint SET convalidated = false WHERE conname = 'no such';
DO $$ BEGIN UPDATE pg_constraint SET convalidated = false WHERE missing; EXCEPTION WHEN undefined_column THEN RAISE INFO 'refused'; END $$;
SELECT * FROM marks;
INSERT INTO pets VALUES (1, NULL, -1);
ALTER TABLE pets VALIDATE CONSTRAINT born;
DO $$ DECLARE wanted name := 'fk_owner'; n int; BEGIN UPDATE pg_constraint SET convalidated = false WHERE conname = wanted; GET DIAGNOSTICS n = ROW_COUNT; ASSERT n = 1 AND FOUND; EXECUTE 'UPDATE pg_constraint SET convalidated = false WHERE conname = $1' USING 'born'::name; END $$;
SELECT * FROM marks;
INSERT INTO pets VALUES (1, 7, 1);
ALTER TABLE pets VALIDATE CONSTRAINT born, VALIDATE CONSTRAINT fk_owner;
BEGIN READ ONLY;
UPDATE pg_constraint SET convalidated = false WHERE conname = 'born';
ROLLBACK;
BEGIN;
-- differs: only foreign keys and checks can be marked
UPDATE pg_constraint SET convalidated = false WHERE conname = 'pets_pkey';
ROLLBACK;
BEGIN;
-- differs: every other write of a catalog is refused
UPDATE pg_constraint SET convalidated = true WHERE conname = 'born';
ROLLBACK;
BEGIN;
-- differs: every other write of a catalog is refused
UPDATE pg_constraint SET convalidated = false, condeferrable = true WHERE conname = 'born';
ROLLBACK;
-- section: finding the orphans of fixtures
CREATE PROCEDURE check_keys(narrowing text) LANGUAGE plpgsql AS $$ DECLARE k record; BEGIN FOR k IN SELECT * FROM information_schema.table_constraints WHERE constraint_type = 'FOREIGN KEY' AND table_schema = current_schema ORDER BY table_name DESC LOOP EXECUTE format('UPDATE pg_catalog.pg_constraint SET convalidated=false WHERE conname = ''%1$I'' AND connamespace::regnamespace = ''%2$I''::regnamespace' || narrowing || '; ALTER TABLE %2$I.%3$I VALIDATE CONSTRAINT %1$I;', k.constraint_name, k.table_schema, k.table_name); END LOOP; END $$;
BEGIN;
ALTER TABLE pets DISABLE TRIGGER ALL;
INSERT INTO pets VALUES (1, 7, 1);
ALTER TABLE pets ENABLE TRIGGER ALL;
COMMIT;
ALTER TABLE pets VALIDATE CONSTRAINT fk_owner;
CALL check_keys('');
CALL check_keys(' AND conrelid::regclass = ''%3$I''::regclass');
SELECT * FROM marks;
BEGIN;
INSERT INTO owners VALUES (7);
SAVEPOINT checking;
CALL check_keys('');
RELEASE checking;
COMMIT;
SELECT * FROM marks;
-- section: partitions
CREATE TABLE visits (day int, pet int CONSTRAINT fk_pet REFERENCES pets) PARTITION BY RANGE (day);
CREATE TABLE visits_early PARTITION OF visits FOR VALUES FROM (0) TO (10);
INSERT INTO visits VALUES (1, 1);
CALL check_keys(' AND conrelid::regclass = ''%3$I''::regclass');
SELECT * FROM marks;
ALTER TABLE visits DISABLE TRIGGER ALL;
INSERT INTO visits VALUES (2, 2);
ALTER TABLE visits ENABLE TRIGGER ALL;
CALL check_keys('');
CALL check_keys(' AND conrelid::regclass = ''%3$I''::regclass');
INSERT INTO visits VALUES (3, 3);
ALTER TABLE visits_early DISABLE TRIGGER ALL;
INSERT INTO visits VALUES (4, 4);
ALTER TABLE visits ENABLE TRIGGER ALL;
INSERT INTO visits_early VALUES (5, 5);
SELECT * FROM visits ORDER BY 1;
DROP TABLE visits;
-- section: a table that hides the catalog
CREATE TEMP TABLE pg_constraint AS SELECT oid, convalidated FROM pg_catalog.pg_constraint WHERE conname = 'born';
-- differs: the parser takes the name for that of the catalog
UPDATE pg_constraint SET convalidated = false;
UPDATE pg_temp.pg_constraint SET convalidated = false;
DROP TABLE pg_temp.pg_constraint;
-- section: switching the enforcement instead
BEGIN;
ALTER TABLE pets ALTER CONSTRAINT fk_owner NOT ENFORCED;
INSERT INTO pets VALUES (2, 8, 1);
INSERT INTO owners VALUES (8);
ALTER TABLE pets ALTER CONSTRAINT fk_owner ENFORCED;
COMMIT;
SET session_replication_role = replica;
DELETE FROM owners WHERE id = 8;
RESET session_replication_role;
DO $$ BEGIN EXECUTE 'ALTER TABLE pets ALTER CONSTRAINT fk_owner NOT ENFORCED; ALTER TABLE pets ALTER CONSTRAINT fk_owner ENFORCED'; END $$;
SELECT pg_get_constraintdef(oid), convalidated FROM pg_constraint WHERE conname = 'fk_owner';
INSERT INTO owners VALUES (8);
DO $$ BEGIN EXECUTE 'ALTER TABLE pets ALTER CONSTRAINT fk_owner NOT ENFORCED; ALTER TABLE pets ALTER CONSTRAINT fk_owner ENFORCED'; END $$;
SELECT * FROM marks;
