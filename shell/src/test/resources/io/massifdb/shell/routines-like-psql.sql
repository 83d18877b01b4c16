begin;
create function sign_of(n int) returns text language sql
begin atomic
  select 1;
  select case when n < 0 then 'minus' else 'plus' end;
end;
create function sign_of(n text) returns text language sql return n;
select sign_of(-1);
\sf sign_of(int)
create function keep() returns trigger language plpgsql as $$ begin return new; end $$;
\sf keep
create procedure nothing() language sql as '';
call nothing();
do $$ begin null; end $$;
\df
create table events (id int primary key, code int unique deferrable initially deferred, during int4range,
  exclude using gist (during with &&));
create trigger first before insert on events for each row execute function keep();
create trigger second after update of code on events for each row when (new.id > 0) execute function keep();
alter table events disable trigger second;
alter table events enable row level security;
\d events
create policy mine on events as restrictive for update to massif using (id > 0) with check (code > 0);
create policy everybody on events using (true);
\d events
create table sales (region text, amount int) partition by list (region);
\d sales
create table sales_eu partition of sales for values in ('eu');
\d sales
\d sales_eu
set standard_conforming_strings = off;
set escape_string_warning = off;
select 'it\'s; fine' as text;
rollback;
