-- A domain follows the constraints of the domains below it.
CREATE DOMAIN amount AS int CHECK (VALUE > 0);
CREATE DOMAIN fee AS amount CONSTRAINT cap CHECK (VALUE < 1000);
CREATE DOMAIN tip AS fee;
CREATE TABLE paid (id int PRIMARY KEY, f fee, t tip);
INSERT INTO paid VALUES (1, 5, 500), (2, 5, NULL);
ALTER DOMAIN amount ADD CONSTRAINT cap CHECK (VALUE < 100);
ALTER DOMAIN amount SET NOT NULL;
ALTER DOMAIN amount ADD CONSTRAINT cap CHECK (VALUE < 100) NOT VALID;
ALTER DOMAIN amount VALIDATE CONSTRAINT cap;
INSERT INTO paid VALUES (3, 200, 1);
INSERT INTO paid VALUES (3, 1, 200);
UPDATE paid SET t = 7;
ALTER DOMAIN amount VALIDATE CONSTRAINT cap;
ALTER DOMAIN amount SET NOT NULL;
ALTER DOMAIN tip DROP NOT NULL;
INSERT INTO paid VALUES (3, 1, NULL);
ALTER DOMAIN tip DROP CONSTRAINT amount_check;
ALTER DOMAIN amount DROP CONSTRAINT cap;
INSERT INTO paid VALUES (3, 200, 200);
INSERT INTO paid VALUES (4, 1, 2000);
SELECT * FROM paid ORDER BY id;
DROP DOMAIN amount;
DROP DOMAIN amount CASCADE;
SELECT * FROM paid ORDER BY id;
-- UPDATE takes the default of the view that it names, or that of the type.
CREATE DOMAIN nine AS int DEFAULT 9;
CREATE TABLE item (id int PRIMARY KEY, a int DEFAULT 1, b int DEFAULT 2, c nine DEFAULT 3);
CREATE VIEW near AS SELECT * FROM item;
ALTER VIEW near ALTER b SET DEFAULT 20;
CREATE VIEW far AS SELECT * FROM near;
INSERT INTO far (id) VALUES (1), (2), (3), (4) RETURNING id, a, b;
UPDATE near SET a = DEFAULT, b = DEFAULT, c = DEFAULT WHERE id = 1;
UPDATE far SET (a, b, c) = (DEFAULT, DEFAULT, DEFAULT) WHERE id = 2;
INSERT INTO near (id) VALUES (3) ON CONFLICT (id) DO UPDATE SET a = DEFAULT, c = DEFAULT;
UPDATE item SET b = DEFAULT, c = DEFAULT WHERE id = 4;
SELECT * FROM item ORDER BY id;
-- A sub-query that sets several columns runs once for each row.
CREATE SEQUENCE drawn;
INSERT INTO item (id) VALUES (1), (2) ON CONFLICT (id) DO UPDATE SET (a, b) = (SELECT nextval('drawn') + excluded.id, nextval('drawn')) RETURNING id, a, b;
-- One statement may drop a base before the domain over it.
CREATE DOMAIN low AS int;
CREATE DOMAIN high AS low;
DROP DOMAIN low, high;
