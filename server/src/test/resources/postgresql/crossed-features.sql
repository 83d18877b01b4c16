-- pg_dump reads NULLS NOT DISTINCT of a constraint from pg_index.
CREATE TABLE lockers (a int UNIQUE NULLS NOT DISTINCT, b int UNIQUE);
SELECT indexrelid::regclass::text, indnullsnotdistinct FROM pg_index WHERE indrelid = 'lockers'::regclass ORDER BY 1;
-- A default may be a comparison.
CREATE TABLE switches (id int, lit boolean DEFAULT 1 < 2 NOT NULL);
INSERT INTO switches VALUES (1) RETURNING *;
-- A constant keeps the fields of its interval type.
ALTER TABLE switches ADD delay interval day DEFAULT '3' CHECK (delay < '3 days 1:00');
SELECT pg_get_expr(adbin, adrelid) FROM pg_attrdef WHERE adrelid = 'switches'::regclass ORDER BY adnum;
SELECT pg_get_constraintdef(oid) FROM pg_constraint WHERE conrelid = 'switches'::regclass;
INSERT INTO switches VALUES (2) RETURNING *;
-- Checks are the same whether or not their conversions are written out.
CREATE TABLE fees (k int, s varchar(9) CONSTRAINT named CHECK (s <> ''), n numeric CONSTRAINT paid CHECK (n > 1)) PARTITION BY LIST (k);
CREATE TABLE fees_1 (LIKE fees INCLUDING CONSTRAINTS);
ALTER TABLE fees ATTACH PARTITION fees_1 FOR VALUES IN (1);
CREATE TABLE fees_2 (k int, s varchar(9) CONSTRAINT named CHECK (s <> ''), n numeric CONSTRAINT paid CHECK (n > 2));
ALTER TABLE fees ATTACH PARTITION fees_2 FOR VALUES IN (2);
ALTER TABLE fees_1 ADD CONSTRAINT capped CHECK (n < (9)::numeric);
ALTER TABLE fees ADD CONSTRAINT capped CHECK (n < 9);
INSERT INTO fees VALUES (1, 'a', 1);
ALTER TABLE fees ADD EXCLUDE USING gist (int4range(k, k + 1) WITH &&);
-- A policy with a sub-query leaves the triggers and key checks of its statement alone.
CREATE ROLE crossed_clerk;
CREATE TABLE ceilings AS SELECT 9 AS most;
CREATE TABLE claims (id int UNIQUE DEFERRABLE);
CREATE TABLE claims_seen (id int);
CREATE FUNCTION see_claims() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN INSERT INTO claims_seen SELECT id FROM added; RETURN NULL; END $$;
CREATE TRIGGER see AFTER INSERT ON claims REFERENCING NEW TABLE AS added EXECUTE FUNCTION see_claims();
CREATE FUNCTION pass_claim() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN RETURN NEW; END $$;
CREATE TRIGGER pass BEFORE INSERT ON claims FOR EACH ROW EXECUTE FUNCTION pass_claim();
ALTER TABLE claims ENABLE ROW LEVEL SECURITY;
CREATE POLICY small ON claims USING (id <= (SELECT most FROM ceilings));
GRANT ALL ON ceilings, claims, claims_seen TO crossed_clerk;
SET ROLE crossed_clerk;
INSERT INTO claims VALUES (1), (2);
INSERT INTO claims VALUES (1), (3);
RESET ROLE;
SELECT * FROM claims_seen ORDER BY id;
DROP OWNED BY crossed_clerk;
DROP ROLE crossed_clerk;
