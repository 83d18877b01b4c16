-- The constraints that PostgreSQL 15 lacks, with rows that only they allow.
CREATE EXTENSION btree_gist;
CREATE TABLE price (item int, valid int4range, PRIMARY KEY (item, valid WITHOUT OVERLAPS)) PARTITION BY LIST (item);
CREATE TABLE price1 PARTITION OF price DEFAULT;
CREATE TABLE offer (id int PRIMARY KEY, item int, valid int4range, note text, replaces int REFERENCES offer NOT ENFORCED,
  CHECK (id > 0) NOT ENFORCED, UNIQUE (id, valid WITHOUT OVERLAPS), FOREIGN KEY (item, PERIOD valid) REFERENCES price);
CREATE TABLE visit (room int, during int4range, offer int, EXCLUDE USING gist (room WITH =, during WITH &&)) PARTITION BY LIST (room);
CREATE TABLE visit1 PARTITION OF visit DEFAULT;
INSERT INTO price VALUES (1, '[0,10)'), (1, '[10,20)');
INSERT INTO offer VALUES (-1, 1, '[5,15)', NULL, 99);
INSERT INTO visit VALUES (1, NULL, 99);
ALTER TABLE offer ADD CONSTRAINT noted NOT NULL note NOT VALID;
ALTER TABLE visit ADD CONSTRAINT timed NOT NULL during NOT VALID, ADD FOREIGN KEY (offer) REFERENCES offer NOT VALID;
COMMENT ON CONSTRAINT noted ON offer IS 'from now on';
