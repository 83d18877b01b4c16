-- section: PL/pgSQL: declarations and assignments
create table item (id int primary key, name varchar(5) not null, price numeric(6,2) default 1, tags text[]);
insert into item values (1, 'a', 1.5, '{x}'), (2, 'b', 2.5, null), (3, 'c', null, '{y,z}');
create type pair as (a int, b text);
create type nest as (p pair, l int[]);
create domain positive as int not null check (value > 0);
create type mood as enum ('sad', 'ok');
create function declared(int, named text default 'n') returns text language plpgsql as $$
<<top>>
declare
  first alias for $1;
  c constant int := first * 2;
  n int not null default c + 1;
  price item.price%type = 1.005;
  same price%type := 2;
  whole item%rowtype;
  m mood := 'ok';
  d double precision := '1e3';
  at timestamp(0) with time zone := '2020-01-01 00:00:00.6+00';
  "Quoted" char(3) := 'q';
begin
  declare n text := 'inner'; named int := 7;
  begin
    top.n := top.n + 1;
    return concat_ws('|', n, top.n, named, declared.named, price, same, whole, m, d, at, "Quoted", $1);
  end;
end top $$;
select declared(2);
select declared(null);
create function parts() returns text language plpgsql as $$
declare
  l int[]; grid int[] := '{{1,2},{3,4}}'; p pair; n nest; ps pair[]; j jsonb := '{}'; r record; i item;
begin
  l[3] := 1; l[1] := '5'; l[4:5] := array[8, 9];
  grid[2][1] := 7.6;
  p.a := 1; p.b := 2;
  n.p.a := 3; n.l[1] := 4;
  ps[1] := p; ps[2].b := 'z';
  j['a']['b'] := '1';
  r := p; r.a := r.a + 1;
  i := row(9, 'r', 1.239, null);
  i.tags[1] := 't';
  p := '(5,five)';
  return concat_ws(' ', l, grid, p, n, ps, j, r, i, (n.p).a, ps[1].a, to_json(r));
end $$;
select parts();
create function converts(t text) returns text language plpgsql as $$
declare i int; b boolean; v varchar(3); d positive := 1;
begin
  i := t; b := i; v := t; d := i;
  return i || ' ' || b || ' ' || v;
end $$;
select converts('1');
select converts('x');
select converts('2');
select converts('0');
select converts('0001');
select converts(null);
create function from_table() returns text language plpgsql as $$
declare n int; t text;
begin
  n := count(*) from item where price is not null;
  t := (select name from item where id = n);
  if exists (select from item where name = t) then return t || max(id) from item; end if;
end $$;
select from_table();
do $$ declare n int; begin n := id from item; end $$;
do $$ declare n int; begin n := 1, 2; end $$;
do $$ declare n int; begin n := generate_series(1, 2); end $$;
do $$ declare n constant int := 1; begin n := 2; end $$;
do $$ declare n int not null; begin end $$;
do $$ declare n int; n text; begin end $$;
do $$ declare n no_such_type; begin end $$;
do $$ declare n no_such%rowtype; begin end $$;
do $$ declare d positive; begin end $$;
do $$ declare r record; begin r.a := 1; end $$;
do $$ declare r record; begin perform r.a; end $$;
do $$ declare r record; begin select 1 as a into r; perform r.b; end $$;
do $$ begin nobody := 1; end $$;
do $$ begin if true then null; end $$;
do $$ begin selec 1; end $$;
do $$ begin if false then perform no_such_function(); insert into no_such values (1); end if; end $$;
do language plpgsql 'begin end';
do 'select 1' language sql;
do 'begin end' language klingon;
create function collated(a text) returns text language plpgsql as $$
declare icu text collate "und-x-icu" := a; plain text collate "C" := a;
begin return (icu < 'B') || ' ' || (plain < 'B'); end $$;
select collated('a');

-- section: PL/pgSQL: names
create function conflict(id int) returns bigint language plpgsql as $$ begin return (select count(*) from item where id = 1); end $$;
select conflict(2);
create or replace function conflict(id int) returns bigint language plpgsql as $$
#variable_conflict use_variable
begin return (select count(*) from item where id = 2); end $$;
select conflict(2);
create or replace function conflict(id int) returns bigint language plpgsql as $$
#variable_conflict use_column
begin return (select count(*) from item where id = 2); end $$;
select conflict(2);
create function names(id int, name text, out price numeric) language plpgsql as $$
begin
  insert into item (id, name) values (id, name) on conflict on constraint item_pkey do update set name = names.name;
  update item i set price = names.id where i.id = names.id returning i.price into price;
  delete from item i where i.id = $1;
end $$;
select names(7, 'n');
create function ordered(k int) returns table (id int, total bigint) language plpgsql as $$
begin
  return query select i.id % k as id, count(*) as total from item i group by i.id % k order by total desc, id limit k;
end $$;
select * from ordered(2);
create function starred(i item) returns setof item language plpgsql as $$
declare r item;
begin
  select i.* into r;
  return query select r.*;
  return query select (i).*;
  return query execute 'select ($1).*' using i;
  return query select * from item t where row(t.*) is not distinct from row(r.*);
end $$;
select s.* from item, starred(item) s where item.id = 1;
create function follows(v anyelement) returns anyarray language plpgsql as $$
declare result alias for $0; twin v%type := v;
begin result := array[twin, v]; return result; end $$;
select follows(1), follows('a'::text), follows('ok'::mood);

-- section: PL/pgSQL: control structures
create function branches(n int) returns text language plpgsql as $$
declare t text;
begin
  if n < 0 then t := 'negative'; elsif n = 0 then t := 'zero'; elseif (case when n = 1 then true end) then t := 'one'; else t := 'many'; end if;
  case n when 0, 1 then t := t || ' small'; when 2 then null; else t := t || ' other'; end case;
  case when n < 3 then return t; when n is null then return t || ' null'; end case;
end $$;
select branches(-1), branches(0), branches(1), branches(2), branches(null);
select branches(3);
create function loops() returns text language plpgsql as $$
declare t text := ''; n int := 0; l int[]; a int; b text;
begin
  <<outer>> for i in 1..3 loop
    for j in reverse 10..1 by 4 loop
      continue outer when j < 5; exit outer when i = 3;
      t := t || i || ':' || j || ' ';
    end loop;
  end loop outer;
  while n < 3 loop n := n + 1; continue when n = 2; t := t || n; end loop;
  loop n := n - 1; exit when n < 0; end loop;
  <<block>> begin exit block; t := 'never'; end;
  for i in n..n+1 loop t := t || i; end loop;
  for i in 2147483646 .. 2147483647 loop t := t || '.'; end loop;
  for i in 1..0 loop end loop;
  t := t || found;
  foreach n in array array[[1, 2], [3, 4]] loop t := t || n; end loop;
  foreach l slice 1 in array array[[1, 2], [3, 4]] loop t := t || l::text; end loop;
  foreach n in array '{}'::int[] loop t := 'never'; end loop;
  foreach a, b in array array[(1, 'x')::pair] loop t := t || a || b; end loop;
  for a, b in select id, name from item order by id loop t := t || a || b; end loop;
  for a in execute 'select $1 + g from generate_series(1, 2) g' using 10 loop t := t || a; end loop;
  for b in update item set name = name where id = 1 returning name loop t := t || b; end loop;
  return t;
end $$;
select loops();
do $$ begin for i in 1..null loop end loop; end $$;
do $$ begin for i in 1..2 by 0 loop end loop; end $$;
do $$ declare n int; begin foreach n in array null::int[] loop end loop; end $$;
do $$ declare n int; begin foreach n in array 1 loop end loop; end $$;
do $$ begin exit; end $$;
do $$ begin loop continue nowhere; end loop; end $$;
do $$ begin return 1; end $$;
create function fib(n int) returns int language plpgsql immutable as $$ begin return case when n < 2 then n else fib(n - 1) + fib(n - 2) end; end $$;
select fib(15);
create function endless(n int) returns int language plpgsql as $$ begin return endless(n + 1); end $$;
select endless(1);
create function silent() returns int language plpgsql as $$ begin end $$;
select silent();
set statement_timeout = 100;
do $$ begin loop begin loop end loop; exception when others then null; end; end loop; end $$;
reset statement_timeout;

-- section: PL/pgSQL: results
create function outs(a int, out twice int, inout t text) language plpgsql as $$ begin twice := 2 * a; t := t || '!'; return; end $$;
select *, outs(1, 'b') from outs(2, 'a');
create function numbers(n int) returns setof int language plpgsql as $$
begin for i in 1..n loop return next i; end loop; return next '7'; return query values (8), (9); return; return next 0; end $$;
select numbers(2);
select id, n from item, numbers(id) n where n < 3 order by 1, 2;
create function tabled() returns table (n int, t text) language plpgsql as $$
begin n := 1; return next; t := 'x'; return next; return query select id, name::text from item where id = 1; n := found::int; return next; end $$;
select * from tabled();
create function anonymous() returns record language plpgsql as $$ begin return (1, 'a'::text); end $$;
select anonymous(), * from anonymous() as (a int, b text);
select * from anonymous() as (a int, b int);
create function one(n int) returns item language plpgsql stable as $$ declare i item; begin select * into i from item where id = n; return i; end $$;
select one(1), one(9), (one(2)).name, one(9) is null;
create function misfit() returns setof pair language plpgsql as $$ begin return query select 1::bigint, 'a'::text; end $$;
select * from misfit();
create function nothing() returns void language plpgsql as $$ begin end $$;
select nothing(), nothing() is null;
create function wrong() returns int language plpgsql as $$ begin return next 1; end $$;
create function wrong() returns int language plpgsql as $$ begin return; end $$;
create function wrong(out a int) language plpgsql as $$ begin return 1; end $$;

-- section: PL/pgSQL: SQL statements and EXECUTE
create function statements() returns text language plpgsql as $$
declare t text := ''; n bigint; a int; b text; r record;
begin
  select into a, b id, name from item order by id desc; t := t || a || b || found;
  select id into a from item where false; t := t || coalesce(a, 0) || found;
  perform * from item; get diagnostics n = row_count; t := t || n;
  update item set price = price where id < 3; get diagnostics n := row_count; t := t || n || found;
  with gone as (delete from item where id = 9 returning id) select count(*) into n from gone; t := t || n;
  merge into item using (select 1 as k) s on id = k when matched then update set name = name; t := t || found;
  execute format('select %I from item where id = $1', 'name') into strict b using 2; t := t || b;
  execute 'update item set name = name'; get diagnostics n = row_count; t := t || n;
  execute 'select 1; select 2 as x' into r; t := t || r.x;
  execute 'select $1::int' using '4' into a; t := t || a;
  execute 'show application_name' into b;
  execute '';
  return t;
end $$;
select statements();
do $$ begin select 1; end $$;
do $$ declare n int; begin select id into strict n from item; end $$;
do $$ declare n int; begin select id into strict n from item where false; end $$;
do $$ declare n int; begin update item set name = name returning id into n; end $$;
do $$ declare n int; begin update item set name = name into n; end $$;
do $$ begin execute null; end $$;
do $$ declare n int; begin execute 'select n'; end $$;
do $$ begin execute 'commit'; end $$;
do $$ begin savepoint s; end $$;
do $$ begin copy item to stdout; end $$;
create function writes() returns void language plpgsql stable as $$ begin delete from item; end $$;
select writes();
create function defines(n int) returns text language plpgsql as $$
declare t text;
begin
  create temp table scratch on commit drop as select id from item where id <= n;
  create table made (id serial primary key, v text);
  insert into made (v) select id::text from scratch;
  alter table made add column w int not null default 5;
  create unique index on made (v);
  create view shown as select * from made;
  comment on table made is 'x';
  grant select on made to public;
  lock table made;
  analyze made;
  set local lock_timeout = '1s';
  notify somebody;
  select string_agg(v || w, ',' order by v) into t from shown;
  truncate made;
  drop table made cascade;
  return t || current_setting('lock_timeout');
end $$;
select defines(1);
select defines(2);
do $$ begin create type colour as enum ('red'); exception when duplicate_object then null; end $$;
do $$ begin create type colour as enum ('red'); exception when duplicate_object then null; end $$;
do $d$ begin create function inner_one() returns int language plpgsql as 'begin return 1; end'; perform inner_one(); do 'begin end'; end $d$;
create table seen (n bigint);
create function volatile_count() returns bigint language plpgsql as $$ begin return (select count(*) from seen); end $$;
create function stable_count() returns bigint language plpgsql stable as $$ begin return (select count(*) from seen); end $$;
create function adds() returns bigint language plpgsql as $$ begin insert into seen values (0); return stable_count(); end $$;
select adds(), volatile_count(), stable_count(), (select count(*) from seen) from generate_series(1, 1);
select adds() from seen;
do $$ declare r record; begin for r in select * from seen loop insert into seen values (1); end loop; end $$;
select n, count(*) from seen group by n order by n;
select adds(), volatile_count() from generate_series(1, 3);
select id, adds() from item order by id desc limit 1;
select id from generate_series(1, 9) id where adds() > 0 limit 2;
select case when id = 1 then adds() end from item where id < 3 order by id;
select (select count(*) from (select adds() from item) s), (select count(*) from seen where false and adds() > 0);
select count(*) from seen;
alter table item add column extra int default 4;
select one(1);
alter table item drop column extra;
begin read only;
select volatile_count();
select adds();
rollback;

-- section: PL/pgSQL: errors and messages
create function caught(statement text) returns text language plpgsql as $$
declare state text; message text; detail text; hint text; c text; k text; t text; s text; d text;
begin
  execute statement;
  return 'fine';
exception when others or assert_failure then
  get stacked diagnostics state = returned_sqlstate, message = message_text, detail = pg_exception_detail, hint = pg_exception_hint,
    c = column_name, k = constraint_name, t = table_name, s = schema_name, d = pg_datatype_name;
  return concat_ws('|', state, message, detail, hint, c, k, t, s, d, state = sqlstate and message = sqlerrm);
end $$;
select caught('insert into item values (1, ''x'')');
select caught('select 1 / 0');
select caught($$do 'begin raise ''% is 100%% %'', array[1], null; end'$$);
select caught($$do 'begin raise unique_violation using detail = ''d'', hint = 1, column = ''c'', constraint = ''k'', table = ''t'', schema = ''s'', datatype = ''y''; end'$$);
select caught($$do 'begin raise sqlstate ''AB123''; end'$$);
select caught($$do 'begin raise using errcode = ''division_by_zero'', message = ''m''; end'$$);
select caught($$do 'begin raise ''m'' using message = ''n''; end'$$);
select caught($$do 'begin raise ''%''; end'$$);
select caught($$do 'begin raise; end'$$);
select caught($$do 'begin raise nonsense; end'$$);
select caught($$do 'begin raise warning ''w''; raise notice ''n''; raise info ''i''; raise log ''l''; raise debug ''d''; end'$$);
select caught($$do 'begin assert 1 = 2, ''no'' || 1; end'$$);
select caught($$do 'begin assert null; exception when others then null; end'$$);
select caught($$do 'begin perform 1 / 0; exception when data_exception then raise; end'$$);
select caught($$do 'begin raise serialization_failure; exception when transaction_rollback then raise ''got it''; end'$$);
select caught('select endless(1)') like '54001%';
select caught($$do '#print_strict_params on
declare n int := 9; begin select id into strict n from item where id = n; end'$$);
set plpgsql.check_asserts = off;
do $$ begin assert false; end $$;
reset plpgsql.check_asserts;
create table child (id int references item, later int references item deferrable initially deferred);
create function undone() returns text language plpgsql as $$
declare n int := 0;
begin
  insert into item values (10, 'kept');
  begin
    n := 1;
    insert into item values (11, 'lost');
    insert into child values (null, 98);
    create table lost ();
    perform set_config('application_name', 'lost', false);
    begin insert into item values (12, 'lost'); exception when others then n := 100; end;
    begin insert into item values (13, 'lost'); raise 'x'; exception when division_by_zero then n := 100; end;
  exception when sqlstate 'P0001' then n := n + 1;
  end;
  begin insert into child values (99); exception when foreign_key_violation then n := n + 1; end;
  begin insert into item values (10, 'twice'); exception when unique_violation then n := n + 1; end;
  begin update item set name = null; exception when not_null_violation then n := n + 1; end;
  return concat_ws(' ', n, to_regclass('lost'), current_setting('application_name') = 'lost', (select array_agg(id) from item where id > 9));
end $$;
select undone();
create function inner_place() returns text language plpgsql as $$ declare t text; begin get diagnostics t = pg_context; return t; end $$;
create function failing() returns void language plpgsql as $$
begin
  raise 'no';
end $$;
create function places() returns setof text language plpgsql as $$
declare t text;
begin
  return next inner_place();
  select inner_place() into t;
  return next t;
  begin perform failing(); exception when others then get stacked diagnostics t = pg_exception_context; return next t; end;
  begin execute 'select failing()'; exception when others then get stacked diagnostics t = pg_exception_context; return next t; end;
end $$;
select * from places();

-- section: PL/pgSQL: cursors
create function cursors() returns text language plpgsql as $$
declare
  bound cursor (low int, high int) for select id, name from item where id between low and high order by id;
  free refcursor; r record; n int; t text := '';
begin
  for x in bound(high := 2, low := 1) loop t := t || x.name; end loop;
  open bound(2, 3);
  loop fetch bound into r; exit when not found; t := t || r.id; end loop;
  close bound;
  open free scroll for select g from generate_series(1, 9) g;
  fetch last from free into n; t := t || n;
  fetch prior from free into n; t := t || n;
  fetch absolute 2 from free into n; t := t || n;
  fetch relative n + 1 from free into n; t := t || n;
  move backward 2 in free; move free;
  fetch next from free into n; t := t || n;
  move forward all from free; get diagnostics n = row_count; t := t || n;
  close free;
  open free for execute 'select $1' using 7;
  fetch free into n;
  return t || n;
end $$;
select cursors();
create function opens(c refcursor, low int) returns refcursor language plpgsql as $$
begin open c for select id from item where id > low order by id; low := 100; delete from item where id = 10; return c; end $$;
begin;
select opens('mine', 1);
fetch 1 from mine;
fetch all from mine;
select opens('mine', 1);
rollback;
select 'a'::refcursor::text, 'b'::text::refcursor, array['c']::refcursor[];
do $$ declare c refcursor; n int; begin fetch c into n; end $$;
do $$ declare c cursor for select 1; begin open c; close c; close c; end $$;
do $$ declare c cursor (a int) for select a; begin open c; end $$;
do $$ declare c int; begin open c for select 1; end $$;
do $$ declare c cursor for select 1; n int; begin begin open c; raise 'x'; exception when others then fetch c into n; end; end $$;
do $$ declare c refcursor; n int; begin open c for update item set name = name where id = 1 returning id; fetch c into n; assert n = 1; end $$;
do $$ declare c cursor for select * from item where id < 3 for update; begin for r in c loop update item set price = r.id * 10 where current of c; end loop; end $$;
select id, price from item order by id;

-- section: PL/pgSQL: procedures and transaction control
create table step (n int primary key);
create procedure steps(high int, inout done int default 0) language plpgsql as $$
begin
  for i in 1..high loop
    insert into step values (i);
    if i % 2 = 0 then commit; done := done + 1; else rollback; end if;
  end loop;
end $$;
call steps(4);
call steps(4);
select * from step order by n;
do $$ declare d int := 10; begin delete from step; call steps(done => d, high => 2); insert into step values (d); commit; insert into step values (0); raise 'late'; end $$;
select * from step order by n;
do $$ declare r record; begin for r in select n from step order by n loop update step set n = n + 100 where n = r.n; commit; end loop; end $$;
do $$ declare c cursor for select n from step; begin for r in c loop insert into step values (-r.n); commit and chain; end loop; end $$;
do $$ declare c cursor for select n from step; begin for r in c loop delete from step; rollback; end loop; end $$;
select * from step order by n;
do $$ begin commit; set transaction isolation level repeatable read; commit and chain; assert current_setting('transaction_isolation') = 'repeatable read'; end $$;
do $$ begin call steps(1, 2); end $$;
do $$ begin begin commit; exception when division_by_zero then null; end; end $$;
do $$ begin begin raise 'x'; exception when others then commit; end; end $$;
do $$ begin execute 'call steps(1)'; end $$;
do $$ begin insert into child values (null, 99); commit; end $$;
do $$ begin create table early (n int); insert into early values (1); commit; create index on early (n); commit; drop table early; rollback; end $$;
select * from early;
begin;
call steps(1);
rollback;
create function commits() returns void language plpgsql as $$ begin call steps(1); end $$;
select commits();
create procedure definer() language plpgsql security definer as $$ begin commit; end $$;
call definer();

-- section: PL/pgSQL: arrays in loops
create function filled(n int) returns text language plpgsql as $$
declare a int[]; b int[]; kept int[];
begin
  for i in 1..n loop
    a[i] := i; b := b || -i;
    if i = 600 then kept := a; end if;
  end loop;
  a[513] := 0; kept := kept || 7; b[-600] := 1;
  return concat_ws(' ', (select sum(x) from unnest(a || b) x), kept[513], kept[601], a[601], array_dims(b), b[-1] is null, a[n]);
end $$;
select filled(3000);

-- section: PL/pgSQL: what a body may not run, and extra checks
do $$ begin vacuum item; end $$;
do $$ begin create index concurrently on item (name); end $$;
do $$ begin create database inside; end $$;
do $$ begin raise sqlstate '00000'; end $$;
create function twice(id int) returns table (id int) language plpgsql as $$ begin end $$;
set plpgsql.extra_errors = 'all';
create function shadows(x int) returns void language plpgsql as $$ declare x int; begin end $$;
do $$ declare x int; begin select id into x from item; end $$;
do $$ declare x int; begin select 1, 2 into x; end $$;
do $$ declare x int; p pair; begin select 1 into x; select 1, 'a' into p; end $$;
reset plpgsql.extra_errors;

-- section: PL/pgSQL: what migrations do
do $$ begin alter table item add constraint named unique (name); alter table item add constraint named unique (name); exception when duplicate_table then null; end $$;
create type spec as (tries int);
create function tries(specs spec[]) returns text language plpgsql as $$ begin return pg_typeof(specs[1].tries); end $$;
alter type spec alter attribute tries type smallint;
select tries(array[row(1)::spec]);
create table job (id int primary key, locked bool, available bool generated always as (not locked) stored);
insert into job values (1, true), (2, false);
create unique index on job ((id % 2)) where available;
insert into job values (3, false);
update job set locked = false where id = 1;
update job set locked = true where id = 3;
update job set locked = false where id = 1;
select id from job where available and id % 2 = 1;
select grantee, privilege_type, is_grantable::text from information_schema.routine_privileges where routine_name = 'tries' order by 1;

-- section: PL/pgSQL: rows, cursors and times
create domain short_pair as pair check (length((value).b) < 2);
do $$ declare p short_pair := (1, 'a'); begin p.a := 2; p.b := 'long'; end $$;
do $$ declare c constant refcursor; begin open c for select 1; end $$;
create function holes() returns setof pair language plpgsql as $$ declare p pair; begin return next p; end $$;
select holes();
create function ranged(anyelement) returns anyrange language plpgsql as $$ begin end $$;
do $$ declare began timestamptz := statement_timestamp(); begin perform pg_sleep(0.005); commit; assert (select statement_timestamp() from item limit 1) = began and now() > began; end $$;
create sequence turns;
do $$ declare n int; t pg_catalog.pg_tables; c information_schema.columns; begin select nextval('turns') into n from generate_series(1, 9); execute 'select nextval(''turns'') from generate_series(1, 9)' into n; end $$;
select currval('turns');
create table stamped (id int);
create function tell_origin() returns trigger language plpgsql as $$ begin raise 'from %', new.tableoid::regclass; end $$;
create constraint trigger tell after insert on stamped for each row execute function tell_origin();
insert into stamped values (1);
alter table stamped drop constraint if exists tell;
