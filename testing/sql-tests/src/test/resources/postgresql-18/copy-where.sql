-- section: the condition sees converted values and defaults
CREATE TABLE stock (id serial PRIMARY KEY, name varchar(5), price numeric(5,1) CHECK (price > 0), shelf text NOT NULL DEFAULT 'top');
COPY stock (name, price) FROM STDIN WHERE price > 1;
a	1.04
b	1.05
c	-3
d	\N
e	7
\.
COPY stock (name, price) FROM STDIN (FORMAT csv) WHERE stock.id % 2 = 0 AND shelf = 'top';
f,1
g,2
h,3
\.
COPY stock (name, shelf) FROM STDIN (DEFAULT 'D') WHERE shelf <> 'top' AND to_jsonb(stock) ->> 'name' > 'i';
i	low
j	D
k	\N
l	low
\.
COPY stock FROM STDIN WHERE false;
2	again	1	top
\.
COPY stock FROM STDIN WHERE NULL;
2	again	1	top
\.
SELECT * FROM stock ORDER BY id;
-- section: an excluded row must still be valid input
COPY stock (name) FROM STDIN WHERE false;
far too long
\.
COPY stock (price) FROM STDIN WHERE 1 / price > 0;
1
0
\.
COPY stock FROM STDIN WHERE id < 50;
60	x	1	top
2	x	1	top
\.
COPY stock FROM STDIN (ON_ERROR ignore) WHERE id > 100;
100	x	1	top
101	far too long	1	top
102	x	none	top
103	x	1	top
\.
SELECT id FROM stock WHERE id > 20 ORDER BY id;
-- section: restrictions
COPY stock TO STDOUT WHERE id > 0;
COPY (SELECT 1) TO STDOUT WHERE true;
COPY stock FROM STDIN WHERE absent > 0;
\.
COPY stock FROM STDIN WHERE id;
\.
COPY stock FROM STDIN WHERE id = $1;
\.
COPY stock FROM STDIN WHERE id < sum(id);
\.
COPY stock FROM STDIN WHERE EXISTS (SELECT);
\.
COPY stock FROM STDIN WHERE id = unnest(ARRAY[1]);
\.
COPY stock FROM STDIN WHERE rank() OVER () = 1;
\.
-- differs: a row that is not stored yet has no system columns
COPY stock FROM STDIN WHERE xmin IS NULL;
\.
CREATE TABLE derived (a int, gone int, kept int GENERATED ALWAYS AS (a * 2) STORED, shown int GENERATED ALWAYS AS (a * 3), n int GENERATED ALWAYS AS IDENTITY);
ALTER TABLE derived DROP gone;
COPY derived FROM STDIN WHERE kept > 0;
\.
COPY derived FROM STDIN WHERE shown > 0;
\.
COPY derived FROM STDIN WHERE derived IS NOT NULL;
\.
COPY derived (a) FROM STDIN WHERE n > 1;
5
6
\.
SELECT * FROM derived;
-- section: partitions, triggers and views
CREATE TABLE parted (k int, note text DEFAULT 'none') PARTITION BY RANGE (k);
CREATE TABLE parted_low PARTITION OF parted FOR VALUES FROM (0) TO (10);
CREATE FUNCTION noted() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN RAISE NOTICE '% %', TG_LEVEL, NEW.k; NEW.note := 'seen'; RETURN NEW; END $$;
CREATE TRIGGER each_row BEFORE INSERT ON parted FOR EACH ROW EXECUTE FUNCTION noted();
CREATE TRIGGER whole AFTER INSERT ON parted EXECUTE FUNCTION noted();
COPY parted (k) FROM STDIN WHERE k < 10 AND note = 'none';
1
99
2
\.
COPY parted (k) FROM STDIN WHERE k < 0;
3
\.
CREATE VIEW facade AS SELECT k FROM parted;
CREATE FUNCTION passed() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN INSERT INTO parted VALUES (NEW.k); RETURN NEW; END $$;
CREATE TRIGGER instead INSTEAD OF INSERT ON facade FOR EACH ROW EXECUTE FUNCTION passed();
COPY facade FROM STDIN WHERE k > 4;
4
5
\.
SELECT * FROM parted ORDER BY k;
-- section: a volatile function sees the rows before its own, also in a new table
BEGIN;
CREATE TABLE seen (word text COLLATE "C" PRIMARY KEY, n int UNIQUE);
CREATE FUNCTION is_new(w text) RETURNS boolean LANGUAGE plpgsql AS $$ BEGIN RETURN NOT EXISTS (SELECT FROM seen WHERE word = w); END $$;
COPY seen FROM STDIN WHERE is_new(word);
a	1
b	2
a	3
\.
CREATE TABLE fresh (n int PRIMARY KEY);
COPY fresh FROM STDIN WHERE n <> 2;
1
2
2
3
\.
COMMIT;
SELECT * FROM seen ORDER BY n;
SELECT * FROM fresh ORDER BY n;
-- section: privileges and policies
CREATE ROLE copy_where_loader;
GRANT USAGE ON SCHEMA public TO copy_where_loader;
CREATE TABLE guarded (a int, secret int DEFAULT 7);
GRANT INSERT (a) ON guarded TO copy_where_loader;
SET ROLE copy_where_loader;
COPY guarded (a) FROM STDIN WHERE true;
1
\.
COPY guarded (a) FROM STDIN WHERE secret = 7;
\.
COPY guarded (a) FROM STDIN WHERE a > 2;
\.
RESET ROLE;
GRANT SELECT (a) ON guarded TO copy_where_loader;
SET ROLE copy_where_loader;
COPY guarded (a) FROM STDIN WHERE a > 2;
2
3
\.
RESET ROLE;
ALTER TABLE guarded ENABLE ROW LEVEL SECURITY;
SET ROLE copy_where_loader;
COPY guarded (a) FROM STDIN WHERE a > 2;
\.
RESET ROLE;
SELECT * FROM guarded ORDER BY a;
DROP OWNED BY copy_where_loader;
DROP ROLE copy_where_loader;
