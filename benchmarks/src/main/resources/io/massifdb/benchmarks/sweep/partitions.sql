-- script: create partitions; size 20
CREATE TABLE t (id int PRIMARY KEY, n int) PARTITION BY RANGE (id);
CREATE INDEX ON t (n);
-- timed, each
CREATE TABLE t:i PARTITION OF t FOR VALUES FROM (:i * 100) TO (:i * 100 + 100);

-- script: attach and detach; size 10
CREATE TABLE t (id int PRIMARY KEY, n int) PARTITION BY RANGE (id);
-- set-up, each
CREATE TABLE t:i (LIKE t INCLUDING ALL);
INSERT INTO t:i SELECT :i * 100 + g, g FROM generate_series(0, 99) g;
-- timed, each
ALTER TABLE t ATTACH PARTITION t:i FOR VALUES FROM (:i * 100) TO (:i * 100 + 100);
-- timed, each
ALTER TABLE t DETACH PARTITION t:i;

-- script: route rows by hash; size 4000
CREATE TABLE t (id int PRIMARY KEY, n int) PARTITION BY HASH (id);
DO $$ BEGIN
    FOR k IN 0..7 LOOP EXECUTE format('CREATE TABLE t%s PARTITION OF t FOR VALUES WITH (MODULUS 8, REMAINDER %s)', k, k); END LOOP;
  END $$;
-- timed
INSERT INTO t SELECT g, g FROM generate_series(1, :n) g;
SELECT sum(n) FROM t;

-- script: move rows between partitions; size 2000
CREATE TABLE t (id int, state text, PRIMARY KEY (id, state)) PARTITION BY LIST (state);
CREATE TABLE open PARTITION OF t FOR VALUES IN ('open');
CREATE TABLE others PARTITION OF t DEFAULT;
INSERT INTO t SELECT g, 'open' FROM generate_series(1, :n) g;
-- timed
UPDATE t SET state = 'closed';

-- script: prune among many partitions; size 20
CREATE TABLE t (id int PRIMARY KEY, n int) PARTITION BY RANGE (id);
-- set-up, each
CREATE TABLE t:i PARTITION OF t FOR VALUES FROM (:i * 100) TO (:i * 100 + 100);
-- timed, each
INSERT INTO t VALUES (:i * 100, 0);
UPDATE t SET n = n + 1 WHERE id = :i * 100;
SELECT n FROM t WHERE id = :i * 100;

-- script: query all of many partitions; size 20
CREATE TABLE t (id int PRIMARY KEY, n int) PARTITION BY RANGE (id);
CREATE INDEX ON t (n);
-- set-up, each
CREATE TABLE t:i PARTITION OF t FOR VALUES FROM (:i * 100) TO (:i * 100 + 100);
-- set-up
INSERT INTO t SELECT g, g % 50 FROM generate_series(100, :n * 100 + 99) g;
ANALYZE t;
-- timed
SELECT n, count(*) FROM t GROUP BY n;
SELECT id FROM t WHERE n = 7 ORDER BY id DESC LIMIT 5;
SELECT count(*) FROM t a JOIN t b USING (id);

-- script: alter a table with many partitions; size 20
CREATE TABLE t (id int PRIMARY KEY, n int) PARTITION BY RANGE (id);
-- set-up, each
CREATE TABLE t:i PARTITION OF t FOR VALUES FROM (:i * 100) TO (:i * 100 + 100);
-- timed
ALTER TABLE t ADD COLUMN note text DEFAULT '';
CREATE INDEX ON t (n);
TRUNCATE t;
DROP TABLE t;

-- script: foreign key to a partitioned table; size 2000
CREATE TABLE parent (id int PRIMARY KEY) PARTITION BY HASH (id);
CREATE TABLE even PARTITION OF parent FOR VALUES WITH (MODULUS 2, REMAINDER 0);
CREATE TABLE odd PARTITION OF parent FOR VALUES WITH (MODULUS 2, REMAINDER 1);
CREATE TABLE child (id int PRIMARY KEY, parent int REFERENCES parent ON DELETE CASCADE);
CREATE INDEX ON child (parent);
INSERT INTO parent SELECT generate_series(1, :n);
-- timed
INSERT INTO child SELECT g, g FROM generate_series(1, :n) g;
DELETE FROM parent WHERE id % 4 = 0;

-- script: inheritance, many children; size 10
CREATE TABLE t (id int, n int);
-- timed, each
CREATE TABLE t:i (CHECK (id / 100 = :i), extra text) INHERITS (t);
INSERT INTO t:i SELECT :i * 100 + g, g FROM generate_series(0, 99) g;
-- timed
SELECT tableoid::regclass::text, sum(n) FROM t GROUP BY 1;

-- script: inheritance, many rows; size 2000
CREATE TABLE t (id int, n int);
CREATE TABLE a (PRIMARY KEY (id)) INHERITS (t);
CREATE TABLE b (PRIMARY KEY (id)) INHERITS (t);
INSERT INTO a SELECT g, g FROM generate_series(1, :n) g;
INSERT INTO b SELECT -g, g FROM generate_series(1, :n) g;
-- timed
UPDATE t SET n = n + 1;
DELETE FROM t WHERE n % 2 = 0;
