-- section: the collations of PostgreSQL 16 to 18
CREATE TABLE w (t text);
INSERT INTO w VALUES ('abc DEF 123abc'), ('ábc sßs ßss DÉF'), ('ǄxxǄ ǆxxǅ ǅxxǆ'), ('Λλ 1a １a'), ('ȺȺȺ'), ('ⱥⱥⱥ'), ('ΑΣ ΑΣΑ Σ'), ('İﬁ ﬁx'), ('Zebra');
SELECT t, lower(t COLLATE pg_c_utf8), initcap(t COLLATE pg_c_utf8), upper(t COLLATE pg_c_utf8) FROM w ORDER BY t COLLATE pg_c_utf8;
SELECT t, lower(t COLLATE pg_unicode_fast), initcap(t COLLATE pg_unicode_fast), upper(t COLLATE pg_catalog.pg_unicode_fast) FROM w ORDER BY t COLLATE pg_unicode_fast;
SELECT t, upper(t COLLATE unicode), upper(t COLLATE ucs_basic) FROM w ORDER BY t COLLATE unicode;
SELECT 'xÁb' ~* '[á]' COLLATE pg_c_utf8, 'é' ~ '[[:alpha:]]' COLLATE pg_unicode_fast, 'É' ILIKE 'é' COLLATE pg_c_utf8, 'éa' LIKE 'é%' COLLATE pg_c_utf8, 'a '::char(3) = 'a' COLLATE pg_c_utf8;
SELECT collname, collprovider, collencoding, collisdeterministic, oid FROM pg_collation WHERE collname IN ('unicode', 'pg_c_utf8', 'pg_unicode_fast') ORDER BY 1;
-- section: columns and indexes
CREATE TABLE t (a text COLLATE pg_c_utf8 PRIMARY KEY, b varchar(9) COLLATE pg_unicode_fast, c text COLLATE unicode, d char(4) COLLATE pg_c_utf8 UNIQUE);
CREATE UNIQUE INDEX ON t (upper(b));
INSERT INTO t VALUES ('é', 'straße', 'b', 'x'), ('z', 'x', 'A', 'y'), ('', '', '', ''), ('za', 'y', 'C', 'x!');
INSERT INTO t VALUES ('a', 'STRASSE');
INSERT INTO t (a, d) VALUES ('a', 'x  ');
SELECT * FROM t WHERE a > '' ORDER BY a DESC;
SELECT a, d FROM t WHERE a LIKE 'z%' OR upper(b) = 'STRASSE' ORDER BY c;
SELECT a FROM t WHERE a LIKE 'z%' ORDER BY a;
SELECT a FROM t WHERE a LIKE 'é%';
SELECT a FROM t WHERE a LIKE 'za';
SELECT max(a), pg_collation_for(max(b)) FROM t JOIN w ON a < t;
SELECT a FROM t WHERE a < c;
SELECT column_name, collation_name FROM information_schema.columns WHERE table_name = 't' ORDER BY 1;
CREATE DOMAIN loud AS text COLLATE pg_unicode_fast;
SELECT upper('ß'::loud);
-- section: the provider builtin
CREATE COLLATION plain (provider = builtin, locale = 'C');
CREATE COLLATION simple (provider = builtin, locale = 'C.UTF8');
CREATE COLLATION fast (provider = 'builtin', locale = 'PG_UNICODE_FAST');
CREATE COLLATION copied FROM pg_unicode_fast;
SELECT upper('aßé' COLLATE plain), upper('aßé' COLLATE simple), upper('aßé' COLLATE fast), upper('aßé' COLLATE copied), initcap('éa éa' COLLATE plain), 'é' ~ '\w' COLLATE plain;
SELECT collname, collprovider FROM pg_collation WHERE collnamespace = 'public'::regnamespace ORDER BY 1;
CREATE COLLATION bad (provider = builtin);
CREATE COLLATION bad (provider = builtin, locale = 'en_US');
CREATE COLLATION bad (provider = builtin, locale = 'C', deterministic = false);
CREATE COLLATION bad (provider = builtin, locale = 'C', rules = '&a < g');
-- differs: MassifDB has no ICU rules
CREATE COLLATION tailored (provider = icu, locale = 'und', rules = '&a < g');
-- section: casefold
SELECT casefold(t COLLATE pg_c_utf8), casefold(t COLLATE pg_unicode_fast), casefold(t COLLATE unicode), casefold(t COLLATE "tr-x-icu"), casefold(t COLLATE plain), casefold(t COLLATE "C"), casefold(t)
  FROM (VALUES ('AbCd 123 İI ẞß ǄǅǆΣσς ſ')) v (t);
