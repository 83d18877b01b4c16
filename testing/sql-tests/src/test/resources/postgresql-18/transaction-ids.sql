-- section: xid8
SELECT '010'::xid8, ' 42 '::xid8, '0xff'::xid8, '-1'::xid8, '18446744073709551615'::xid8, '4294967301'::xid8::xid, xid('7'::xid8);
SELECT ''::xid8;
SELECT '1x'::xid8;
SELECT '18446744073709551616'::xid8;
CREATE TABLE ids (id xid8 PRIMARY KEY, more xid8[], taken pg_snapshot, old txid_snapshot);
INSERT INTO ids VALUES ('2', '{1,2}', '3:9:4,4,7', '5:5:'), ('-1', NULL, NULL, NULL), ('10', '{}', '1:2:1', '1:3:2');
SELECT * FROM ids ORDER BY id DESC;
SELECT min(id), max(id), count(DISTINCT id) FROM ids WHERE id >= '2';
SELECT id FROM ids WHERE id < pg_snapshot_xmin(pg_current_snapshot()) AND id < '3';
COPY (SELECT * FROM ids ORDER BY id) TO STDOUT (FORMAT csv);
-- section: values of snapshots
SELECT '0:3:'::pg_snapshot;
SELECT '5:3:'::pg_snapshot;
SELECT '3:9:7,4'::pg_snapshot;
SELECT '3:9:9'::txid_snapshot;
SELECT '3:9'::pg_snapshot;
SELECT '3:9:4,'::pg_snapshot, '1:9223372036854775809:9223372036854775808'::pg_snapshot;
SELECT taken = taken FROM ids;
SELECT pg_snapshot_xmin(taken), pg_snapshot_xmax(taken), pg_snapshot_xip(taken) FROM ids WHERE id = '2';
SELECT txid_snapshot_xmin(old), txid_snapshot_xmax(old), txid_snapshot_xip(old) FROM ids WHERE id = '10';
SELECT n, pg_visible_in_snapshot(n::text::xid8, '3:6:3,5'), txid_visible_in_snapshot(n, '3:6:4') FROM generate_series(2, 7) n ORDER BY n;
-- section: the session's own transactions
CREATE TABLE outbox (n int, writer xid8 DEFAULT pg_current_xact_id());
INSERT INTO outbox VALUES (1);
BEGIN;
INSERT INTO outbox VALUES (2);
SELECT n, pg_xact_status(writer), txid_status(writer::text::bigint), pg_visible_in_snapshot(writer, pg_current_snapshot()) FROM outbox ORDER BY n;
SELECT pg_typeof(pg_current_xact_id()), pg_current_xact_id()::text = txid_current()::text, txid_current() >= txid_snapshot_xmin(txid_current_snapshot());
COMMIT;
SELECT n, pg_xact_status(writer), pg_visible_in_snapshot(writer, pg_current_snapshot()) FROM outbox ORDER BY n;
CREATE SEQUENCE last_id;
BEGIN;
SELECT setval('last_id', txid_current()) > 0;
ROLLBACK;
SELECT txid_status(last_value) FROM last_id;
SELECT pg_xact_status('9000000000000000000');
CREATE VIEW ready AS SELECT n FROM outbox WHERE writer < pg_snapshot_xmin(pg_current_snapshot()) AND writer > '3';
-- Version 15 writes the table's name before each column.
SELECT replace(pg_get_viewdef('ready'), 'outbox.', '');
