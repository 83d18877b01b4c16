-- only at version 18
CREATE TABLE parent (id int PRIMARY KEY);
CREATE TABLE strict_child (id int REFERENCES parent ON DELETE RESTRICT ON UPDATE RESTRICT);
CREATE TABLE plain_child (id int REFERENCES parent);
INSERT INTO parent VALUES (1), (2);
INSERT INTO strict_child VALUES (1);
INSERT INTO plain_child VALUES (2);
DELETE FROM parent WHERE id = 1;
UPDATE parent SET id = 3 WHERE id = 1;
MERGE INTO parent USING (VALUES (2)) s (k) ON id = k WHEN NOT MATCHED BY SOURCE THEN DELETE;
DELETE FROM parent WHERE id = 2;
INSERT INTO strict_child VALUES (4);
