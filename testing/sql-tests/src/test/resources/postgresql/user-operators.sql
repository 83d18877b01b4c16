-- section: operators of users
create schema ops;
create type mood as enum ('sad', 'ok');
create table t (id int primary key, m mood, s varchar(5));
insert into t values (1, 'sad', 'ok'), (2, 'ok', 'ok'), (3, null, null);
create function same(mood, text) returns bool language sql stable as 'select $1::text = $2';
create function fact(n int) returns bigint language plpgsql immutable strict as $$ begin return case when n < 2 then 1 else n * fact(n - 1) end; end $$;
create function either(anyelement, anyelement) returns anyelement language sql immutable as 'select coalesce($1, $2)';
create function minus(a int, b int) returns int language sql immutable return a - b;
create function is_text(a int, b text) returns bool language sql immutable return b = 'one' and a = 1;
create operator = (leftarg = mood, rightarg = text, function = same);
create operator = (leftarg = int, rightarg = text, procedure = is_text);
create operator ops.!! (rightarg = int, function = fact);
create operator ?? (leftarg = anyelement, rightarg = anyelement, function = either, commutator = ??);
create operator + (leftarg = int, rightarg = int, function = minus);
select id, m = s, m = 'ok', id = '2', id = 'one'::text, m ?? 'ok', (s ?? s)::text, id ?? 0 from t order by id;
select operator(ops.!!) 5, 3 + 1, 3 operator(public.+) 1, 3 operator(pg_catalog.+) 1, 1.5 + 1;
select !! 5;
select 1 ?? 'a'::text;
do $$ begin perform m operator(pg_catalog.=) s from t; raise 'found'; exception when undefined_function then null; end $$;
set search_path = ops, public, pg_catalog;
select !! 3, 3 + 1, 3.0 + 1;
reset search_path;
create operator = (leftarg = mood, rightarg = text, function = same);
create operator ## (leftarg = int, function = fact);
create operator ## (rightarg = int);
create operator ## (rightarg = text, function = fact);

-- section: operators of users in definitions
create view v as select id, operator(ops.!!) id as f, s ?? 'none' as s, id operator(public.+) 1 as less, id + 1 as more from t where m = s or id = 3;
create index on t ((operator(ops.!!) id));
alter table t add constraint known check ((id ?? 0) > 0);
select * from v order by id;
select pg_get_viewdef('v'), pg_get_viewdef('v', true);
select pg_get_constraintdef(oid) from pg_constraint where conname = 'known';
select id from t where (operator(ops.!!) id) = 6;
create or replace function minus(a int, b int) returns int language sql immutable return a - 2 * b;
select less from v order by id;
set search_path = public, pg_catalog;
select less, more from v order by id;
reset search_path;
create function counted() returns bigint begin atomic select count(*) from t; end;
select classid::regclass, refclassid::regclass from pg_depend where objid = 'counted'::regproc and refobjid = 't'::regclass;
comment on operator ?? (anyelement, anyelement) is 'or else';
select oprname, oprkind, oprleft::regtype, oprright::regtype, oprresult::regtype, oprcode, obj_description(oid, 'pg_operator') from pg_operator where oprnamespace in ('public'::regnamespace, 'ops'::regnamespace) order by 1, oprleft::regtype::text;
select count(*) from pg_proc where pronamespace = 'ops'::regnamespace;
grant execute on all functions in schema ops to public;
alter operator ops.!! (none, int) set schema public;
alter operator !! (none, int) owner to current_user;
select !! 4;
drop operator !! (none, int);
drop function same;
drop operator = (int, text);
select 1 = 'one'::text;
drop operator if exists = (int, text);
drop function fact cascade;
select to_regclass('v'), count(*) from pg_operator where oprname = '!!' and oprnamespace = 'public'::regnamespace;
drop type mood cascade;
select count(*) from pg_operator where oprname = '=' and oprnamespace = 'public'::regnamespace;

-- section: a reader's routines do not change what a definition means
create schema mine;
create table guarded (name text check (length(name) < 4), tag text default upper('t'), small text generated always as (lower(name)) stored);
create view shouted as select upper(name) as loud, name like 'A%' as starts, e from guarded, unnest(array[7]) e where name <> 'x';
create function mine.length(text) returns int language sql immutable return 0;
create function mine.upper(text) returns text language sql immutable return 'mine';
create function mine.lower(text) returns text language sql immutable return 'mine';
create function mine.unnest(int[]) returns setof int language sql as 'select 0';
create function mine.never(text, text) returns bool language sql immutable return false;
create operator mine.<> (leftarg = text, rightarg = text, function = mine.never);
create operator mine.~~ (leftarg = text, rightarg = text, function = mine.never);
set search_path = mine, pg_catalog, public;
insert into guarded (name) values ('too long');
insert into guarded (name) values ('Ab') returning *, upper(name), name <> 'x', name like 'A%';
select * from shouted;
reset search_path;

-- section: no construct passes over a user's operator
create type grade as enum ('low', 'high');
create table graded (g grade check (g in ('low', 'high')));
create view lows as select g from graded where g in ('low');
create function always(grade, grade) returns bool language sql immutable return true;
create operator = (leftarg = grade, rightarg = grade, function = always);
create operator >= (leftarg = grade, rightarg = grade, function = always);
insert into graded values ('high');
select count(*) from lows;
select count(*) from graded where g = 'low';
-- differs: refused, because only a symbol between two values calls a user's operator
select count(*) from graded where g in ('low', 'low');
-- differs: refused likewise
select count(*) from graded where g = any ('{low}');
-- differs: refused likewise
select count(*) from graded where g in (select 'low'::grade);
-- differs: refused likewise
select g between 'high' and 'high' from graded;
-- differs: refused likewise
select case g when 'low' then 1 end from graded;
-- differs: refused likewise
select nullif(g, 'low') is null from graded;
-- differs: refused likewise
select g is distinct from 'low' from graded;
select (g, 1) = ('low'::grade, 1) from graded;
-- differs: refused likewise
select count(*) from graded join (values ('low'::grade)) v (g) using (g);
-- differs: refused likewise
create view refused as select g from graded where g in ('low', 'high');
