-- section: functions over outer columns
create table t(id int, tags text[]); insert into t values (1,'{b,a}'),(2,null);
select id, array(select x from unnest(tags) x order by 1) from t order by 1;
select id, array_to_string(array(select quote_ident(x) || ' ' || quote_literal(x) from unnest(tags) x order by x), E',\n') from t order by 1;
select id, (select max(x) from unnest(tags) x) from t order by 1;
select id, array(select x from unnest(array['q']) x where x > 'a' order by x) from t order by 1;
drop table t;
create table t(id int, tags text[], n int, j jsonb); insert into t values (1,'{b,a}',2,'{"a":1}'),(2,null,3,'[1]');
select id, (select sum(g) from generate_series(1, n) g) from t order by 1;
select id, array(select key from jsonb_each(j) where jsonb_typeof(j) = 'object') from t where id = 1;
select id, (select count(*) from unnest(tags) x, generate_series(1, n) y where x <> 'a') from t order by 1;
select id from t where exists (select 1 from unnest(tags) x where x = 'a');
select id from t where 'b' in (select unnest(tags));
select t.id, x from t, unnest(tags) x order by 1, 2;
select t.id, x, i from t left join lateral unnest(tags) with ordinality as u(x, i) on true order by 1, 2;
select id, (select string_agg(v, ',') from (values (n), (id)) as q(a), lateral (select a::text || id as v) w) from t order by 1;
drop table t;
