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
RESET transform_null_equals;
SELECT y = NULL, NULL = y, x = NULL, y = (NULL), y <> NULL, y = NULL::int, 'y = NULL' FROM u;
SELECT * FROM missing;
