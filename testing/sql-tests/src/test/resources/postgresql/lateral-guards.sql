-- section: ON keeps a lateral function from rows on which it would fail
create table docs(id int primary key, v jsonb);
insert into docs values (1, '{"a": 1, "b": {"c": 2}}'), (2, '[1, 2]'), (3, '5'), (4, null);
select id, k from docs join lateral jsonb_object_keys(v) s(k) on jsonb_typeof(v) = 'object' order by 1, 2;
select id, k from docs join jsonb_object_keys(v) s(k) on k <> 'a' and (id > 0 and jsonb_typeof(v) = 'object');
select id, e from docs join lateral (select jsonb_array_elements(v) e) s on jsonb_typeof(v) = 'array' order by 1, 2;
select id, k from docs join lateral jsonb_object_keys(v) s(k) on id = (select min(id) from docs) order by 1, 2;
select id, k from docs join lateral jsonb_object_keys(v) s(k) on false;
select id, k from docs join lateral jsonb_object_keys(v) s(k) on id < 3;
-- section: Hibernate's json_mergepatch walks a document this way
with recursive r(k, v) as (select '', v from docs where id = 1 union select s.k, r.v -> s.k from r join lateral jsonb_object_keys(r.v) s(k) on jsonb_typeof(r.v) = 'object') select * from r order by 1;
-- section: such a condition removes no row of an outer join
select id, n from docs left join lateral generate_series(1, id) n on id = 2 order by 1, 2;
select o, id, n from generate_series(1, 3) o left join (docs join lateral generate_series(1, id) n on id = 2) on o = id order by 1, 3;
select o, id, n from generate_series(1, 3) o left join docs on o = id and id > 1 join lateral generate_series(1, o) n on id is null order by 1, 3;
select id, (select count(*) from docs d join lateral generate_series(1, d.id) n on docs.id = 2 and d.id < 3) from docs order by 1;
select id, n from docs join lateral generate_series(1, id) n on exists (select from docs d where d.id = n + 3) and id > 2 order by 1;
select id, n from docs join lateral generate_series(1, id) n on id = 2 order by 1, 2 for update of docs;
