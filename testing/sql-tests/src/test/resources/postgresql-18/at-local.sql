-- section: AT LOCAL
SET TimeZone = 'Europe/Paris';
SELECT timestamptz '2024-07-07 19:38 America/New_York' AT LOCAL, timestamp '2024-01-07 19:38' AT LOCAL;
SELECT timezone(timestamptz '2024-07-07 12:00+00'), timezone(timestamp '2024-07-07 12:00');
SELECT timestamp '2024-01-01' AT LOCAL AT TIME ZONE 'UTC' + interval '1 hour' AS t, 'infinity'::timestamp AT LOCAL;
SELECT date '2024-01-01' AT LOCAL, '2024-01-01 00:00+00' AT LOCAL;
SELECT 1 at, 2 AS local;
SELECT 1 AT LOCAL;
CREATE TABLE t (at timestamptz, local timestamp);
INSERT INTO t VALUES ('2024-01-01 00:00+00', '2024-01-01 00:00');
CREATE VIEW v AS SELECT at AT LOCAL AS a, timezone(local) AS b FROM t;
SELECT pg_get_viewdef('v') LIKE '%at AT LOCAL) AS a%';
SELECT * FROM v;
CREATE INDEX ON t ((at AT LOCAL));
SET TimeZone = 'Asia/Tokyo';
SELECT * FROM v;
SELECT timetz '12:00+00' AT LOCAL, time '12:00' AT LOCAL;
RESET TimeZone;
