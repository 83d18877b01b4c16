-- section: hyphens in the labels of ltree
CREATE EXTENSION ltree;
CREATE TABLE tree (path ltree PRIMARY KEY, parent ltree DEFAULT 'a-b', other ltree[]);
INSERT INTO tree (path) VALUES ('a'), ('a.b'), ('a-b'), ('a-b.c'), ('a0'), ('a_b'), ('-'), ('a.b-c.d'), ('a--');
UPDATE tree SET other = ARRAY[path, parent];
SELECT *, path::text, ltree2text(path), to_jsonb(path), row_to_json(tree), format('%s', path), 'x' || path::text FROM tree ORDER BY path;
COPY (SELECT * FROM tree WHERE path > 'a.b' ORDER BY path DESC) TO STDOUT;
SELECT 'a-b'::ltree || 'c-d'::text, 'c-d'::text || 'a-b'::ltree, 'a-b'::ltree || 'c-d'::ltree, text2ltree('x-y'), 'x-y'::text::ltree, subpath('a.b-c.d', 1), lca('a-b.c', 'a-b.d');
SELECT 'a-b.!c-*|d@.*'::lquery, 'a-b & !c-*'::ltxtquery;
CREATE INDEX ON tree USING gist (path);
SELECT path FROM tree WHERE path <@ 'a' ORDER BY 1;
SELECT path FROM tree WHERE path ~ 'a-*.*' ORDER BY 1;
SELECT path FROM tree WHERE path @ 'B-C@ | -' ORDER BY 1;
SELECT path FROM tree WHERE path::text LIKE 'a-%' ORDER BY path::text COLLATE "C";
SELECT pg_get_expr(adbin, adrelid) FROM pg_attrdef WHERE adrelid = 'tree'::regclass;
CREATE TABLE parted (path ltree) PARTITION BY LIST (path);
CREATE TABLE part PARTITION OF parted FOR VALUES IN ('a-b');
INSERT INTO parted VALUES ('a-b');
SELECT pg_get_expr(relpartbound, oid) FROM pg_class WHERE relname = 'part';
SELECT 'a/b'::ltree;
SELECT 'a/b'::lquery;
SELECT 'a/b'::ltxtquery;
SELECT 'a'::ltree || 'b/c'::text;
SELECT nlevel(repeat('a', 1000)::ltree);
SELECT repeat('a', 1001)::ltree;
-- section: pgcrypto
CREATE EXTENSION pgcrypto;
SELECT crypt('secret', '$5$saltsalt'), crypt('secret', '$6$rounds=1000$saltsalt$ignored'), crypt('', '$5$saltsaltsaltsaltsalt');
SELECT crypt('secret', hash) = hash, crypt('other', hash) = hash, left(hash, 15), length(hash) FROM (VALUES ('sha256crypt'), ('sha512crypt')) a (name), crypt('secret', gen_salt(name)) hash;
SELECT gen_salt('sha512crypt', 999);
SELECT crypt('secret', '$5$a*b');
SELECT encrypt_iv('hello', 'key', 'vector', 'aes-cfb'), decrypt(encrypt('longer than one block', 'key', 'aes-cfb/pad:none'), 'key', 'aes-cfb');
-- section: sizes
SELECT pg_size_bytes('10 B'), pg_size_bytes('2kB');
