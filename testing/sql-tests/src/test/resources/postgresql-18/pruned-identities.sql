-- Only the partitions that a statement does not prune need a replica identity.
CREATE TABLE events (k int, n int) PARTITION BY LIST (k);
CREATE TABLE identified PARTITION OF events FOR VALUES IN (1);
CREATE TABLE anonymous PARTITION OF events FOR VALUES IN (2);
ALTER TABLE identified REPLICA IDENTITY FULL;
CREATE TABLE changes (v int PRIMARY KEY);
INSERT INTO events VALUES (1, 1), (1, 2), (2, 1);
INSERT INTO changes VALUES (1), (2), (3);
CREATE VIEW no_events AS SELECT * FROM ONLY events;
SET client_min_messages = error;
CREATE PUBLICATION all_events FOR TABLE events;
RESET client_min_messages;
MERGE INTO events USING changes ON k = 1 AND n = v AND v = 1 WHEN MATCHED THEN UPDATE SET n = 10;
MERGE INTO events USING changes ON k = 1 AND n = v WHEN MATCHED THEN DELETE WHEN NOT MATCHED AND v = 3 THEN INSERT VALUES (2, v);
MERGE INTO events USING changes ON k = 1 AND n = v + 9 WHEN MATCHED THEN UPDATE SET n = 11 RETURNING k, n;
WITH merged AS (MERGE INTO events USING changes ON k = 1 AND n = v + 10 WHEN MATCHED THEN UPDATE SET n = 12 RETURNING n) SELECT * FROM merged;
MERGE INTO events USING changes ON k = 7 AND n = v WHEN MATCHED THEN DELETE;
-- differs: PostgreSQL prunes no partition by a join condition that is always false
MERGE INTO events USING changes ON false WHEN MATCHED THEN DELETE;
-- ONLY leaves no partition.
MERGE INTO no_events USING (SELECT 1 AS v) s ON n = v WHEN MATCHED THEN UPDATE SET n = n + v;
MERGE INTO ONLY events USING changes ON n = v WHEN MATCHED THEN DELETE;
UPDATE ONLY events SET n = v FROM changes WHERE n = v;
DELETE FROM no_events USING changes WHERE n = v;
DELETE FROM ONLY events WHERE n IN (SELECT v FROM changes);
-- A partition that is not pruned fails the statement, although no row matches.
MERGE INTO events USING changes ON k = 2 AND n = v + 100 WHEN MATCHED THEN DELETE;
MERGE INTO events USING changes ON n = v + 100 WHEN MATCHED THEN UPDATE SET n = 0;
MERGE INTO events USING changes ON n = v + 100 WHEN MATCHED THEN UPDATE SET n = 0 RETURNING k;
MERGE INTO events USING changes ON k = 1 AND n = v WHEN NOT MATCHED BY SOURCE AND n > 100 THEN DELETE;
WITH gone AS (DELETE FROM events WHERE n > 100 RETURNING n) SELECT * FROM gone;
UPDATE events SET n = 0 FROM changes WHERE n = v + 100;
DELETE FROM events WHERE n IN (SELECT v + 100 FROM changes) RETURNING (SELECT max(v) FROM changes);
-- A row that moves is inserted into its new partition.
MERGE INTO events USING changes ON k = 1 AND n = v + 11 WHEN MATCHED THEN UPDATE SET k = 2;
SELECT * FROM events ORDER BY k, n;
DROP PUBLICATION all_events;
