-- PostgreSQL 15 forgets the name of a NOT NULL, so a program may use it again.
CREATE TABLE forgot (a int CONSTRAINT nn NOT NULL, b int CONSTRAINT nn NOT NULL, c int CONSTRAINT one NOT NULL CONSTRAINT two NOT NULL, d int NOT NULL, CONSTRAINT one CHECK (c > 0));
ALTER TABLE forgot DROP CONSTRAINT IF EXISTS nn, DROP CONSTRAINT IF EXISTS forgot_d_not_null;
INSERT INTO forgot VALUES (NULL, 1, 1, 1);
INSERT INTO forgot VALUES (1, 1, 1, NULL);
ALTER TABLE forgot ADD CONSTRAINT forgot_d_not_null CHECK (d IS NOT NULL) NOT VALID;
ALTER TABLE forgot VALIDATE CONSTRAINT forgot_d_not_null;
ALTER TABLE forgot DROP CONSTRAINT forgot_d_not_null;
ALTER TABLE forgot ADD CONSTRAINT nn UNIQUE (a);
ALTER TABLE forgot RENAME CONSTRAINT one TO forgot_b_not_null;
ALTER TABLE forgot ADD COLUMN e int CONSTRAINT nn NOT NULL DEFAULT 1;
SELECT conname, contype FROM pg_constraint WHERE conrelid = 'forgot'::regclass ORDER BY 1;
SELECT attname FROM pg_attribute WHERE attrelid = 'forgot'::regclass AND attnum > 0 AND attnotnull ORDER BY 1;
CREATE TABLE forgot_tree (k int CONSTRAINT k_given NOT NULL) PARTITION BY LIST (k);
CREATE TABLE forgot_leaf PARTITION OF forgot_tree (CONSTRAINT k_given CHECK (k > 0)) FOR VALUES IN (1);
ALTER TABLE forgot_tree ADD CONSTRAINT forgot_tree_k_not_null CHECK (k < 9);
CREATE TABLE forgot_like (LIKE forgot_tree, CONSTRAINT k_given UNIQUE (k));
CREATE DOMAIN forgot_domain AS int CONSTRAINT nn NOT NULL CONSTRAINT nn CHECK (VALUE > 0);
ALTER DOMAIN forgot_domain DROP CONSTRAINT IF EXISTS forgot_domain_not_null;
ALTER DOMAIN forgot_domain ADD CONSTRAINT forgot_domain_not_null CHECK (VALUE < 9);
SELECT NULL::forgot_domain;
-- The new key words remain names.
CREATE TABLE forgot_words (period int, enforced int, PRIMARY KEY (enforced, period), FOREIGN KEY (enforced, period) REFERENCES forgot_words (enforced, period));
DROP TABLE forgot, forgot_tree, forgot_like, forgot_words;
DROP DOMAIN forgot_domain;
