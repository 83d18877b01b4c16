-- script: ctids as a parameter; size 300
CREATE TABLE t (a int, b int, n int, PRIMARY KEY (a, b));
INSERT INTO t SELECT g, g, g FROM generate_series(1, :n) g;
-- timed
DO $$ DECLARE ids tid[]; BEGIN SELECT array_agg(ctid) INTO ids FROM t; DELETE FROM t WHERE ctid = ANY (ids); END $$;

-- script: ctids as a list; size 300
CREATE TABLE t (a int, b int, n int, PRIMARY KEY (a, b));
INSERT INTO t SELECT g / 100, g, g FROM generate_series(1, :n) g;
-- timed
DO $$ BEGIN EXECUTE (SELECT 'DELETE FROM t WHERE ctid IN (' || string_agg(quote_literal(ctid), ', ') || ')' FROM t); END $$;

-- script: two arrays over a key; size 200
CREATE TABLE t (a int, b int, n int, PRIMARY KEY (a, b));
INSERT INTO t SELECT g, g, g FROM generate_series(1, :n) g;
-- timed
DO $$ DECLARE ids int[] := ARRAY(SELECT generate_series(1, :n)); BEGIN PERFORM count(*) FROM t WHERE a = ANY (ids) AND b = ANY (ids); END $$;

-- script: filter by a long array; size 20000
CREATE TABLE t AS SELECT g AS n FROM generate_series(1, :n) g;
-- timed
DO $$ DECLARE ids int[] := ARRAY(SELECT generate_series(1, :n)); BEGIN PERFORM count(*) FROM t WHERE n = ANY (ids); END $$;

-- script: filter by all of a long array; size 2000
CREATE TABLE t AS SELECT g AS n FROM generate_series(1, :n) g;
-- timed
DO $$ BEGIN EXECUTE format('SELECT count(*) FROM t WHERE n <> ALL (%L::int[])', ARRAY(SELECT generate_series(1, :n))); END $$;

-- script: loop over a JSON array; size 500
-- timed
DO $$ DECLARE doc jsonb := (SELECT jsonb_agg(jsonb_build_object('id', g)) FROM generate_series(1, :n) g); total bigint := 0; BEGIN
    FOR k IN 0..jsonb_array_length(doc) - 1 LOOP total := total + (doc -> k ->> 'id')::int; END LOOP;
  END $$;

-- script: rows of a JSON array in the select list; size 2000
CREATE TABLE t AS SELECT 1 AS id, jsonb_agg(jsonb_build_object('id', g)) AS doc FROM generate_series(1, :n) g;
-- timed
SELECT id, jsonb_array_elements(doc) ->> 'id' FROM t;
SELECT jsonb_path_query(doc, '$[*].id') FROM t;

-- script: moving average; size 2000
-- timed
SELECT sum(s) FROM (SELECT avg(g) OVER (ORDER BY g ROWS :n / 10 PRECEDING) s FROM generate_series(1, :n) g) w;

-- script: window over the whole; size 5000
-- timed
SELECT sum(s), sum(l), sum(k) FROM (SELECT count(*) OVER () s, last_value(g) OVER (ORDER BY g ROWS BETWEEN UNBOUNDED PRECEDING AND UNBOUNDED FOLLOWING) l,
  nth_value(g, :n / 2) OVER (ORDER BY g) k FROM generate_series(1, :n) g) w;

-- script: periods of one key, removed; size 300
CREATE TABLE rate (currency int, valid int4range, PRIMARY KEY (currency, valid WITHOUT OVERLAPS));
CREATE TABLE trade (currency int, valid int4range, FOREIGN KEY (currency, PERIOD valid) REFERENCES rate);
CREATE INDEX ON trade USING gist (currency, valid);
INSERT INTO rate SELECT 1, int4range(g, g + 1) FROM generate_series(1, 2 * :n) g;
INSERT INTO trade SELECT currency, valid FROM rate WHERE lower(valid) % 2 = 0;
ANALYZE rate, trade;
-- timed
DELETE FROM rate WHERE lower(valid) % 2 = 1;

-- script: overlap within one key; size 500
CREATE TABLE t AS SELECT 1 AS room, int4range(g, g + 2) AS during FROM generate_series(1, :n) g;
CREATE INDEX ON t USING gist (room, during);
ANALYZE t;
-- timed
SELECT count(*) FROM t a JOIN t b ON a.room = b.room AND a.during && b.during;
