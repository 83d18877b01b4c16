-- section: the zone of the session
SET TIME ZONE INTERVAL '05:45' HOUR TO MINUTE;
SELECT current_setting('TimeZone'), timestamptz '2023-05-05 10:00Z', to_char(timestamptz '2023-05-05 10:00Z', 'TZ OF');
SET TIME ZONE INTERVAL '-7' HOUR;
SELECT current_setting('TimeZone'), timestamptz '2023-05-05 10:00Z';
SET TIME ZONE +9.5;
SELECT current_setting('TimeZone'), timestamptz '2023-05-05 10:00Z';
SET timezone = '+03:00';
SELECT current_setting('TimeZone'), timestamptz '2023-05-05 10:00Z';
SELECT set_config('timezone', 'interval ''90 min''', false), set_config('timezone', 'asia/tokyo', false), set_config('timezone', 'utc+20', false);
SET TIME ZONE INTERVAL '1 day';
SET TIME ZONE 168;
SET TIME ZONE 'X3Y,M13.1.0,M1.1.0';
SET TIME ZONE 'America/Sao_Paulo';
SELECT to_char(timestamptz '2023-05-05', 'TZ'), to_char(timestamptz '1800-05-05', 'TZ');
SET TIME ZONE 'UTC';
-- section: AT TIME ZONE
SELECT z, timestamptz '2023-08-01 10:00Z' AT TIME ZONE z, timestamp '2023-02-01 10:00' AT TIME ZONE z FROM unnest(ARRAY['EET', 'MET', 'NPT', 'acst', 'MSK', 'VET', 'ROC', '+4', 'UTC-20', '<+03>-3', 'FOO+3BAR', 'AEST-10AEDT,M10.1.0,M4.1.0/3', 'X3Y1,J60,300/-1']) AS z;
SELECT timestamptz '2012-08-01Z' AT TIME ZONE 'MSK', timestamptz '2005-08-01Z' AT TIME ZONE 'MSK', timestamptz '2023-08-01Z' AT TIME ZONE interval '20 hours';
SELECT make_timestamptz(2023, 8, 1, 10, 0, 0, '+0530'), make_timestamptz(2023, 8, 1, 10, 0, 0, 'EET'), date_trunc('day', timestamptz '2023-08-01 10:00Z', 'WET');
SELECT make_timestamptz(2023, 8, 1, 10, 0, 0, '3');
SELECT make_timestamptz(2023, 8, 1, 10, 0, 0, '+16');
-- section: gaps and repeated hours
SET TIME ZONE 'America/Chicago';
SELECT t, date_trunc('second', t), date_trunc('minute', t), date_trunc('hour', t), date_trunc('day', t), age(t, t - interval '50 min') FROM generate_series(timestamptz '2023-11-05 05:40:01.5Z', '2023-11-05 08:30Z', '40 min') AS t;
SELECT timestamptz '2023-03-12 02:30', timestamptz '2023-11-05 01:30', timestamptz '2023-02-12 02:30' + interval '1 mon 1 day', to_timestamp('2023-11-05 01:30', 'YYYY-MM-DD HH24:MI');
SET TIME ZONE 'EET-2EEST,M3.5.0/3,M10.5.0/4';
SELECT t::timestamptz, to_char(t::timestamptz, 'TZ') FROM unnest(ARRAY['2023-03-26 02:59', '2023-03-26 03:30', '2023-10-29 02:59', '2023-10-29 03:30']) AS t;
SET TIME ZONE 'Australia/Lord_Howe';
SELECT date_trunc('hour', t), date_trunc('hour', t, 'America/Havana') FROM unnest(ARRAY[timestamptz '2024-04-06 14:50Z', '2024-04-06 15:10Z', '2024-11-03 04:30Z']) AS t;
RESET TIME ZONE;
