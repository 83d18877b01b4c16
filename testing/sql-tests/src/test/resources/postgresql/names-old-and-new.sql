-- section: routines whose variables are called old and new
CREATE TABLE counters (id int PRIMARY KEY, n int);
CREATE TABLE events (id int, n int);
INSERT INTO counters VALUES (1, 10);
CREATE FUNCTION count_event() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE seen text;
BEGIN
  UPDATE counters SET n = n + 1 RETURNING concat_ws(' ', old.n, new.n, new, (SELECT new.id), ROW(old.*), n) INTO seen;
  INSERT INTO notes VALUES (seen);
  RETURN NULL;
END $$;
CREATE TABLE notes (seen text);
INSERT INTO events VALUES (7, 70);
CREATE TRIGGER count_event AFTER UPDATE ON events FOR EACH ROW EXECUTE FUNCTION count_event();
UPDATE events SET n = 71;
TABLE notes;
CREATE FUNCTION by_text(new events, old int) RETURNS text LANGUAGE sql AS $$ UPDATE counters SET n = 1 RETURNING concat_ws(' ', new.n, new, old) $$;
SELECT by_text('(8,80)', 5);
CREATE FUNCTION by_tree(new events) RETURNS TABLE (id int, n int, more int) LANGUAGE sql
BEGIN ATOMIC
  UPDATE counters SET n = 2 RETURNING new.*, new.n + 1; END;
SELECT * FROM by_tree('(9,90)');

-- section: a function called merge_action
CREATE FUNCTION merge_action() RETURNS text LANGUAGE sql RETURN 'mine';
SELECT merge_action();
UPDATE counters SET n = 3 RETURNING merge_action();
