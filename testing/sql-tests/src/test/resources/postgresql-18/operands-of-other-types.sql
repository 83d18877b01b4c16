CREATE EXTENSION citext;
CREATE TABLE w (n numeric, i int, mail citext, code char(4));
INSERT INTO w VALUES (0.1, 16777217, 'Ab', 'ab');

-- An exact number is not rounded to the type of a list of reals.
SELECT n = 0.1::real, n IN (0.1::real, 0.2::real), n NOT IN (0.1::real, 0.2::real) FROM w;
SELECT i = 16777216::real, i IN (16777216::real, 1), i IN (16777217, 1::real) FROM w;
SELECT count(*) FROM w WHERE i IN (16777216::real, 1::real);
CREATE VIEW listed AS SELECT i IN (16777216::real, 1::real) AS found FROM w;
SELECT * FROM listed;

-- An untyped operand of CASE is text.
SELECT CASE 'AB' WHEN mail THEN 1 END, CASE 'ab ' WHEN code THEN 1 END, CASE 'ab' WHEN code THEN 1 END FROM w;
SELECT CASE 'a' WHEN 'b' THEN 1 WHEN 'a' THEN 2 END;
SELECT CASE '1' WHEN i THEN 1 END FROM w;
CREATE VIEW chosen AS SELECT CASE 'AB' WHEN mail THEN 1 END AS found FROM w;
SELECT * FROM chosen;

-- In GROUP BY, a system column wins over a result of its name.
INSERT INTO w (i) VALUES (2);
SELECT i AS tableoid FROM w GROUP BY tableoid;
SELECT count(*) AS tableoid FROM w GROUP BY tableoid;
SELECT tableoid::regclass AS tableoid, count(*) FROM w GROUP BY tableoid;
SELECT 1 AS tableoid FROM w, w other GROUP BY tableoid;
