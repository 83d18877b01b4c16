-- Functions, procedures and aggregates in LANGUAGE sql.
CREATE TABLE item (id int PRIMARY KEY, name text, price numeric(8,2));
INSERT INTO item VALUES (1, 'Anvil', 10), (2, 'bolt', 0.5), (3, 'Cog', NULL);
CREATE FUNCTION gross(net numeric) RETURNS numeric LANGUAGE sql IMMUTABLE AS 'SELECT net * 1.2';
SELECT gross(10), gross(net => 5), public.gross(NULL);
SELECT id FROM item WHERE gross(price) > 1 ORDER BY id;
CREATE FUNCTION gross(net numeric) RETURNS numeric LANGUAGE sql AS 'SELECT 1';
CREATE OR REPLACE FUNCTION gross(net numeric) RETURNS int LANGUAGE sql AS 'SELECT 1';
CREATE OR REPLACE FUNCTION gross(other numeric) RETURNS numeric LANGUAGE sql AS 'SELECT 1';
CREATE OR REPLACE FUNCTION gross(net numeric) RETURNS numeric LANGUAGE sql IMMUTABLE AS 'SELECT $1 * 1.25';
SELECT id FROM item WHERE gross(price) > 0.61 ORDER BY id;
SELECT gross('a', 'b');
SELECT gross(nope => 1);
SELECT gross(DISTINCT 1);
-- What a definition may not say.
CREATE FUNCTION bad() RETURNS int LANGUAGE sql AS 'SELECT ''a''::text';
CREATE FUNCTION bad() RETURNS int LANGUAGE sql AS 'SELECT 1, 2';
CREATE FUNCTION bad() RETURNS int LANGUAGE sql AS 'SELECT id FROM missing';
CREATE FUNCTION bad() RETURNS int LANGUAGE sql AS 'SELEKT';
CREATE FUNCTION bad(int) RETURNS int LANGUAGE sql AS 'SELECT $2';
CREATE FUNCTION bad() RETURNS int LANGUAGE sql AS 'DELETE FROM item';
CREATE FUNCTION bad() RETURNS int AS 'SELECT 1';
CREATE FUNCTION bad(a int, a int) RETURNS int LANGUAGE sql AS 'SELECT 1';
CREATE FUNCTION bad(a int = 1, b int) RETURNS int LANGUAGE sql AS 'SELECT 1';
CREATE FUNCTION bad(VARIADIC a int) RETURNS int LANGUAGE sql AS 'SELECT 1';
CREATE FUNCTION bad(a int) RETURNS anyelement LANGUAGE sql AS 'SELECT 1';
CREATE FUNCTION bad(OUT a int) RETURNS text LANGUAGE sql AS 'SELECT 1';
CREATE FUNCTION bad() RETURNS trigger LANGUAGE sql AS 'SELECT 1';
CREATE FUNCTION bad() RETURNS int LANGUAGE sql STABLE IMMUTABLE AS 'SELECT 1';
CREATE FUNCTION bad() RETURNS int LANGUAGE sql ROWS 5 AS 'SELECT 1';
SET check_function_bodies = off;
CREATE FUNCTION early() RETURNS int LANGUAGE sql AS 'SELECT id FROM later';
RESET check_function_bodies;
SELECT early();
CREATE TABLE later AS SELECT 7 AS id;
SELECT early();
-- Overloads, defaults, named and variadic arguments.
CREATE FUNCTION kind(int) RETURNS text LANGUAGE sql AS $$SELECT 'int'$$;
CREATE FUNCTION kind(text) RETURNS text LANGUAGE sql AS $$SELECT 'text'$$;
CREATE FUNCTION kind(double precision) RETURNS text LANGUAGE sql AS $$SELECT 'float'$$;
CREATE FUNCTION kind(t timestamp with time zone) RETURNS text LANGUAGE sql AS $$SELECT 'time'$$;
SELECT kind(1), kind('1'), kind(1.5), kind(1::int2), kind(current_date), kind('a'::varchar);
CREATE FUNCTION lower(int) RETURNS int LANGUAGE sql AS 'SELECT $1 - 1';
CREATE FUNCTION upper(text) RETURNS text LANGUAGE sql AS $$SELECT 'mine'$$;
SELECT lower(5), lower('AB'), upper('ab'), public.upper('ab');
DROP FUNCTION public.upper(text);
CREATE FUNCTION label(a int, b text DEFAULT 'x', c numeric = 1.5) RETURNS text LANGUAGE sql AS $$SELECT a || b || label.c$$;
SELECT label(1), label(1, 'y'), label(1, c => 2), label(c := 3, a := 2);
SELECT label(a => 1, 'y');
SELECT label(1, a => 1);
CREATE FUNCTION label(a int) RETURNS text LANGUAGE sql AS $$SELECT 'one'$$;
SELECT label(1);
DROP FUNCTION label;
DROP FUNCTION label(int);
CREATE FUNCTION total(VARIADIC n int[]) RETURNS bigint LANGUAGE sql AS 'SELECT sum(x) FROM unnest(n) x';
SELECT total(1), total(1, 2, 3), total(VARIADIC ARRAY[4, 5]);
SELECT total();
-- Polymorphic types.
CREATE FUNCTION pair(a anyelement, b anyelement) RETURNS anyarray LANGUAGE sql AS 'SELECT ARRAY[a, b]';
SELECT pair(1, 2), pair('a'::text, 'b'), pg_typeof(pair(1.5, 2.5));
SELECT pair(1, 1.5);
SELECT pair('a', 'b');
CREATE FUNCTION larger(a anycompatible, b anycompatible) RETURNS anycompatible LANGUAGE sql AS 'SELECT (SELECT greatest(a, b))';
SELECT larger(1, 1.5), larger('a', 'b');
CREATE FUNCTION least_of(VARIADIC anyarray) RETURNS anyelement LANGUAGE sql AS 'SELECT min(x) FROM unnest($1) x';
SELECT least_of(3, 1, 2), least_of('b'::text, 'a');
-- STRICT, and arguments that are computed once.
CREATE FUNCTION or_zero(int) RETURNS int STRICT LANGUAGE sql AS 'SELECT coalesce($1, 0)';
SELECT id, or_zero(price::int) FROM item ORDER BY id;
CREATE SEQUENCE counter;
CREATE FUNCTION twice(n bigint) RETURNS bigint LANGUAGE sql AS 'SELECT n + n';
SELECT twice(nextval('counter')), twice(nextval('counter'));
CREATE FUNCTION factorial_of(n int) RETURNS numeric LANGUAGE sql AS 'SELECT CASE WHEN n < 2 THEN 1 ELSE n * factorial_of(n - 1) END';
SELECT factorial_of(25);
CREATE FUNCTION endless(n int) RETURNS int LANGUAGE sql AS 'SELECT endless(n + 1)';
SELECT endless(1);
-- Rows and sets.
CREATE FUNCTION split(n int, OUT tens int, OUT ones int) LANGUAGE sql AS 'SELECT n / 10, n % 10';
SELECT split(42), (split(42)).ones;
SELECT * FROM split(42);
CREATE FUNCTION one_item(int) RETURNS item LANGUAGE sql STABLE AS 'SELECT * FROM item WHERE id = $1';
SELECT one_item(1), one_item(9), (one_item(2)).name;
SELECT * FROM one_item(2);
CREATE FUNCTION shout(i item) RETURNS text LANGUAGE sql AS $$SELECT i.name || '!'$$;
SELECT shout(item), shout(item.*) FROM item ORDER BY id;
CREATE FUNCTION items_from(first int) RETURNS SETOF item LANGUAGE sql STABLE AS 'SELECT * FROM item WHERE id >= first ORDER BY id';
SELECT * FROM items_from(2) WITH ORDINALITY;
SELECT items_from(2);
SELECT a.id, b.id FROM item a, LATERAL items_from(a.id + 1) b ORDER BY 1, 2;
CREATE FUNCTION squares(n int) RETURNS TABLE (i int, square bigint) LANGUAGE sql AS 'SELECT g, g * g FROM generate_series(1, n) g';
SELECT * FROM squares(3);
CREATE FUNCTION upto(n int) RETURNS TABLE (step int) LANGUAGE sql AS 'SELECT generate_series(1, n)';
SELECT * FROM upto(2) u;
SELECT upto(2), upto(3);
CREATE FUNCTION anything() RETURNS SETOF record LANGUAGE sql AS 'SELECT id, name FROM item ORDER BY id';
SELECT * FROM anything() AS t(a int, b text);
SELECT * FROM anything();
SELECT * FROM anything() AS t(a int);
SELECT * FROM squares(1) AS t(a int, b int);
ALTER TABLE item ADD COLUMN stock int DEFAULT 0;
SELECT * FROM one_item(2);
-- Functions that write.
CREATE FUNCTION restock(which int, n int) RETURNS int LANGUAGE sql AS $$
  INSERT INTO later VALUES (which); UPDATE item SET stock = stock + n WHERE id = which RETURNING stock $$;
SELECT restock(id, 5) FROM item ORDER BY id;
SELECT restock(1, 1), restock(1, 1), restock(9, 1);
SELECT count(*) FROM later;
CREATE FUNCTION forget() RETURNS void LANGUAGE sql AS 'DELETE FROM later';
BEGIN READ ONLY;
SELECT total(1, 2);
SELECT forget();
ROLLBACK;
SELECT forget();
CREATE FUNCTION sneaky() RETURNS void LANGUAGE sql STABLE AS 'DELETE FROM later';
SELECT sneaky();
-- Standard bodies.
CREATE FUNCTION plus(a int, b int) RETURNS int IMMUTABLE RETURN a + b;
CREATE FUNCTION remembered(n int) RETURNS bigint BEGIN ATOMIC INSERT INTO later VALUES (CASE WHEN n > 0 THEN n END); SELECT count(*) FROM later; END;
SELECT plus(1, 2), remembered(1);
DROP TABLE later;
-- Procedures.
CREATE PROCEDURE add_item(id int, name text DEFAULT 'new') LANGUAGE sql AS 'INSERT INTO item VALUES (id, name)';
CALL add_item(4);
CALL add_item(name => 'Eye', id => 5);
CALL add_item(4);
CREATE PROCEDURE tally(INOUT n bigint, OUT last text) LANGUAGE sql AS 'SELECT n + count(*), max(name) FROM item';
CALL tally(100, NULL);
CALL tally(100);
SELECT add_item(6);
CALL gross(1);
DROP FUNCTION add_item(int, text);
-- Aggregates.
CREATE FUNCTION joined(text, text) RETURNS text LANGUAGE sql AS $$SELECT concat_ws(', ', $1, $2)$$;
CREATE AGGREGATE listed(text) (sfunc = joined, stype = text);
SELECT listed(name ORDER BY id DESC), listed(name) FILTER (WHERE id = 2) FROM item;
SELECT id % 2, listed(DISTINCT left(name, 1)) FROM item GROUP BY 1 ORDER BY 1;
SELECT listed(name) OVER (ORDER BY id ROWS 1 PRECEDING) FROM item ORDER BY id;
CREATE AGGREGATE gathered(anycompatible) (sfunc = array_append, stype = anycompatiblearray, initcond = '{}');
SELECT gathered(id ORDER BY id), gathered(name) FILTER (WHERE false) FROM item;
CREATE FUNCTION keep_first(anyelement, anyelement) RETURNS anyelement STRICT LANGUAGE sql AS 'SELECT $1';
CREATE AGGREGATE first_of (basetype = anyelement, sfunc = keep_first, stype = anyelement);
SELECT first_of(price ORDER BY id DESC) FROM item;
CREATE AGGREGATE gross_sum(numeric) (sfunc = numeric_add, stype = numeric, finalfunc = gross, initcond = '0');
SELECT gross_sum(price) FROM item;
DROP FUNCTION joined;
DROP FUNCTION listed(text);
-- In definitions.
CREATE FUNCTION folded(t text) RETURNS text IMMUTABLE LANGUAGE sql AS 'SELECT (SELECT lower(t))';
CREATE FUNCTION is_short(t text) RETURNS boolean IMMUTABLE LANGUAGE sql AS 'SELECT (SELECT length(t) < 6)';
CREATE UNIQUE INDEX item_folded ON item (folded(name));
INSERT INTO item VALUES (7, 'COG');
SELECT id FROM item WHERE folded(name) = 'anvil';
CREATE INDEX ON item (total(id));
CREATE DOMAIN short AS text CHECK (is_short(VALUE));
CREATE TABLE tag (id bigint PRIMARY KEY DEFAULT total(1, 2), name short CHECK (is_short(name || 'x')), plain text GENERATED ALWAYS AS (folded(name)) STORED);
INSERT INTO tag (name) VALUES ('Abc') RETURNING *;
UPDATE tag SET name = 'Abcde' WHERE id = 3;
UPDATE tag SET name = name || 'long' WHERE id = 3;
UPDATE tag SET name = name || 'D' WHERE id = 3 RETURNING plain;
CREATE VIEW priced AS SELECT gross(price), s.square, label(id, c => 2) FROM item, squares(1) s, upto(1) WHERE id = 1;
ALTER FUNCTION gross RENAME TO with_tax;
ALTER FUNCTION upto RENAME TO up_to;
SELECT * FROM priced;
SELECT pg_get_viewdef('priced');
DROP FUNCTION with_tax;
DROP FUNCTION folded CASCADE;
SELECT * FROM tag;
DROP TABLE item;
DROP FUNCTION missing(int);
BEGIN;
DROP FUNCTION plus;
ROLLBACK;
SELECT plus(1, 1);
-- Settings and privileges.
CREATE SCHEMA vault;
CREATE TABLE vault.secret AS SELECT 42 AS n;
CREATE FUNCTION reveal() RETURNS text SECURITY DEFINER SET search_path = vault, pg_temp SET app.mode = 'on' LANGUAGE sql
  AS $$SELECT n || current_setting('app.mode') || (current_user = session_user) FROM secret$$;
CREATE ROLE routines_guest;
REVOKE EXECUTE ON FUNCTION plus(int, int), reveal FROM PUBLIC;
GRANT EXECUTE ON FUNCTION reveal() TO routines_guest;
SET ROLE routines_guest;
SELECT reveal(), current_user, current_setting('search_path');
SELECT plus(1, 2);
DROP FUNCTION reveal;
ALTER FUNCTION reveal() SECURITY INVOKER;
CREATE FUNCTION mine() RETURNS int RETURN 1;
RESET ROLE;
SELECT has_function_privilege('routines_guest', 'plus(int,int)', 'execute'), has_function_privilege('routines_guest', 'reveal()', 'execute');
GRANT EXECUTE ON ALL FUNCTIONS IN SCHEMA public TO routines_guest;
ALTER DEFAULT PRIVILEGES REVOKE EXECUTE ON FUNCTIONS FROM PUBLIC;
CREATE FUNCTION closed() RETURNS int RETURN 1;
SELECT proname, proacl FROM pg_proc WHERE proname IN ('closed', 'plus') ORDER BY 1;
ALTER DEFAULT PRIVILEGES GRANT EXECUTE ON FUNCTIONS TO PUBLIC;
DROP ROLE routines_guest;
DROP OWNED BY routines_guest;
DROP ROLE routines_guest;
-- Catalogs.
ALTER FUNCTION label(int, text, numeric) STABLE STRICT PARALLEL SAFE COST 5;
COMMENT ON FUNCTION label IS 'joins three';
SELECT obj_description('label'::regproc, 'pg_proc'), 'label(int,text,numeric)'::regprocedure, 'kind(text)'::regprocedure::regproc;
SELECT pg_get_functiondef(oid) FROM pg_proc WHERE proname IN ('label', 'reveal', 'squares', 'tally') ORDER BY proname;
SELECT proname, prokind, provolatile, pronargs, pronargdefaults, proargmodes, proargnames, prorettype::regtype, provariadic::regtype, proconfig,
  pg_get_function_identity_arguments(oid), pg_get_function_result(oid), pg_function_is_visible(oid)
  FROM pg_proc WHERE proname IN ('label', 'total', 'split', 'squares', 'tally', 'listed', 'items_from', 'reveal') ORDER BY 1;
SELECT aggfnoid, aggtransfn, aggfinalfn, aggtranstype::regtype, agginitval FROM pg_aggregate WHERE aggfnoid::oid > 16383 ORDER BY aggfnoid::text;
SELECT routine_name, routine_type, data_type, type_udt_name, external_language, is_deterministic::text, security_type
  FROM information_schema.routines WHERE routine_name IN ('label', 'tally', 'one_item', 'reveal') ORDER BY 1;
SELECT ordinal_position, parameter_mode, parameter_name, data_type, udt_name, parameter_default
  FROM information_schema.parameters WHERE specific_name LIKE 'label\_%' ORDER BY 1;
ALTER FUNCTION reveal SET SCHEMA vault;
DROP TABLE vault.secret;
DROP SCHEMA vault;

-- section: routines: defaults of polymorphic parameters, CALL in a body, views over a table's rows
CREATE FUNCTION or_else(a anyelement, b anyelement = NULL) RETURNS anyelement LANGUAGE sql AS 'SELECT coalesce(a, b)';
SELECT or_else(1), or_else(NULL::date, '2020-01-01');
CREATE FUNCTION restored(a anyelement, b anyelement DEFAULT NULL::unknown) RETURNS anyelement LANGUAGE sql AS 'SELECT b';
SELECT restored(1);
CREATE TABLE noted (gone int, n int);
CREATE PROCEDURE note(n int) LANGUAGE sql AS 'INSERT INTO noted VALUES (0, n)';
CREATE PROCEDURE note_twice(k int) LANGUAGE sql AS 'CALL note(k); CALL note(n => $1 + k)';
CALL note_twice(2);
CREATE FUNCTION all_noted() RETURNS SETOF noted LANGUAGE sql AS 'SELECT * FROM noted';
CREATE VIEW through AS SELECT n FROM all_noted();
ALTER TABLE noted ADD COLUMN later int;
SELECT * FROM through ORDER BY n;
-- differs: the view knows the columns by place
ALTER TABLE noted DROP COLUMN gone;
