-- section: types of parameters
create table t(id int primary key, s text);
insert into t values (1, 'a'), (2, 'b'), (3, 'c');
prepare a as select id from t union select $1 order by 1;
prepare b as select * from (values ($1::int, $2), ($3, $4)) v;
prepare c as select $1 in (select id from t), $2 > all (select id from t);
prepare d as select sum(id) over (order by id rows $1 preceding), lag(id, $2, $3) over (order by id), ntile($4) over (order by id), nth_value(id, $5) over (order by id) from t;
prepare e as select count(*) filter (where $1), $2 is true from t having $3;
prepare f as insert into t values ($1) on conflict (id) do update set s = $2 where $3;
select name, parameter_types::text from pg_prepared_statements order by 1;
execute a(9);
execute b(1, 'x', 2, 'y');
execute c(2, 2);
execute d(1, 2, 0, 2, 2);
execute e(false, null, true);
execute f(1, 'z', false);
-- section: names of the encoding
set client_encoding = '''utf-8''';
show client_encoding;
