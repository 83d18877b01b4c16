-- section: what DDL declares without effect is shown again
create view options as select relname, relkind, relpersistence, amname, reloptions from pg_class c left join pg_am a on a.oid = c.relam where relnamespace = 'public'::regnamespace and relname <> 'options';
create view definitions as select indrelid::regclass::text as owner, pg_get_indexdef(indexrelid) as definition, indisclustered, (select array_agg(opcname || '/' || amname order by n) from unnest(indclass) with ordinality u(class, n) join pg_opclass o on o.oid = class join pg_am a on a.oid = opcmethod) as classes from pg_index i join pg_class c on c.oid = indrelid where relnamespace = 'public'::regnamespace;
create view attributes as select attrelid::regclass::text as owner, attnum, attname, attstorage, attcompression, attstattarget, (select array_agg(o) from unnest(attoptions) o where o !~ '^pg_') as attoptions from pg_attribute where attnum > 0 and not attisdropped;
create extension pg_trgm;
create extension citext;
-- Storage parameters of tables, keys and indexes
create table t (id int primary key with (fillfactor = 90), s text compression pglz, v varchar(20), c char(3), n cidr, j jsonb, r int4range, e citext, u int, unique (u) include (s) with (deduplicate_items = off, fillfactor = '80')) with (fillfactor = 70, autovacuum_enabled = false, autovacuum_vacuum_scale_factor = 0.05, oids = false);
create index t_prefix on t (s text_pattern_ops desc, v varchar_pattern_ops, c bpchar_pattern_ops) with (fillfactor = 50) where id > 0;
create index t_defaults on t (s text_ops, v varchar_ops, n, e, id pg_catalog.int4_ops);
create unique index t_lower on t (lower(s) collate "C" text_pattern_ops, e citext_pattern_ops) nulls not distinct with (deduplicate_items);
create index t_hash on t using hash (s text_pattern_ops) with (fillfactor = 60);
create index t_hash_id on t using hash (id);
create index t_gin on t using gin (j jsonb_path_ops) with (fastupdate = off);
create index t_gist on t using gist (s gist_trgm_ops (siglen = 32), r) with (buffering = auto);
create index t_brin on t using brin (id int4_minmax_multi_ops (values_per_range = 16), u int4_bloom_ops (false_positive_rate = 0.05)) with (pages_per_range = 4);
create index t_spgist on t using spgist (s) with (fillfactor = 75);
alter table t add constraint t_apart exclude using btree (v varchar_pattern_ops with =) with (fillfactor = 40) where (id > 5);
select * from options where relname like 't%' order by 1;
select * from definitions where owner = 't' order by 2;
select conname, pg_get_constraintdef(oid) from pg_constraint where conrelid = 't'::regclass order by 1;
select owner, attnum, attoptions from attributes where owner in ('t_gist', 't_brin', 't_hash') order by 1, 2;
alter table t set (fillfactor = 75, parallel_workers = 2), reset (autovacuum_enabled, vacuum_truncate);
alter index t_pkey reset (fillfactor);
alter index t_prefix set (deduplicate_items = on, fillfactor = 55);
alter index t_gin set (gin_pending_list_limit = 128);
alter index t_gist reset (buffering);
select * from options where relname in ('t', 't_pkey', 't_prefix', 't_gin', 't_gist') order by 1;
-- Columns
alter table t alter s set storage external, alter s set statistics 500, alter v set compression lz4, alter u set (n_distinct = -0.5, n_distinct_inherited = 3), alter j set storage main, alter id set statistics 0, alter c set statistics 20000;
alter table t alter u reset (n_distinct_inherited), add b bytea compression lz4;
alter index t_lower alter column 1 set statistics 30;
select * from attributes where owner = 't' order by 2;
select owner, attnum, attstorage, attcompression, attstattarget from attributes where owner in ('t_lower', 't_prefix') order by 1, 2;
-- CLUSTER
alter table t cluster on t_defaults;
select definition from definitions where indisclustered;
cluster t using t_pkey;
select definition from definitions where indisclustered;
-- LIKE
create table plain (like t);
create table whole (like t including all);
create table stored (like t including storage);
select * from options where relname ~ '^(plain|whole)' order by 1;
select * from definitions where owner = 'whole' order by 2;
select * from attributes where owner in ('plain', 'whole', 'stored') and attname in ('s', 'v', 'u', 'j') order by 1, 2;
-- Renames, rebuilds and changes of type
insert into t (id, s, v, u, e) values (1, 'a', 'b', 1, 'x');
alter table t rename s to renamed;
alter index t_prefix rename to t_start;
reindex table t;
reindex index concurrently t_start;
truncate t;
alter table t alter v type text, alter c type char(4), alter b type text;
select * from definitions where owner = 't' order by 2;
alter table t alter v type text, alter j type jsonb using j, alter id type int using id + 1;
select attname, attstorage, attcompression, attstattarget, attoptions from attributes where owner = 't' order by attnum;
select * from definitions where owner = 't' order by 2;
alter table t set without cluster;
select count(*) from definitions where indisclustered;
drop index t_start;
create index t_start on t (renamed);
select * from options where relname = 't_start';
create table keyless (a int, b int);
create unique index keyless_b on keyless (b) with (fillfactor = 30);
alter table keyless add primary key (a) with (fillfactor = 20), add constraint used unique using index keyless_b;
select * from definitions where owner = 'keyless' order by 2;
-- Partitions
create table p (k text, a text compression lz4, b text) partition by range (k text_pattern_ops);
alter table p alter b set storage main;
create table p1 partition of p for values from ('a') to ('m') with (fillfactor = 60);
create index on p1 (a);
create index on p (a text_pattern_ops) with (fillfactor = 65);
alter table p add unique (k) with (fillfactor = 66);
create unlogged table p2 partition of p for values from ('m') to ('z');
alter table p alter a set statistics 7, alter a set storage external, alter b set compression pglz, alter k set (n_distinct = 5), add c text compression pglz;
alter table only p alter b set statistics 8;
select pg_get_partkeydef('p'::regclass), opcname from pg_partitioned_table join pg_opclass o on o.oid = partclass[0];
select * from options where relname ~ '^p[0-9_]|^p$' order by 1;
select * from definitions where owner ~ '^p[0-9]?$' order by 2;
select owner, attname, attstorage, attcompression, attstattarget, attoptions from attributes where owner ~ '^p[0-9]?$' order by 1, 2;
-- UNLOGGED and sequences
create unlogged table u (id serial primary key, i smallint generated always as identity);
alter table u add z bigserial;
create unlogged sequence u_free as integer maxvalue 100;
create sequence u_big maxvalue 32767;
create unlogged table u_as with (fillfactor = 33) as select 1 as one;
select 1 as one into unlogged u_into;
create temp table u_temporary (a int) with (fillfactor = 34);
select * from options where relname ~ '^u($|_)' order by 1;
select relpersistence, reloptions from pg_class where relname = 'u_temporary';
alter table u set logged;
alter sequence u_free set logged;
alter sequence u_big set unlogged;
alter table keyless set unlogged;
select relname, relpersistence from options where relname ~ '^(u|keyless)($|_)' order by 1;
select seqrelid::regclass::text, seqtypid::regtype, seqmax from pg_sequence order by 1;
alter sequence u_free no maxvalue;
alter sequence u_big as smallint;
select sequence_name, data_type, maximum_value from information_schema.sequences where sequence_name in ('u_free', 'u_big') order by 1;
-- Views
create materialized view m with (fillfactor = 44) as select b from keyless;
alter materialized view m set (autovacuum_enabled = off), alter b set statistics 9;
create index m_b on m (b);
alter materialized view m cluster on m_b;
refresh materialized view m;
create view v1 with (security_invoker = on, security_barrier = false) as select * from keyless with local check option;
create view v2 with (check_option = cascaded, security_barrier) as select * from keyless;
select * from options where relname in ('m', 'v1', 'v2') order by 1;
alter view v1 set (security_barrier = true), reset (check_option);
create or replace view v2 as select * from keyless;
select * from options where relname in ('v1', 'v2') order by 1;
select definition, attstattarget from definitions, attributes where indisclustered and attributes.owner = 'm';
-- A rollback takes a declaration back.
begin;
alter table keyless set (fillfactor = 11);
rollback;
select reloptions from options where relname = 'keyless';
-- differs: earlier releases accepted any value, so it gives a warning
alter table keyless set (fillfactor = 5);
-- differs: earlier releases accepted any parameter, so it gives a warning
alter index used set (fastupdate = on);
-- differs: earlier releases accepted any storage, so it gives a warning
alter table keyless alter a set storage external;
-- differs: earlier releases accepted any index, so it gives a warning
alter table t cluster on t_gin;
select reloptions, attstorage, (select count(*) from definitions where indisclustered and owner = 't') from options, attributes where relname in ('keyless', 'used') and owner = 'keyless' and attnum = 1 order by relname;
-- A COLLATE behind DEFAULT belongs to the column, as pg_dump writes it.
create domain word as text default 'a' collate "und-x-icu" not null;
create table collated (a text default 'a'::text collate pg_catalog."und-x-icu", b varchar(5) default 'a' || 'b' collate "C" not null, c text default upper('a'::text collate "C"), d text[] default array['a'::text collate "C", 'b'], e word);
select column_name, collation_name, column_default from information_schema.columns where table_name = 'collated' order by 1;
insert into collated (a) values ('B'), ('a');
select a from collated order by a;
-- The extension bloom
create table sieve (a int, b text, c bigint);
insert into sieve select g % 10, 'b' || g % 7, g from generate_series(1, 200) g;
create index on sieve using bloom (a);
create extension bloom;
create index on sieve using bloom (c);
create unique index on sieve using bloom (a);
create index on sieve using bloom (a, b) with (length = 80, col2 = 4);
select * from definitions where owner = 'sieve';
select count(*), sum(c) from sieve where a = 3 and b = 'b2';
select count(*), sum(c) from sieve where b = 'b2';
drop extension bloom;
drop extension bloom cascade;
select count(*) from pg_am where amname = 'bloom';
-- Extended statistics
create table correlated (a int, b text, c int, d int);
create statistics pairs on c, a from correlated;
create statistics public.some_kinds (mcv, ndistinct) on a, b, d from correlated;
create statistics if not exists pairs on a, b from correlated;
comment on statistics pairs is 'they agree';
create table correlated_copy (like correlated including statistics);
alter statistics pairs rename to couples;
alter table correlated rename a to e;
alter table correlated alter c type bigint;
alter statistics couples set statistics 50;
select stxname, stxrelid::regclass, stxstattarget, stxkeys, stxkind, pg_get_statisticsobjdef(oid), pg_get_statisticsobjdef_columns(oid), obj_description(oid, 'pg_statistic_ext') from pg_statistic_ext order by 1;
select pg_describe_object(classid, objid, 0), pg_describe_object(refclassid, refobjid, refobjsubid) collate "C", deptype from pg_depend join pg_statistic_ext s on s.oid = objid where classid = 'pg_statistic_ext'::regclass and stxname = 'couples' order by 2;
alter table correlated drop d;
drop statistics if exists nothing, couples;
drop table correlated_copy;
select count(*) from pg_statistic_ext;
