-- only at version 18
CREATE TABLE stock (id int, n int, twice int GENERATED ALWAYS AS (n * 2) STORED) PARTITION BY LIST (id);
CREATE TABLE stock_1 PARTITION OF stock (twice DEFAULT 0) FOR VALUES IN (1);
CREATE TABLE stock_2 (id int, n int GENERATED ALWAYS AS (id + 1) STORED, twice int GENERATED ALWAYS AS (id * 2) STORED);
ALTER TABLE stock ATTACH PARTITION stock_2 FOR VALUES IN (2);
ALTER TABLE stock_2 ATTACH PARTITION stock DEFAULT;
ALTER TABLE stock_2 DETACH PARTITION stock;
MERGE INTO stock USING stock_2 ON true WHEN MATCHED THEN DELETE WHEN MATCHED AND stock.n > 0 THEN DO NOTHING;
MERGE INTO stock USING stock_2 ON true WHEN NOT MATCHED THEN DO NOTHING WHEN NOT MATCHED THEN DO NOTHING;
-- Both ends of a foreign key must agree on which strings are equal.
CREATE COLLATION any_case (provider = icu, locale = 'und-u-ks-level2', deterministic = false);
CREATE TABLE tag (exact text UNIQUE, loose text COLLATE any_case UNIQUE);
CREATE TABLE tagged (t text COLLATE any_case REFERENCES tag (exact));
CREATE TABLE tagged (t text REFERENCES tag (loose));
CREATE TABLE tagged (t text COLLATE any_case REFERENCES tag (loose), u text COLLATE "C" REFERENCES tag (exact));
ALTER TABLE tagged ALTER u TYPE text COLLATE any_case;
-- A multirange type has the privileges of its range type.
CREATE TYPE hours AS RANGE (subtype = time, multirange_type_name = timetable);
CREATE ROLE stricter_clerk;
REVOKE USAGE ON TYPE timetable FROM PUBLIC;
REVOKE USAGE ON TYPE hours FROM PUBLIC;
SET ROLE stricter_clerk;
CREATE TEMP TABLE shifts (t timetable);
RESET ROLE;
DROP ROLE stricter_clerk;
-- The end marker of COPY stands alone.
CREATE TABLE note (t text);
COPY note FROM STDIN;
first\.
second
\.
SELECT * FROM note;
-- The modes of a transaction cannot be reset.
RESET transaction_isolation;
SET transaction_deferrable TO DEFAULT;
BEGIN READ ONLY;
RESET transaction_read_only;
ROLLBACK;
