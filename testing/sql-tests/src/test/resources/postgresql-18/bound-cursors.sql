-- A bound cursor gets an unused name when it is opened, so a routine can call itself.
CREATE FUNCTION total(n int) RETURNS int LANGUAGE plpgsql AS $$
DECLARE
  below CURSOR FOR SELECT generate_series(0, n - 1) AS i;
  result int := 1;
BEGIN
  FOR r IN below LOOP result := result + total(r.i); END LOOP;
  RETURN result;
END $$;
SELECT total(3);
CREATE FUNCTION names(wanted refcursor) RETURNS text LANGUAGE plpgsql AS $$
DECLARE
  c CURSOR FOR SELECT 1;
  before text := c;
BEGIN
  c := wanted;
  OPEN c;
  RETURN concat_ws(' ', coalesce(before, 'none'), regexp_replace(c::text, '\d+', 'N'));
END $$;
SELECT names(NULL), names('mine');
DO $$ DECLARE c CURSOR FOR SELECT 1; BEGIN CLOSE c; END $$;
