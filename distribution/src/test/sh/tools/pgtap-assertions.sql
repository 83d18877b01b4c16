-- One or two assertions of each of pgTAP's families. Some fail on purpose, so that their
-- diagnostics are compared too.
\set ON_ERROR_STOP on
\pset format unaligned
\pset tuples_only on
\pset fieldsep '\n'
BEGIN;
SET client_min_messages = warning;
CREATE ROLE tap_clerk;
CREATE ROLE tap_junior IN ROLE tap_clerk;
CREATE SCHEMA bank;
CREATE TYPE bank.state AS ENUM ('open', 'closed');
CREATE TYPE bank.span AS (first date, last date);
CREATE DOMAIN bank.amount AS numeric(12, 2) CHECK (VALUE >= 0);
CREATE TABLE bank.owner (id serial PRIMARY KEY, name text NOT NULL UNIQUE);
CREATE TABLE bank.account (
  id int PRIMARY KEY CHECK (id > 0),
  owner int REFERENCES bank.owner,
  state bank.state DEFAULT 'open',
  balance bank.amount DEFAULT 0);
CREATE INDEX by_name ON bank.owner (lower(name));
CREATE TABLE bank.entry (day date) PARTITION BY RANGE (day);
CREATE TABLE bank.old_entry PARTITION OF bank.entry FOR VALUES FROM (MINVALUE) TO ('2020-01-01');
CREATE VIEW bank.rich AS SELECT id FROM bank.account WHERE balance > 100;
CREATE MATERIALIZED VIEW bank.total AS SELECT sum(balance) FROM bank.account;
CREATE FUNCTION bank.fee(int) RETURNS int LANGUAGE sql IMMUTABLE STRICT AS 'SELECT $1 / 10';
CREATE FUNCTION bank.keep() RETURNS trigger LANGUAGE plpgsql SECURITY DEFINER AS $$BEGIN RAISE 'kept'; END$$;
CREATE TRIGGER keep BEFORE DELETE ON bank.account FOR EACH ROW EXECUTE FUNCTION bank.keep();
CREATE POLICY only_open ON bank.account FOR SELECT TO tap_clerk USING (state = 'open');
GRANT USAGE ON SCHEMA bank TO tap_clerk;
GRANT SELECT, UPDATE (state) ON bank.account TO tap_clerk;
INSERT INTO bank.owner (name) VALUES ('Ada'), ('Bo');
INSERT INTO bank.account VALUES (1, 1, 'open', 500), (2, 2, 'closed', 0);
PREPARE ids AS SELECT id FROM bank.account ORDER BY id;
SELECT no_plan();

-- Values
SELECT ok(true), is(1, 1), is('a'::text, NULL, 'differs'), isnt(1, 2), is(ROW(1, 'a'::text), ROW(1, 'b'::text));
SELECT matches('abc'::text, '^a'), alike('abc'::text, 'b%'), cmp_ok(1, '<', 2), isa_ok(1.5, 'numeric');
SELECT todo('later', 1);
SELECT fail('not yet'), skip('absent', 2), diag('a note');

-- Errors and results
SELECT throws_ok('DELETE FROM bank.account', 'P0001', 'kept'), throws_ok('SELECT 1 / 0', 22012);
SELECT throws_like('INSERT INTO bank.owner (name) VALUES (''Bo'')', 'duplicate key%'), lives_ok('ids');
SELECT results_eq('ids', ARRAY[1, 2]), results_eq('ids', 'VALUES (1), (3)'), results_ne('ids', 'VALUES (1)');
SELECT set_eq('ids', ARRAY[2, 1]), bag_eq('ids', 'VALUES (1), (1)'), set_has('ids', 'VALUES (2)');
SELECT is_empty('TABLE bank.entry'), is_empty('TABLE bank.rich'), row_eq('SELECT * FROM bank.owner WHERE id = 1', ROW(1, 'Ada')::bank.owner);

-- Objects
SELECT tables_are('bank', ARRAY['owner', 'account', 'absent']), views_are('bank', ARRAY['rich']);
SELECT materialized_views_are('bank', ARRAY['total']), sequences_are('bank', ARRAY['owner_id_seq']);
SELECT functions_are('bank', ARRAY['fee', 'keep']), types_are('bank', ARRAY['state', 'span', 'amount']);
SELECT has_schema('bank'), has_composite('bank', 'span', 'span'), has_language('plpgsql'), has_extension('plpgsql');
SELECT enum_has_labels('bank', 'state', ARRAY['open', 'closed']), domain_type_is('bank', 'amount', 'pg_catalog', 'numeric');
SELECT has_cast('integer', 'bigint'), cast_context_is('integer', 'bigint', 'implicit'), has_operator('integer', '+', 'integer');
SELECT is_partitioned('bank', 'entry', 'entry'), partitions_are('bank', 'entry', ARRAY['bank.old_entry']::name[], 'partitions');
SELECT is_ancestor_of('bank', 'entry', 'bank', 'old_entry', 1, 'ancestor');

-- Columns, keys and indexes
SELECT columns_are('bank', 'owner', ARRAY['id', 'name']), col_not_null('bank', 'owner', 'name', 'name');
SELECT col_type_is('bank', 'account', 'id', 'bigint', 'id'), col_default_is('bank', 'account', 'balance', 0, 'balance');
SELECT col_is_pk('bank', 'owner', 'id', 'key'), col_is_unique('bank', 'owner', 'name', 'unique'), has_check('bank', 'account', 'check');
SELECT fk_ok('bank', 'account', 'owner', 'bank', 'owner', 'id'), col_is_fk('bank', 'account', 'id', 'no foreign key');
SELECT has_index('bank', 'owner', 'by_name', 'lower(name)', 'index'), index_is_type('bank', 'owner', 'by_name', 'btree');
SELECT indexes_are('bank', 'owner', ARRAY['owner_pkey', 'by_name']), index_is_primary('bank', 'owner', 'owner_pkey');

-- Routines, triggers and rights
SELECT function_returns('bank', 'fee', ARRAY['integer'], 'integer'), volatility_is('bank', 'fee', ARRAY['integer'], 'immutable');
SELECT is_strict('bank', 'fee', ARRAY['integer']), is_definer('bank', 'keep', '{}'::name[]), is_aggregate('pg_catalog', 'sum', ARRAY['integer']);
SELECT trigger_is('bank', 'account', 'keep', 'bank', 'keep'), triggers_are('bank', 'account', ARRAY['keep']);
SELECT has_role('tap_clerk'), is_member_of('tap_clerk', 'tap_junior'::name), isnt_superuser('tap_clerk');
SELECT table_owner_is('bank', 'account', current_user, 'owner'), schema_privs_are('bank', 'tap_junior', ARRAY['USAGE']);
SELECT table_privs_are('bank', 'account', 'tap_clerk', ARRAY['INSERT']), column_privs_are('bank', 'account', 'state', 'tap_clerk', ARRAY['SELECT', 'UPDATE']);
SELECT policies_are('bank', 'account', ARRAY['only_open']), policy_cmd_is('bank', 'account', 'only_open'::name, 'select');
SELECT * FROM finish();
ROLLBACK;

-- Tests as functions, each of which is rolled back.
BEGIN;
CREATE SCHEMA unit CREATE TABLE seen (n int);
CREATE FUNCTION unit.setup() RETURNS SETOF text LANGUAGE sql AS $$INSERT INTO unit.seen VALUES (1) RETURNING pass('set up')$$;
CREATE FUNCTION unit.test_first() RETURNS SETOF text LANGUAGE sql AS $$SELECT is(count(*), 1::bigint) FROM unit.seen$$;
CREATE FUNCTION unit.test_second() RETURNS SETOF text LANGUAGE sql AS $$SELECT is(count(*), 2::bigint) FROM unit.seen$$;
SELECT * FROM runtests('unit'::name);
ROLLBACK;
