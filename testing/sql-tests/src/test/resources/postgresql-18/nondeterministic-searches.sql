-- section: LIKE
CREATE COLLATION ci (provider = icu, locale = 'und-u-ks-level2', deterministic = false);
CREATE COLLATION ai (provider = icu, locale = 'und-u-ks-level1-kc-true', deterministic = false);
CREATE COLLATION loose (provider = icu, locale = 'und-u-ks-level1-ka-shifted', deterministic = false);
CREATE TABLE t (id int PRIMARY KEY, s text COLLATE ci, p text);
INSERT INTO t (id, s) VALUES (1, 'abc'), (2, 'ABC'), (3, 'äbc'), (4, U&'a\0308bc'), (5, ''), (6, 'x_a%'), (7, 'Straße'), (8, '.foo.'), (9, 'a😀c'), (10, U&'cb\0061\0308');
UPDATE t SET p = s;
CREATE INDEX ON t (s);
CREATE EXTENSION pg_trgm;
CREATE INDEX ON t USING gin (p gin_trgm_ops);
SELECT q, array_agg(id ORDER BY id) FILTER (WHERE s LIKE q), array_agg(id ORDER BY id) FILTER (WHERE s LIKE q COLLATE ai), array_agg(id ORDER BY id) FILTER (WHERE s LIKE q COLLATE loose)
  FROM t, unnest(ARRAY['abc', 'a%', '%C', '%b%', '_bc', 'ä_c', 'a_c', '', '%', '___', 'X\_A\%', '%TRA%', 'f_o', '_oo', '%ä', 'cb_', 'cb__', '%_%c']) q GROUP BY q ORDER BY q;
SELECT id FROM t WHERE s LIKE 'AB%' ORDER BY id;
SELECT id FROM t WHERE s NOT LIKE '%b%' ORDER BY id;
SELECT id FROM t WHERE p LIKE '%abc%' COLLATE ai ORDER BY id;
SELECT id FROM t WHERE p COLLATE ai LIKE '%abc%' ORDER BY id;
SELECT id FROM t WHERE s LIKE ANY (ARRAY['st%', 'X%']) ORDER BY id;
SELECT id FROM t WHERE s LIKE 'X#_%' ESCAPE '#';
SELECT 'ABC'::char(4) LIKE 'abc_' COLLATE ci, 'ABC'::varchar COLLATE ci LIKE 'a%', like('A' COLLATE ci, 'a'), textlike('A' COLLATE ci, 'a');
SELECT relname FROM pg_class WHERE relname LIKE 'T\_PK%' COLLATE ci;
SELECT 'abc' COLLATE ci LIKE 'a\';
SELECT id FROM t WHERE s ILIKE 'a%';
SELECT id FROM t WHERE s ~ 'a';
SELECT id FROM t WHERE starts_with(s, 'a');
-- section: substrings
SELECT id, position('B' IN s), strpos(s COLLATE ai, 'äb'), strpos(s, ''), replace(s, 'B', '--'), replace(s COLLATE ai, 'a', 'X'), split_part(s, 'B', -1), string_to_array(s, 'B', 'C') FROM t ORDER BY id;
SELECT string_to_table('aXbxc' COLLATE ci, 'x'), replace('a-b a.b ab' COLLATE loose, 'ab', 'X');
SELECT strpos(repeat('lorem ipsum ', 1000) || 'END' COLLATE ci, 'end'), 'a' || repeat('-', 200) || 'b' LIKE '%ab%' COLLATE loose;
