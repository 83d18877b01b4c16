-- section: a routine does not take the calls of a built-in function
CREATE FUNCTION hashint8(bigint) RETURNS int LANGUAGE sql IMMUTABLE AS 'SELECT 0';
CREATE FUNCTION casefold(text) RETURNS text LANGUAGE sql IMMUTABLE AS $$SELECT 'own'$$;
CREATE FUNCTION to_oct(numeric) RETURNS text LANGUAGE sql IMMUTABLE AS $$SELECT 'own'$$;
SELECT hashint8(1::bigint), public.hashint8(1), casefold('A'), to_oct(8), to_oct(8.0);
CREATE VIEW both_kinds AS SELECT casefold('A') AS built_in, public.casefold('A') AS own;
SELECT pg_get_viewdef('both_kinds');
SET search_path = public, pg_catalog;
SELECT casefold('A'), * FROM both_kinds;
SELECT pg_get_viewdef('both_kinds');
RESET search_path;
-- section: nor does a table take the name of a system view
CREATE TABLE pg_stat_ssl (own int);
SELECT own FROM pg_stat_ssl;
SELECT own FROM public.pg_stat_ssl;
-- section: collations
CREATE SCHEMA guest;
CREATE COLLATION guest.unicode (provider = icu, locale = 'und-u-ks-level1', deterministic = false);
SELECT 'a' = 'Á' COLLATE unicode, 'a' = 'Á' COLLATE pg_catalog.unicode, 'a' = 'Á' COLLATE guest.unicode;
CREATE TABLE words (plain text COLLATE unicode, folded text COLLATE guest.unicode, other text);
INSERT INTO words VALUES ('Á', 'Á', 'Á');
CREATE VIEW found AS SELECT plain = 'a' AS p, folded = 'a' AS f, other COLLATE unicode = 'a' AS b, other COLLATE guest.unicode = 'a' AS g FROM words;
CREATE VIEW shown AS SELECT 'a'::text COLLATE unicode AS b, 'a'::text COLLATE guest.unicode AS g;
CREATE UNIQUE INDEX exact ON words (other COLLATE unicode);
INSERT INTO words (other) VALUES ('a');
CREATE UNIQUE INDEX loose ON words (other COLLATE guest.unicode);
DELETE FROM words WHERE other = 'a';
SELECT attname, collnamespace::regnamespace FROM pg_attribute JOIN pg_collation c ON c.oid = attcollation WHERE attrelid = 'words'::regclass ORDER BY attnum;
SELECT * FROM found;
SELECT pg_get_viewdef('shown');
SET search_path = guest, public;
SELECT 'a' = 'Á' COLLATE unicode;
SET search_path = guest, pg_catalog, public;
SELECT 'a' = 'Á' COLLATE unicode, * FROM found;
SELECT pg_get_viewdef('shown');
RESET search_path;
CREATE COLLATION own_copy FROM guest.unicode;
CREATE COLLATION built_in_copy FROM unicode;
SELECT 'a' = 'Á' COLLATE own_copy, 'a' = 'Á' COLLATE built_in_copy;
DO $$DECLARE own text COLLATE guest.unicode = 'Á'; plain text COLLATE unicode = 'Á'; BEGIN RAISE NOTICE '% %', own = 'a', plain = 'a'; END$$;
CREATE VIEW swedish AS SELECT 'ä' < 'z' COLLATE "sv-x-icu" AS before;
-- differs: definitions name a built-in collation without a schema while it has no namesake
CREATE COLLATION guest."sv-x-icu" (provider = icu, locale = 'de');
SELECT * FROM swedish;
