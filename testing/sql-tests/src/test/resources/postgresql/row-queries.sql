-- section: rows and sub-queries
create table t(a int, b int, c text); insert into t values (1,2,'x'),(3,4,'y'),(null,5,'z');
select c from t where (a, b) = (select 3, 4) order by 1;
select c, (a, b) = (select 3, 4), (a, b) < (select 3, 4), (a, b) <> (select 1, 2 where false) from t order by 1;
select c from t o where (a, b) = (select max(a), max(b) from t i where i.c = o.c) order by 1;
select c from t where (a, b) = (select a, b from t);
select c from t where row(a) = (select 3);
select c from t where a = (select 3);
select c from t where (a, b) in (select 3, 4);
drop table t;
