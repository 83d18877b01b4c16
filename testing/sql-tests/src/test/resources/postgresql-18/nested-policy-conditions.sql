-- Permissive policies are joined by OR, and one of them is an OR around a sub-query itself.
CREATE TABLE guarded (n int, s text);
INSERT INTO guarded VALUES (1, 'a'), (2, 'm'), (3, 'z');
CREATE ROLE nested_reader;
GRANT ALL ON guarded TO nested_reader;
ALTER TABLE guarded ENABLE ROW LEVEL SECURITY;
CREATE POLICY small ON guarded FOR DELETE USING (n < 2);
CREATE POLICY middle ON guarded FOR DELETE USING (s BETWEEN SYMMETRIC (SELECT 'n' FROM (VALUES (0)) v) AND 'k');
SET ROLE nested_reader;
DELETE FROM guarded;
RESET ROLE;
TABLE guarded;
DROP TABLE guarded;
DROP ROLE nested_reader;
