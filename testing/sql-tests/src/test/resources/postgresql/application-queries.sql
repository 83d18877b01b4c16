-- section: queries of the forms that issue trackers and forums send
CREATE TABLE project (id int PRIMARY KEY, public bool);
CREATE TABLE module (project int, name varchar(20));
CREATE TABLE issue (id int PRIMARY KEY, project int, at int);
CREATE TABLE attribute (issue int, field int, kind varchar(20), value text);
CREATE INDEX ON issue (project, at);
CREATE INDEX ON attribute (issue);
INSERT INTO project SELECT g, nullif(g % 3, 2) = 0 FROM generate_series(1, 60) g;
INSERT INTO module SELECT nullif(g % 40, 7), 'm' || g % 3 FROM generate_series(1, 70) g;
INSERT INTO issue SELECT g, g % 50 + 1, g * 7 % 3001 FROM generate_series(1, 3000) g;
INSERT INTO attribute SELECT g, f, CASE f WHEN 1 THEN 'word' ELSE 'number' END, CASE f WHEN 1 THEN 'x' ELSE g::text END FROM generate_series(1, 300) g, generate_series(1, 2) f;
ANALYZE project, module, issue, attribute;
-- A condition that cannot fail guards a cast, wherever it is written.
SELECT count(*) FROM issue i LEFT JOIN attribute a ON a.issue = i.id AND a.field = 2 WHERE a.value::numeric > 290;
SELECT i.id FROM issue i WHERE i.id < 9 AND EXISTS (SELECT FROM attribute a WHERE a.value::int > 5 AND a.issue = i.id AND a.field = 2) ORDER BY 1;
SELECT value FROM attribute WHERE value::int = 7 AND kind = 'number' LIMIT 1;
SELECT count(*) FROM attribute WHERE value::int::text LIKE '29%' AND field = 2;
SELECT count(*) FROM attribute WHERE value::int > 290 AND field < 3;
-- Sub-queries in ON that read the left side, the right side or both
SELECT count(*), count(i.id) FROM project p LEFT JOIN issue i ON i.project = p.id AND EXISTS (SELECT FROM module m WHERE m.project = p.id AND m.name = 'm1');
SELECT count(*), count(i.id) FROM project p LEFT JOIN issue i ON i.project = p.id AND (p.public OR p.id NOT IN (SELECT project FROM module WHERE name = 'm1'));
SELECT count(*), count(i.id) FROM project p LEFT JOIN issue i ON i.project = p.id AND (p.public OR p.id NOT IN (SELECT project FROM module WHERE name = 'm0'));
SELECT count(*), count(i.id) FROM issue i RIGHT JOIN project p ON i.project = p.id AND p.id IN (SELECT project FROM module) AND EXISTS (SELECT FROM attribute a WHERE a.issue = i.id);
SELECT count(*), count(i.id) FROM project p LEFT JOIN issue i ON i.project = p.id AND EXISTS (SELECT FROM module m WHERE m.project = p.id AND m.project < i.at);
SELECT count(*), count(i.id), count(p.id) FROM project p FULL JOIN issue i ON i.project = p.id AND p.id IN (SELECT project FROM module);
SELECT count(*), count(i.id) FROM project p LEFT JOIN LATERAL (SELECT * FROM issue WHERE project = p.id ORDER BY at LIMIT 2) i ON p.id IN (SELECT project FROM module);
SELECT o.id, (SELECT count(i.id) FROM project p LEFT JOIN issue i ON i.project = p.id AND EXISTS (SELECT FROM module m WHERE m.project = p.id AND m.project < o.id)) FROM project o WHERE o.id IN (1, 5, 9) ORDER BY 1;
-- Pages
SELECT i.id FROM issue i JOIN project p ON p.id = i.project WHERE EXISTS (SELECT FROM module m WHERE m.project = p.id AND m.name = 'm2') AND (p.public AND p.id NOT IN (SELECT project FROM module WHERE name = 'm0' AND project > 20) OR p.id IN (2, 5)) ORDER BY i.id DESC LIMIT 7;
SELECT p.id, l.at FROM project p LEFT JOIN LATERAL (SELECT * FROM issue WHERE project = p.id ORDER BY at DESC LIMIT 2) l ON true WHERE p.id BETWEEN 49 AND 52 AND (l.at > 2950 OR l.at IS NULL) ORDER BY 1, 2;
SELECT id FROM project p WHERE NOT EXISTS (SELECT FROM issue i WHERE i.project = p.id) ORDER BY id LIMIT 3;
BEGIN;
DELETE FROM issue WHERE project = 3 OR project = 4 AND id < 2900;
INSERT INTO issue VALUES (4000, 51, 0);
SELECT id FROM project p WHERE NOT EXISTS (SELECT FROM issue i WHERE i.project = p.id) ORDER BY id LIMIT 3;
SELECT id FROM project p WHERE EXISTS (SELECT FROM issue i WHERE i.project = p.id AND i.at % 2 = 0) ORDER BY id DESC LIMIT 3;
ROLLBACK;
-- LIMIT 0 computes nothing, but a change in WITH still runs.
SELECT 1 / (at - 7) FROM issue ORDER BY 1 LIMIT 0;
WITH gone AS (DELETE FROM module WHERE name = 'm0' RETURNING project) SELECT * FROM gone ORDER BY 1 LIMIT 0;
SELECT count(*) FROM module;
-- NOT IN over several columns, with NULLs on either side
CREATE TABLE pair (a int, b int);
INSERT INTO pair VALUES (1, 1), (1, 2), (2, NULL), (NULL, 3), (3, 3), (4, 4), (NULL, NULL);
SELECT a, b, (a, b) IN (SELECT * FROM pair WHERE a = 1), (a, b) IN (SELECT * FROM pair WHERE a = 2), (a, b) IN (SELECT * FROM pair WHERE b = 3), (a, b) IN (SELECT * FROM pair WHERE a > 9) FROM pair ORDER BY 1, 2;
SELECT a, b FROM pair WHERE (a, b) NOT IN (SELECT * FROM pair WHERE a < 3) ORDER BY 1, 2;
SELECT a, b FROM pair o WHERE (a, b) NOT IN (SELECT * FROM pair WHERE a < o.b) ORDER BY 1, 2;
SELECT a, b FROM pair WHERE (a + 1, 4) NOT IN (SELECT max(a), b FROM pair WHERE b IN (SELECT id FROM project) GROUP BY b) ORDER BY 1, 2;
DELETE FROM pair WHERE (a, b) NOT IN (SELECT a, a FROM pair WHERE a IS NOT NULL) RETURNING *;
-- A guard holds for the operand of IN, and a partner for a sub-query in ON.
CREATE TABLE a (id int PRIMARY KEY, kind text, v text);
CREATE TABLE b (id int PRIMARY KEY, a int);
INSERT INTO a VALUES (1, 'text', 'x'), (2, 'number', '5');
INSERT INTO b VALUES (5, 2), (6, 9), (7, 9);
SELECT id FROM a WHERE kind <> 'number' OR v::int IN (SELECT id FROM b) ORDER BY 1;
SELECT id FROM a WHERE kind = 'text' OR v::int NOT IN (SELECT id FROM b) ORDER BY 1;
SELECT id FROM a WHERE kind = 'text' OR 10 / (id - 1) > ALL (SELECT id FROM b) ORDER BY 1;
SELECT id FROM a WHERE kind = 'number' AND v::int IN (SELECT id FROM b) ORDER BY 1;
SELECT id FROM a WHERE CASE WHEN kind = 'number' THEN v::int IN (SELECT id FROM b) ELSE true END ORDER BY 1;
SELECT id, CASE WHEN kind = 'number' THEN v::int IN (SELECT id FROM b) END, kind = 'number' AND (v::int, id) IN (SELECT * FROM b) FROM a ORDER BY 1;
SELECT id, v::int IN (SELECT id FROM b) FROM a ORDER BY 1;
SELECT a.id, b.id FROM a LEFT JOIN b ON a.kind = 'number' AND EXISTS (SELECT FROM b x WHERE x.id = a.v::int) ORDER BY 1, 2;
SELECT a.id, b.id FROM a LEFT JOIN b ON a.kind = 'number' AND a.v::int IN (SELECT id FROM b) ORDER BY 1, 2;
SELECT a.id, b.id FROM a LEFT JOIN b ON b.a = a.id AND a.id = 2 AND (SELECT id FROM b WHERE b.a = a.id + 8) > 0 ORDER BY 1;
SELECT a.id, b.id FROM a LEFT JOIN b ON b.a = a.id AND EXISTS (SELECT FROM b x WHERE x.id = a.v::int) ORDER BY 1;
SELECT a.id, b.id FROM a LEFT JOIN b ON b.a = a.id AND (SELECT id FROM b WHERE b.a = a.id + 7) > 0 ORDER BY 1;
SELECT id, (SELECT id FROM b WHERE a.kind = 'number' AND id = a.v::int) FROM a ORDER BY 1;
SELECT a.id, l.id FROM a LEFT JOIN LATERAL (SELECT id FROM b WHERE a.kind = 'number' AND id = a.v::int LIMIT 1) l ON true ORDER BY 1;
SELECT id FROM a WHERE EXISTS (SELECT FROM b WHERE a.kind = 'number' AND id = a.v::int) ORDER BY 1;
INSERT INTO a VALUES (9, 'text', 'y');
SELECT a.id, b.id FROM a LEFT JOIN b ON b.a = a.id AND b.id = 5 AND (SELECT x.id FROM b x WHERE x.a = a.id) > 0 ORDER BY 1;
-- GROUPING tells apart two keys that show one column.
SELECT x, y, GROUPING(x), GROUPING(y), GROUPING(y, x), sum(y) FROM (SELECT a AS x, a AS y FROM b) s GROUP BY ROLLUP (x, y) ORDER BY 5, 1;
SELECT GROUPING(x, y, z), count(*) FROM (SELECT a AS x, a AS y, a AS z FROM b GROUP BY a) s GROUP BY CUBE (x, y, z) ORDER BY 1;
SELECT l.id, r.id, GROUPING(l.id, r.id) FROM b l JOIN b r ON r.id = l.id WHERE l.id = 5 GROUP BY CUBE (l.id, r.id) ORDER BY 3;
SELECT a.id, b.id FROM a LEFT JOIN (SELECT DISTINCT ON (a) * FROM b ORDER BY a, id) b ON b.a = a.id AND b.id = 5 AND EXISTS (SELECT FROM b x WHERE x.id = a.v::int) ORDER BY 1;
SELECT a.id, b.id FROM a LEFT JOIN b ON b.a = a.id AND b.id IN (SELECT at FROM issue WHERE id > 400) AND a.id + 1 NOT IN (SELECT id FROM b) ORDER BY 1, 2;
