CREATE TABLE counters (id int PRIMARY KEY, n int);
CREATE TABLE events (id int, n int);
INSERT INTO counters VALUES (1, 10);
CREATE FUNCTION count_event() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  UPDATE counters SET n = n + 1 RETURNING new.n INTO NEW.n;
  RETURN NEW;
END $$;
CREATE TRIGGER count_event BEFORE INSERT ON events FOR EACH ROW EXECUTE FUNCTION count_event();
INSERT INTO events VALUES (7, 70) RETURNING n;
CREATE OR REPLACE FUNCTION count_event() RETURNS trigger LANGUAGE plpgsql AS $$
#variable_conflict use_column
BEGIN
  UPDATE counters SET n = n + 1 RETURNING new.n INTO NEW.n;
  RETURN NEW;
END $$;
INSERT INTO events VALUES (7, 70) RETURNING n;
CREATE OR REPLACE FUNCTION count_event() RETURNS trigger LANGUAGE plpgsql AS $$
#variable_conflict use_variable
BEGIN
  UPDATE counters SET n = n + 1 RETURNING new.n INTO NEW.n;
  RETURN NEW;
END $$;
INSERT INTO events VALUES (7, 70) RETURNING n;
CREATE FUNCTION by_text(new events) RETURNS int LANGUAGE sql AS $$ UPDATE counters SET n = 1 RETURNING new.n $$;
SELECT by_text('(8,80)');
