-- A new constraint is checked against each partition's own expression.
CREATE TABLE fee (kind int, base int, due int GENERATED ALWAYS AS (base + 1)) PARTITION BY LIST (kind);
CREATE TABLE plain_fee PARTITION OF fee FOR VALUES IN (1);
CREATE TABLE high_fee (due int GENERATED ALWAYS AS (base * 100), base int, kind int);
ALTER TABLE fee ATTACH PARTITION high_fee FOR VALUES IN (2);
CREATE TABLE other_fee PARTITION OF fee DEFAULT PARTITION BY LIST (kind);
CREATE TABLE waived_fee PARTITION OF other_fee (due GENERATED ALWAYS AS (nullif(base, 5))) DEFAULT;
INSERT INTO fee VALUES (1, 5), (2, 5), (3, 5);
ALTER TABLE fee ADD CHECK (due < 100);
ALTER TABLE fee ADD CONSTRAINT capped CHECK (due < 100) NOT VALID;
ALTER TABLE fee VALIDATE CONSTRAINT capped;
ALTER TABLE fee ALTER due SET NOT NULL;
DELETE FROM fee WHERE kind > 1;
ALTER TABLE fee VALIDATE CONSTRAINT capped;
ALTER TABLE fee ALTER due SET NOT NULL;
-- The parent's expression would give 201 here.
ALTER TABLE fee DROP CONSTRAINT capped;
INSERT INTO fee VALUES (3, 200);
ALTER TABLE fee ADD CHECK (due <= 200);
CREATE TABLE late_fee PARTITION OF fee (due GENERATED ALWAYS AS IDENTITY) FOR VALUES IN (4);
