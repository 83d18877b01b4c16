-- What dumps of older versions begin with.
SET default_with_oids = false;
SET default_with_oids = true;
SET ssl_renegotiation_limit = 0;
SELECT count(*) FROM pg_settings WHERE name = 'default_with_oids';
SET escape_string_warning = off;
SET standard_conforming_strings = off;
SHOW standard_conforming_strings;
SELECT 'a\tb', 'c\\d', 'e\047f', E'g\\h', $$i\tj$$, text'k\\l', N'm\\n'::text AS n;
SELECT U&'\0041';
CREATE TABLE paths (path text DEFAULT 'c:\\temp' CHECK (path <> 'a\\b'));
CREATE VIEW tabs AS SELECT 'a\tb' AS tab;
SELECT length('a\\b');
SET standard_conforming_strings = on;
SELECT length('a\\b');
INSERT INTO paths DEFAULT VALUES RETURNING path;
INSERT INTO paths VALUES ('a\b');
SELECT length(tab) FROM tabs;
-- Other spellings of drivers.
SET DateStyle = 'PostgreSQL';
SHOW DateStyle;
BEGIN;
SET SESSION TRANSACTION ISOLATION LEVEL REPEATABLE READ;
SET LOCAL TRANSACTION READ ONLY;
SELECT current_setting('transaction_isolation'), current_setting('transaction_read_only');
COMMIT;
