-- section: hypothetical-set aggregates
create table h(g int, a int, s text);
insert into h values (1,1,'a'),(1,2,'b'),(1,2,'b'),(1,2,'d'),(1,null,'e'),(2,5,null),(2,null,null),(2,3,'c');
select rank(3) within group (order by a), dense_rank(3) within group (order by a), percent_rank(3) within group (order by a), cume_dist(3) within group (order by a) from h;
select rank(2) within group (order by a desc), dense_rank(2) within group (order by a desc), cume_dist(2) within group (order by a desc nulls last) from h;
select g, rank(2, 'c') within group (order by a nulls first, s desc), dense_rank(g + 1, 'z') within group (order by a, s) from h group by g order by g;
select rank(null) within group (order by a), cume_dist(null) within group (order by a nulls first) from h;
select rank(2.5) within group (order by a) filter (where s <> 'a'), percent_rank(2) within group (order by a) filter (where g = 1) from h;
select rank(1) within group (order by a), percent_rank(1) within group (order by a), cume_dist(1) within group (order by a) from h where false;
select rank(1, 2) within group (order by a) from h;
