-- section: sub-queries and outer columns in LIMIT and OFFSET
create table t(id int primary key, n int, s text);
insert into t values (1, 2, 'd'), (2, 0, 'c'), (3, null, 'b'), (4, 1, 'a');
select * from t order by s limit (select max(n) from t);
select id, id + 1, id + 2 from t order by id desc offset (select count(*) / 2 from t) limit 1;
select id from t order by id limit (select n from t where id = 3) offset (select 1) + 1;
select id from t order by id limit (select n from t);
select id from t order by id limit (select -1);
with c as (select 3 as k) select s from t order by 1 limit (select k from c);
select id from t union select 9 order by 1 desc limit (select 2);
select n % 2, count(*) from t group by 1 order by 2 desc, 1 limit (select 1);
select a.id, b.s from t a, lateral (select s from t order by s limit a.n) b order by 1, 2;
select a.id, b.id from t a left join lateral (select id from t where id > a.id order by id offset a.n) b on true order by 1, 2;
select id, array(select id from t order by id limit o.n), exists (select from t limit o.n) from t o order by 1;
select id from t o where exists (select from t i where i.id >= o.id offset o.id) order by 1;
select id from t o where id in (select id from t order by id desc limit o.n) order by 1;
select id, (select count(*) from (select from t limit (select o.n + 1)) q) from t o order by 1;
select id, (select s from t order by s limit 1 offset o.id) from t o order by 1;
select (select s from t limit o.n) from t o where id = 1;
delete from t where id in (select id from t order by id limit (select count(*) - 3 from t)) returning id;
-- section: SELECT without columns
select;
select from t;
select from t where id = 2 for update;
select from t order by s limit 2;
select from t group by n is null;
select count(*) from (select from t) q;
select * from t cross join (select from t where id = 2) q order by id;
select * from (select from t) q;
