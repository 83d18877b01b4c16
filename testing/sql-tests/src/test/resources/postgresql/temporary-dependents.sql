-- What refers to a temporary object goes with it
CREATE TEMP TABLE scratch (a int);
CREATE TEMP SEQUENCE counter;
CREATE VIEW seen AS SELECT * FROM scratch;
CREATE VIEW above AS SELECT * FROM seen;
CREATE TABLE lasting (a int DEFAULT nextval('counter'), b int);
INSERT INTO lasting (b) VALUES (1);
DISCARD TEMP;
SELECT to_regclass('seen')::text, to_regclass('above')::text;
INSERT INTO lasting (b) VALUES (2);
SELECT * FROM lasting ORDER BY b;
BEGIN;
CREATE TEMP TABLE brief (a int) ON COMMIT DROP;
CREATE VIEW glimpse AS SELECT * FROM brief;
COMMIT;
SELECT to_regclass('glimpse')::text;
