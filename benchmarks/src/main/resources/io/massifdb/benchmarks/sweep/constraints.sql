-- script: check and not null; size 4000
CREATE TABLE t (id int PRIMARY KEY, price numeric NOT NULL CHECK (price >= 0), code text NOT NULL CHECK (code ~ '^c[0-9]+$'));
-- timed
INSERT INTO t SELECT g, g / 100.0, 'c' || g FROM generate_series(1, :n) g;

-- script: unique keys; size 4000
CREATE TABLE t (id int PRIMARY KEY, email text UNIQUE, a int, b int, UNIQUE (a, b));
-- timed
INSERT INTO t SELECT g, md5(g::text), g % 100, g / 100 FROM generate_series(1, :n) g;

-- script: deferred unique key; size 4000
CREATE TABLE t (id int PRIMARY KEY, position int UNIQUE DEFERRABLE INITIALLY DEFERRED);
INSERT INTO t SELECT g, g FROM generate_series(1, :n) g;
-- timed
UPDATE t SET position = position + 1;

-- script: foreign key, many rows; size 4000
CREATE TABLE parent (id int PRIMARY KEY);
CREATE TABLE child (id int PRIMARY KEY, parent int REFERENCES parent);
INSERT INTO parent SELECT generate_series(1, :n);
-- timed
INSERT INTO child SELECT g, g * 7919 % :n + 1 FROM generate_series(1, :n) g;

-- script: foreign key, row by row; size 50
CREATE TABLE parent (id int PRIMARY KEY);
CREATE TABLE child (id serial PRIMARY KEY, parent int REFERENCES parent);
INSERT INTO parent SELECT generate_series(1, :n);
-- timed, each
INSERT INTO child (parent) VALUES (:i);

-- script: deferred foreign key; size 100
CREATE TABLE parent (id int PRIMARY KEY);
CREATE TABLE child (id int PRIMARY KEY, parent int REFERENCES parent DEFERRABLE INITIALLY DEFERRED);
-- timed
BEGIN;
-- timed, each
INSERT INTO child VALUES (:i, :i);
INSERT INTO parent VALUES (:i);
-- timed
COMMIT;

-- script: cascading delete; size 1000
CREATE TABLE parent (id int PRIMARY KEY);
CREATE TABLE child (id int PRIMARY KEY, parent int REFERENCES parent ON DELETE CASCADE);
CREATE INDEX ON child (parent);
INSERT INTO parent SELECT generate_series(1, :n);
INSERT INTO child SELECT g, g % :n + 1 FROM generate_series(1, 3 * :n) g;
ANALYZE parent, child;
-- timed
DELETE FROM parent;
-- check
SELECT count(*) FROM child;

-- script: cascading update and set null; size 1000
CREATE TABLE parent (id int PRIMARY KEY);
CREATE TABLE child (id int PRIMARY KEY, parent int REFERENCES parent ON UPDATE CASCADE ON DELETE SET NULL);
CREATE INDEX ON child (parent);
INSERT INTO parent SELECT generate_series(1, :n);
INSERT INTO child SELECT g, g FROM generate_series(1, :n) g;
ANALYZE parent, child;
-- timed
UPDATE parent SET id = -id;
DELETE FROM parent WHERE id % 2 = 0;
-- check
SELECT count(parent), sum(parent) FROM child;

-- script: cascade along a chain; size 100
CREATE TABLE t (id int PRIMARY KEY, previous int REFERENCES t ON DELETE CASCADE);
CREATE INDEX ON t (previous);
INSERT INTO t SELECT g, nullif(g - 1, 0) FROM generate_series(1, :n) g;
-- timed
DELETE FROM t WHERE id = 1;
-- check
SELECT count(*) FROM t;

-- script: delete a tree that refers to itself; size 2000
CREATE TABLE t (id int PRIMARY KEY, parent int REFERENCES t);
CREATE INDEX ON t (parent);
INSERT INTO t SELECT g, nullif(g / 4, 0) FROM generate_series(1, :n) g;
ANALYZE t;
-- timed
DELETE FROM t;

-- script: add a foreign key and a check; size 4000
CREATE TABLE parent AS SELECT g AS id FROM generate_series(1, :n) g;
ALTER TABLE parent ADD PRIMARY KEY (id);
CREATE TABLE child AS SELECT g AS id, g AS parent FROM generate_series(1, :n) g;
-- timed
ALTER TABLE child ADD FOREIGN KEY (parent) REFERENCES parent;
ALTER TABLE child ADD CONSTRAINT positive CHECK (id > 0) NOT VALID;
ALTER TABLE child VALIDATE CONSTRAINT positive;

-- script: exclusion constraint; size 1000
CREATE TABLE t (room int, during int4range, EXCLUDE USING gist (room WITH =, during WITH &&));
-- timed
INSERT INTO t SELECT g % 10, int4range(g, g + 5) FROM generate_series(1, :n) g;

-- script: temporal key; size 1000
CREATE TABLE t (id int, valid daterange, PRIMARY KEY (id, valid WITHOUT OVERLAPS));
-- timed
INSERT INTO t SELECT g / 10, daterange(date '2020-01-01' + g % 10 * 30, date '2020-01-31' + g % 10 * 30)
  FROM generate_series(1, :n) g;

-- script: period foreign key; size 300
CREATE TABLE rate (currency int, valid int4range, PRIMARY KEY (currency, valid WITHOUT OVERLAPS));
CREATE TABLE trade (currency int, valid int4range, FOREIGN KEY (currency, PERIOD valid) REFERENCES rate);
INSERT INTO rate SELECT 1, int4range(g, g + 1) FROM generate_series(1, :n) g;
ANALYZE rate;
-- timed
INSERT INTO trade SELECT currency, valid FROM rate;

-- script: delete periods that nothing refers to; size 300
CREATE TABLE rate (currency int, valid int4range, PRIMARY KEY (currency, valid WITHOUT OVERLAPS));
CREATE TABLE trade (currency int, valid int4range, FOREIGN KEY (currency, PERIOD valid) REFERENCES rate);
CREATE INDEX ON trade USING gist (currency, valid);
INSERT INTO rate SELECT g % 3, int4range(g, g + 1) FROM generate_series(1, :n) g;
INSERT INTO trade SELECT currency, valid FROM rate WHERE lower(valid) % 2 = 0;
ANALYZE rate, trade;
-- timed
DELETE FROM rate WHERE lower(valid) % 2 = 1;

-- script: domains and generated columns; size 4000
CREATE DOMAIN quantity AS int CHECK (VALUE > 0);
CREATE TABLE t (id int GENERATED ALWAYS AS IDENTITY PRIMARY KEY, amount quantity,
  twice int GENERATED ALWAYS AS (amount * 2) STORED, half int GENERATED ALWAYS AS (id / 2));
-- timed
INSERT INTO t (amount) SELECT generate_series(1, :n);
SELECT sum(twice), sum(half) FROM t;
