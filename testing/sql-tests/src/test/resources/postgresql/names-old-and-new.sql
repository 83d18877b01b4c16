-- section: a function called merge_action
CREATE TABLE counters (id int PRIMARY KEY, n int);
INSERT INTO counters VALUES (1, 10);
CREATE FUNCTION merge_action() RETURNS text LANGUAGE sql RETURN 'mine';
SELECT merge_action();
UPDATE counters SET n = 3 RETURNING merge_action();
