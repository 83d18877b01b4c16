-- section: DISABLE TRIGGER ALL does not cover a foreign key that is added afterwards
CREATE TABLE accounts (id int PRIMARY KEY);
CREATE TABLE entries (early int REFERENCES accounts, late int, lax int);
ALTER TABLE entries ADD CONSTRAINT lax FOREIGN KEY (lax) REFERENCES accounts NOT ENFORCED;
INSERT INTO accounts VALUES (1), (2), (3);
ALTER TABLE accounts DISABLE TRIGGER ALL;
ALTER TABLE entries DISABLE TRIGGER ALL;
ALTER TABLE entries ADD FOREIGN KEY (late) REFERENCES accounts;
INSERT INTO entries VALUES (9, 1), (2, NULL);
INSERT INTO entries VALUES (1, 9);
DELETE FROM accounts WHERE id = 1;
DELETE FROM accounts WHERE id = 2;
CREATE TABLE notes (account int REFERENCES accounts ON DELETE CASCADE);
INSERT INTO notes VALUES (3);
DELETE FROM accounts WHERE id = 3;
TABLE notes;
ALTER TABLE entries ALTER CONSTRAINT lax ENFORCED;
INSERT INTO entries (lax) VALUES (9);

-- section: other changes leave each key as it is, and the next DISABLE covers all
ALTER TABLE entries DISABLE TRIGGER USER;
ALTER TABLE entries ADD more int;
INSERT INTO entries VALUES (1, 9);
INSERT INTO entries VALUES (8, 1);
ALTER TABLE entries DISABLE TRIGGER ALL;
INSERT INTO entries VALUES (9, 9);
ALTER TABLE entries ENABLE TRIGGER ALL;
INSERT INTO entries VALUES (9, 1);

-- section: partitions
CREATE TABLE parted (early int REFERENCES accounts, late int) PARTITION BY LIST (early);
CREATE TABLE parted_all PARTITION OF parted DEFAULT;
ALTER TABLE parted DISABLE TRIGGER ALL;
ALTER TABLE parted ADD FOREIGN KEY (late) REFERENCES accounts;
INSERT INTO parted VALUES (9, 1);
INSERT INTO parted VALUES (1, 9);
INSERT INTO parted_all VALUES (1, 9);
ALTER TABLE parted DISABLE TRIGGER ALL;
INSERT INTO parted VALUES (1, 9);
