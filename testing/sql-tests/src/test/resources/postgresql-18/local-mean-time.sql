-- LMT is the offset that the session's zone had before its first rule.
SET timezone = 'America/Los_Angeles';
SELECT '1800-01-01 00:00 LMT'::timestamptz, '2020-01-01 00:00 lmt'::timestamptz, '1800-01-01 00:00 LMT'::timestamp, '10:00 LMT'::timetz;
SET timezone = 'Asia/Tokyo';
SELECT '1800-01-01 00:00 LMT'::timestamptz;
SET datestyle = 'SQL';
SELECT '1800-01-01'::timestamptz::text::timestamptz = '1800-01-01';
RESET datestyle;
SET timezone = 'UTC';
SELECT '1800-01-01 00:00 LMT'::timestamptz;
