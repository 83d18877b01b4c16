-- ALTER SEQUENCE without RESTART leaves the position alone, and refuses limits that exclude it.
CREATE SEQUENCE unused;
ALTER SEQUENCE unused START 100;
SELECT nextval('unused');
ALTER SEQUENCE unused RESTART;
SELECT nextval('unused');
ALTER SEQUENCE unused START 1 MAXVALUE 10;
ALTER SEQUENCE unused START 200 MINVALUE 200;
ALTER SEQUENCE unused START 200 MINVALUE 200 RESTART;
SELECT nextval('unused');
SELECT setval('unused', 50000);
ALTER SEQUENCE unused AS smallint;
SELECT nextval('unused');
CREATE TABLE numbered (id int GENERATED ALWAYS AS IDENTITY);
ALTER TABLE numbered ALTER id SET START 100;
INSERT INTO numbered DEFAULT VALUES RETURNING id;
-- What is drawn under rules that are rolled back does not move the sequence.
BEGIN;
ALTER SEQUENCE unused INCREMENT -1;
SELECT nextval('unused'), nextval('unused');
ROLLBACK;
SELECT nextval('unused');
