-- ON prefers outer queries and variables to earlier items of FROM
CREATE TABLE a AS SELECT 1 x;
CREATE TABLE b AS SELECT 1 y;
CREATE TABLE c AS SELECT 1 z;
CREATE TABLE t AS SELECT generate_series(1, 2) x;
SELECT x FROM t a WHERE EXISTS (SELECT FROM a, b JOIN c ON a.x = z);
SELECT x FROM t a WHERE EXISTS (SELECT FROM a, b JOIN c ON ROW(a.*) = ROW(z));
SELECT x FROM t a WHERE EXISTS (SELECT FROM a, b JOIN c ON a::text = '(2)');
SELECT x FROM t WHERE EXISTS (SELECT FROM a CROSS JOIN (b JOIN c ON z = (SELECT x)));
SELECT y FROM b x WHERE EXISTS (SELECT FROM a, b JOIN c ON x::text = '(1)');
CREATE FUNCTION pairs(x int) RETURNS bigint LANGUAGE sql AS 'SELECT count(*) FROM a, b JOIN c ON x = z';
SELECT pairs(1), pairs(2);
CREATE VIEW matched AS SELECT x FROM t WHERE EXISTS (SELECT FROM a, b JOIN c ON x = z);
TABLE matched;
DELETE FROM t WHERE EXISTS (SELECT FROM a, b JOIN c ON x = z);
TABLE t;
SELECT y FROM a, b JOIN c ON x = z AND a.x = y;
