CREATE TABLE words (v varchar(5), c char(3), t text);
ALTER TABLE words ADD CONSTRAINT a CHECK (upper(v COLLATE "C") > 'a'), ADD CONSTRAINT b CHECK (v COLLATE "C" > 'a');
ALTER TABLE words ADD CONSTRAINT c CHECK (lower(c COLLATE "C") < t COLLATE "C"), ADD CONSTRAINT d CHECK (t > 'a' COLLATE "C");
SELECT conname, pg_get_constraintdef(oid), pg_get_constraintdef(oid, true) FROM pg_constraint WHERE conrelid = 'words'::regclass ORDER BY 1;
