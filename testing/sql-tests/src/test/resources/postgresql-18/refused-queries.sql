-- section: locks on rows that are not those of a table
CREATE TABLE t (a int PRIMARY KEY, b text, n numeric);
CREATE TABLE u (x int, y int);
INSERT INTO t VALUES (1, 'a', 1);
INSERT INTO u VALUES (1, 1);
select count(*) from t for update;
select a from t group by a for update;
select distinct a from t for update;
select a, row_number() over () from t for update;
select generate_series(1,2) from t for update;
values (1) for update;
select * from (values (1)) v(x) for update;
select * from (values (1)) v(x) for update of v;
select * from (select count(*) from t) s for update;
select * from t, (select count(*) from t) s for update of t;
select * from t left join u on a=x for update;
select * from t left join u on a=x for update of t;
select * from t left join u on a=x for update of u;
select * from t left join u on a=x where y=1 for update;
select * from t left join u on a=x where y is not null for update;
select * from t left join u on a=x join t t2 on t2.a=u.y for update;
select * from t full join u on a=x for update of t;
select * from t left join generate_series(1,2) g on a=g for update;
select * from t, generate_series(1,2) g for update of g;
with c as (select * from t) select * from c for update of c;
with c as (select * from u) select * from t left join c on a=x for update;
select a from t union select x from u for update;

-- section: locks on the nullable side of a join
CREATE VIEW joined AS SELECT a, x, y, coalesce(y, 0) AS z FROM t LEFT JOIN u ON a = x;
select * from joined for update;
select * from joined where a = 1 for update;
select * from joined where z = 1 for update;
select * from joined where y = 1 for update;
select * from (select * from joined order by a) s where y + 1 = 2 for share;
select * from (select * from joined limit 1) s where y = 1 for share;
select * from joined j join t on t.a = j.y for update of j;
select * from joined j, t for update of t;
select * from t left join (select * from u) s on a = x for update;
select * from t left join (select * from u for update) s on a = x;
select * from t left join (select * from u for update) s on a = x for update of t;
select * from t left join (select 1 as x) s on a = x for update;
select * from t left join u on a = x where y is null for update;
select * from t left join u on a = x where not (y is null) for update;
select * from t left join u on a = x where y = 1 or a = 1 for update;
select * from t left join u on a = x where y = 1 or x = 1 for update;
select * from t left join u on a = x where false or x in (1, 2) for update;
select * from t left join u on a = x where y = 1 or y is null for update;
select * from t left join u on a = x where coalesce(y, 1) = 1 for update;
select * from t left join u on a = x where y is distinct from 2 for update;
select * from t left join u on a = x where case when y = 1 then true else false end for update;
select * from t left join u on a = x where y in (select a from t) for update;
select * from t left join u on a = x where y between 0 and 2 for update;
select * from t left join u on a = x where (x, y) = (1, 1) for update;
select * from t left join u on a = x where y::text like '1%' for update;
select * from t left join u on a = u.x left join u w on w.x = a where w.y = 1 for update;
select * from t left join u on a = u.x left join u w on w.x = u.y where w.y = 1 for update;
select * from t left join u on a = u.x left join u w on w.x = u.y where w.y = 1 for update of u;
select * from t left join u on a = u.x left join u w on w.x = u.y for update of u;
select * from t left join (u left join u w using (x)) on a = w.y where u.y = 1 for update;
select * from u right join t on a = x where a = 1 for update;
select * from t full join u on a = x where a = 1 for update;
select * from t full join u on a = x where a = 1 for update of t;
select * from t full join u on a = x where a = y for update;

-- section: new definitions follow the rules of queries
create policy p on t using (a in (select x from u order by 'x'));
create policy p on t using (a in (select x as z from u order by z + 1));
create policy p on t using (true);
alter policy p on t with check (exists (select 1 from t t1, u join t t2 on t1.a = t2.a));
create function f() returns int begin atomic select a from t order by 'x'; end;
create function f() returns int return (select distinct on (a) a from t order by b);
create procedure f() begin atomic update u set (x) = 1; end;

-- section: a recursive term keeps the length of its seed
create table tree (id int, parent int, name varchar(9), amount numeric(5, 2), at timestamp(0), tags varchar(3)[]);
insert into tree values (1, null, 'a', 1), (2, 1, 'b', 2);
with recursive r(n) as (select 'a'::varchar(3) union all select (n || 'a')::varchar from r where n = 'a') select * from r;
with recursive r(n) as (select 'a'::varchar union all select (n || 'a')::varchar(3) from r where n = 'a') select * from r;
with recursive r(n) as (select amount from tree union all select n + 1 from r where n < 2) select * from r;
with recursive r(n) as (select tags from tree union all select n || 'a'::varchar from r where false) select * from r;
-- differs: ARRAY[…] has no length to lose
with recursive r(n) as (select array[name] from tree union all select n || 'a'::varchar from r where false) select * from r;
with recursive r as (select * from tree where id = 1 union all select c.* from tree c join r on c.parent = r.id) select * from r;
with recursive r(id, n) as (select id, name from tree where id = 1 union all select c.id, coalesce(c.name, n) from tree c join r on c.parent = r.id) select * from r;
with recursive r(id, n) as (select id, name from tree where id = 1 union all select c.id, case when c.id = 2 then c.name else n end from tree c join r on c.parent = r.id) select * from r;
with recursive r(id, n) as (select id, name from tree where id = 1 union all select c.id, nullif(c.name, 'x') from tree c join r on c.parent = r.id) select * from r;
with recursive r(id, n) as (select id, name from tree where id = 1 union all select c.id, greatest(c.name, n) from tree c join r on c.parent = r.id) select id, n::text from r;
with recursive r(id, n) as (select id, name from tree where id = 1 union all select id + 1, (select name from tree where id = 2) from r where id < 2) select * from r;
with recursive r(id, n) as (select id, array[name] from tree where id = 1 union all select c.id, array[c.name] from tree c join r on c.parent = r.id) select id, n::text from r;
with recursive r(id, n) as (select id, tags[1] from tree where id = 1 union all select c.id, c.tags[2] from tree c join r on c.parent = r.id) select id, n::text from r;
with recursive r(id, n) as (select id, coalesce(name, 'x') from tree where id = 1 union all select id + 1, (n || 'x')::varchar from r where id < 2) select * from r;
with recursive r(id, n) as (select id, case when id = 1 then amount end from tree where id = 1 union all select id + 1, n + 1 from r where id < 2) select * from r;
with recursive r(id, n) as (select id, case when id = 1 then amount else 0 end from tree where id = 1 union all select id + 1, n + 1 from r where id < 2) select * from r;
with recursive r(id, n) as (select 1, max(amount) from tree union all select id + 1, n + 1 from r where id < 2) select * from r;
with recursive r(id, n) as (select id, first_value(amount) over (order by id) from tree where id = 1 union all select id + 1, n + 1 from r where id < 2) select * from r;
with recursive r(id, n) as (select id, -amount from tree where id = 1 union all select id + 1, n + 1 from r where id < 2) select * from r;
with recursive r(id, n) as (select id, amount from tree where id = 1 union all select id + 1, nullif(n, 0) from r where id < 2) select id, n::text from r;
with recursive r(id, n) as (select id, name::char(2) from tree where id = 1 union all select id + 1, nullif(n, 'x') from r where id < 2) select id, n::text from r;
with recursive r(id, n) as (select 1, 1.50 union all select id + 1, n + 1 from r where id < 2) select * from r;
with recursive r(id, n) as (select id, name::varchar from tree where id = 1 union all select id + 1, (n || 'x')::varchar from r where id < 2) select * from r;
with recursive r(id, n) as (select id, amount::numeric from tree where id = 1 union all select id + 1, n + 1 from r where id < 2) select * from r;
with recursive r(id, n) as (select id, array[name]::varchar[] from tree where id = 1 union all select id + 1, n || 'x'::varchar from r where id < 2) select * from r;
with recursive r(id, n) as (select id, array[name, 'x'] from tree where id = 1 union all select id + 1, n || 'x'::varchar from r where id < 2) select * from r;
with recursive r(id, n) as (select 1, unnest(array[name]) from tree where id = 1 union all select id + 1, (n || 'x')::varchar from r where id < 2) select * from r;
with recursive r(id, n) as (select id, name from tree where id = 1 union all select id + 1, null from r where id < 2) select * from r;

-- section: keys of sorts and groups
select a from t order by 'x';
select a from t order by null;
select a from t order by true;
select a from t order by 1.5;
select a from t order by 1+1;
select a from t group by a, 'x';
select a as z from t order by z+1;
select a as z from t order by z collate "C";
select a from t union select x from u order by a+1;
select a from t union select x from u order by t.a;
select distinct on (a) a,b from t order by b;
select distinct on (a) a,b from t order by b,a;
select distinct on (a,b) a,b from t order by b;
select distinct on (a,b) a,b from t order by b,n,a;
select distinct a from t order by b;
select array_agg(distinct a order by b) from t;
select array_agg(distinct a order by a desc) from t;

-- section: names and types
select x+1 from (select null as x) s;
select * from (select null as x) s where x = 1;
insert into u select * from (select null, null) s;
insert into u select null, null;
insert into u select distinct null, null;
select null union select null union select 1;
select 1 union select null union select null order by 1;
select x+1 from (values (null)) s(x);
with recursive r(n) as (select 1 union all select n+1::bigint from r where n<3) select * from r;
with recursive r(n) as (select null union all select 1 from r where n is null) select * from r;
select sum(a) over w from t window w as (v order by a), v as (partition by b);
update u set (x) = 1;
update u set (x) = (1);
update u set (x) = row(1);
select 1 from t, u join t t2 on t.a = t2.a;
select 1 as binary;

-- section: dates and times
set time zone 'PDT';
select '2001-01-01 00:00 +053015'::timestamptz;
select '2001-01-01 00:00 +0100 CET'::timestamptz;
select '2001-01-01 00:00 WEST'::timestamptz;
select '1 day 1 day'::interval;
select '04:05 2001-01-01'::timestamp;
select '04:05 Jan 8 1999'::timestamp;
select '1995-08-06 epoch'::timestamp;
select 'Y2001M12D27'::timestamp;
select date_trunc('x','infinity'::timestamp);
select '1 hour 02:03'::interval;
select '1.5 s 3 ms'::interval;
select '1 year 2-3'::interval, '1 week 2 days 1 s 3 ms'::interval;
select '2001-01-01 00:00 GMT+0000'::timestamptz;
-- differs: JavaScript means one hour east, and PostgreSQL reads 100 hours west
select '2001-01-01 00:00 GMT+0100'::timestamptz;
select '1'::interval day, '1'::text::interval day, v::interval minute to second, array[v]::interval hour[] from (values ('1:30'), ('100000')) s(v);
set time zone 'Europe/Lisbon';
select '2001-07-01 00:00 WEST'::timestamptz;

-- section: records of different types
DO $$ DECLARE a record; b record; BEGIN SELECT 1 INTO a; SELECT 1::bigint INTO b; ASSERT a = b; END $$;
DO $$ DECLARE a record; b record; BEGIN SELECT 1 INTO a; SELECT 1, 2 INTO b; ASSERT a <> b; END $$;
DO $$ DECLARE a record; b record; BEGIN SELECT 1, 'x' INTO a; SELECT 1, 'x'::text INTO b; ASSERT a = b; END $$;
SELECT (1, 'a') = (1::bigint, 'a'::varchar), (1, 2) IN (SELECT 1::bigint, 2::smallint), (1, 2) < ALL (SELECT 1::bigint, 3.0);

-- section: REINDEX of several tables in a transaction block
CREATE TABLE p (a int PRIMARY KEY) PARTITION BY LIST (a);
BEGIN;
REINDEX TABLE p;
ROLLBACK;
BEGIN;
REINDEX INDEX p_pkey;
ROLLBACK;
BEGIN;
REINDEX SCHEMA public;
ROLLBACK;

-- section: transform_null_equals
SET transform_null_equals = on;
UPDATE u SET y = NULL WHERE x = 1 AND NOT x=NULL;
SELECT y = NULL, NULL = y, x = NULL, y = (NULL), y <> NULL, y = NULL::int, 'y = NULL' FROM u;
CREATE VIEW missing AS SELECT x FROM u WHERE y = NULL;
CREATE FUNCTION is_missing(v int) RETURNS bool LANGUAGE sql AS 'SELECT v = NULL';
CREATE FUNCTION missing_rows() RETURNS SETOF int LANGUAGE sql STABLE AS 'SELECT x FROM u WHERE y = NULL';
CREATE FUNCTION lacks(v int) RETURNS bool LANGUAGE plpgsql AS $$DECLARE b bool; BEGIN EXECUTE 'SELECT $1 = NULL' INTO b USING v; RETURN b AND v = NULL; END$$;
SELECT is_missing(y), lacks(y), m FROM u, missing_rows() m;
RESET transform_null_equals;
SELECT y = NULL, NULL = y, x = NULL, y = (NULL), y <> NULL, y = NULL::int, 'y = NULL' FROM u;
SELECT * FROM missing;
