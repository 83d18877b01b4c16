-- Keys in the direct arguments of aggregates, and equal keys, under grouping sets.
-- Rows with equal keys are ordered as text, because PostgreSQL sorts by only one of two such keys.
CREATE TABLE t (a int, b int, c int);
INSERT INTO t VALUES (1, 1, 1), (1, 2, 2), (2, 3, 1), (3, 1, 2), (3, 5, 2), (NULL, 2, 1);
SELECT a, rank(a) WITHIN GROUP (ORDER BY b), dense_rank(a) WITHIN GROUP (ORDER BY b NULLS FIRST), percent_rank(a + 1) WITHIN GROUP (ORDER BY b DESC), cume_dist(a) WITHIN GROUP (ORDER BY b) FROM t GROUP BY ROLLUP (a) ORDER BY 1, 2;
SELECT a, rank(a) WITHIN GROUP (ORDER BY a) FROM t GROUP BY ROLLUP (a) ORDER BY 1, 2;
SELECT a, percentile_disc(a / 4.0) WITHIN GROUP (ORDER BY b), percentile_cont(coalesce(a, 2) / 4.0) WITHIN GROUP (ORDER BY b), percentile_disc(ARRAY[a / 4.0, 1]) WITHIN GROUP (ORDER BY b) FROM t GROUP BY ROLLUP (a) ORDER BY 1, 2, 3;
SELECT a, c, grouping(a, c), rank(a, c) WITHIN GROUP (ORDER BY b, c) FILTER (WHERE b < 5) FROM t GROUP BY CUBE (a, c) ORDER BY 3, 1, 2;
SELECT a + 1, rank(a + 1) WITHIN GROUP (ORDER BY b) FROM t GROUP BY GROUPING SETS (a + 1, (), ()) ORDER BY 1, 2;
SELECT a FROM t GROUP BY ROLLUP (a) HAVING rank(a) WITHIN GROUP (ORDER BY b) > 5;
SELECT a, sum(rank(a) WITHIN GROUP (ORDER BY b)) OVER () FROM t GROUP BY ROLLUP (a) ORDER BY 1;
SELECT a, (SELECT rank(a) WITHIN GROUP (ORDER BY b)) AS r FROM t GROUP BY ROLLUP (a) ORDER BY 1, 2;
SELECT a, rank((SELECT a)) WITHIN GROUP (ORDER BY b) FROM t GROUP BY ROLLUP (a) ORDER BY 1, 2;
SELECT s::text FROM (SELECT a AS a1, a AS a2, count(*) FROM t GROUP BY a1, ROLLUP (a2)) s ORDER BY 1;
SELECT s::text FROM (SELECT a AS a1, a AS a2, count(*) FROM t GROUP BY a2, ROLLUP (a1)) s ORDER BY 1;
SELECT s::text FROM (SELECT a AS a1, a AS a2, count(*) FROM t GROUP BY a, ROLLUP (a2)) s ORDER BY 1;
SELECT s::text FROM (SELECT a AS a1, a AS a2 FROM t GROUP BY GROUPING SETS (a1, a2, a2)) s ORDER BY 1;
SELECT a, a, count(*) FROM t GROUP BY a, ROLLUP (a) ORDER BY 1, 2, 3;
SELECT s::text FROM (SELECT 1 AS a1, 1 AS a2, count(*) FROM t GROUP BY a1, ROLLUP (a2)) s ORDER BY 1;
SELECT s::text FROM (SELECT 'x' AS a1, 'x' AS a2, count(*) FROM t GROUP BY CUBE (a1, a2)) s ORDER BY 1;
SELECT s::text FROM (SELECT a + 1 AS a1, a + 1 AS a2, count(*) FROM t GROUP BY 1, ROLLUP (2)) s ORDER BY 1;
SELECT * FROM (SELECT a AS a1, a AS a2, count(*) FROM t GROUP BY a1, ROLLUP (a2)) s WHERE a2 IS NULL ORDER BY 1, 3;
SELECT a1, a2, grouping(a1, a2) FROM (SELECT a AS a1, a AS a2 FROM t) s GROUP BY a1, ROLLUP (a2) ORDER BY 1, 2, 3;
SELECT s::text FROM (SELECT a1, a2 FROM (SELECT a AS a1, a AS a2 FROM t) s GROUP BY a1, ROLLUP (a2)) s ORDER BY 1;
SELECT a, b FROM t WHERE a = b GROUP BY GROUPING SETS ((a, b), (a)) ORDER BY 1, 2;
SELECT bool_or(x <> y) FROM (SELECT random() AS x, random() AS y FROM t GROUP BY 1, 2) s;
CREATE VIEW v AS SELECT a AS a1, a AS a2, count(*) FROM t GROUP BY a1, ROLLUP (a2);
SELECT v::text FROM v ORDER BY 1;
