-- section: arrays of copied types
CREATE TABLE t (id int, a text);
CREATE TABLE p (id int, v text);
INSERT INTO p VALUES (1, 'a'), (2, 'b');
CREATE FUNCTION arrays(x anyelement, y int[]) RETURNS text LANGUAGE plpgsql AS $$
DECLARE
  a t.id%TYPE[] := '{1,2}';
  b p%ROWTYPE[];
  c x%TYPE ARRAY := ARRAY[x];
  d y%TYPE[3][];
  e t.a%TYPE ARRAY[2] COLLATE "C" NOT NULL DEFAULT '{é}';
  f a%TYPE[];
BEGIN
  SELECT array_agg(p ORDER BY id) INTO b FROM p;
  RETURN concat_ws(' ', pg_typeof(a), pg_typeof(b), pg_typeof(c), pg_typeof(d), pg_typeof(e), pg_typeof(f), a[2], b[2].v, c, upper(e[1]));
END $$;
SELECT arrays(1.5, NULL), arrays(true, NULL);
DO $$ DECLARE a t.id%TYPE[x]; BEGIN END $$;
DO $$ DECLARE r record; a r%TYPE[]; BEGIN END $$;
-- section: diagnostics and cursors
CREATE FUNCTION own(n int) RETURNS text LANGUAGE plpgsql AS $$
DECLARE o oid;
BEGIN
  GET DIAGNOSTICS o = PG_ROUTINE_OID;
  RETURN o::regprocedure;
END $$;
SELECT own(1);
DO $$ DECLARE o oid; BEGIN GET CURRENT DIAGNOSTICS o := PG_ROUTINE_OID; ASSERT o = 0; END $$;
DO $$ DECLARE o oid; BEGIN GET STACKED DIAGNOSTICS o = PG_ROUTINE_OID; END $$;
CREATE FUNCTION named() RETURNS int LANGUAGE plpgsql AS $$
DECLARE c CURSOR (a int, b int) FOR SELECT a - b AS n; total int;
BEGIN
  OPEN c (b => 1, a => 10);
  FETCH c INTO total;
  CLOSE c;
  FOR r IN c (b := 2, a => 100) LOOP total := total + r.n; END LOOP;
  RETURN total;
END $$;
SELECT named();
DO $$ DECLARE n int; a n%TYPE ARRAY[]; b n%TYPE ARRAY[2][2]; c n%TYPE ARRAY; BEGIN a := ARRAY[1]; b := a; c := b; END $$;
