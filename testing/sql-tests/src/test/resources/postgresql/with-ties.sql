-- section: FETCH WITH TIES
create table t(id int primary key, a int, s text);
insert into t values (1,5,'x'),(2,7,'y'),(3,7,'z'),(4,7,'w'),(5,null,'v'),(6,9,'u');
select x from generate_series(1, 5) x order by x % 2 fetch first 1 row with ties;
select id, a from t order by a fetch first 2 rows with ties;
select * from t order by a desc nulls last offset 1 fetch first 1 rows with ties;
select a, count(*) from t group by a order by count(*), 1 fetch first 2 rows with ties;
select a as b, s from t order by b, s fetch first 3 rows with ties;
select a, s from t order by 1 fetch next row with ties;
select a from t fetch first 2 rows with ties;
select (select s from t order by a fetch first row with ties);
select distinct on (a) a, s from t order by a, s limit 3;
select distinct on (a) * from t order by a, s desc;
drop table t;
