CREATE TABLE place (
  id serial PRIMARY KEY,
  name text NOT NULL,
  size int DEFAULT 1 CONSTRAINT positive CHECK (size > 0),
  CONSTRAINT few CHECK (id < 100) NO INHERIT);
CREATE TABLE tagged (tag text DEFAULT 'new', size int);
CREATE TABLE town (code int PRIMARY KEY, name text NOT NULL DEFAULT 'nameless') INHERITS (place);
CREATE TABLE port (depth numeric, CONSTRAINT positive CHECK (size > 0)) INHERITS (tagged, place);
CREATE TABLE capital (twice int GENERATED ALWAYS AS (size * 2) STORED) INHERITS (town);
CREATE TABLE joined (size int CONSTRAINT positive CHECK (size > 0), name text NOT NULL, id int NOT NULL);
ALTER TABLE joined INHERIT place;
ALTER TABLE ONLY capital ALTER size DROP DEFAULT;
INSERT INTO place (name) VALUES ('field');
INSERT INTO town (code) VALUES (1), (2);
INSERT INTO port (name, depth) VALUES ('bay', 2.5);
INSERT INTO capital VALUES (200, 'seat', 4, 1);
INSERT INTO joined VALUES (3, 'late', 1);
ALTER TABLE place ADD founded int DEFAULT 1900, ADD CONSTRAINT small CHECK (size < 4) NOT VALID;
CREATE VIEW own AS SELECT name FROM ONLY place;
CREATE VIEW every AS SELECT name FROM place;
