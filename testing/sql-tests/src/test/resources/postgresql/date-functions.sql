-- section: input of dates, times and intervals
SET TIME ZONE 'UTC';
SELECT t::timestamptz FROM unnest(ARRAY['20230405T0607', '20230405 060708-08', '2023-04-05 06:07 +530', '2023-04-05 06:07 - 8', 'J2460040.5', '2023 095', '5 April 23', '05-Apr-2023', 'April 5, 99 BC', 'Wed, 05 Apr 2023 06:07:08 NDT', '2023-04-05 EST DST', '"2023-04-05 06:07"', '2023-04-05 06:07.5', '4714-11-23 23:00-02 BC']) AS t;
SELECT t::timetz FROM unnest(ARRAY['0607', 'T060708.5', '060708-08', '6:07 pm MSK', 'allballs', '2023-07-01 06:07 Europe/Rome']) AS t;
SELECT '2023-04-05 2023-04-06'::date;
SELECT '2023-04-05 PST EST'::timestamptz;
SELECT '2023-04-05 13:00 pm'::timestamp;
SELECT '06:07 Europe/Rome'::timetz;
SELECT t::interval FROM unnest(ARRAY['1 day, 2 hours', 'P00010203T040506', 'P0001-02', 'PT04:05', 'P1e2D', '0.375 years', '1.5 us']) AS t;
SELECT '1-12'::interval;
SELECT '1:60'::interval;
-- section: fields, rounding and limits
SELECT date_part('hour', date '2023-04-05'), extract(mseconds FROM time '1:2:3.5'), extract(j FROM date '2023-04-05'), date_trunc('decs', timestamp '2023-04-05');
SELECT extract(hour FROM date 'infinity');
SELECT date_trunc('dow', timestamp '2023-04-05');
SELECT date_trunc('century', timestamp '4714-11-24 BC');
SELECT timestamp 'infinity'::time, timestamptz '-infinity'::timetz, date_bin('1 mon', timestamp 'infinity', '2001-01-01');
SELECT '1999-01-01 00:00:00.5'::timestamp(0), timestamptz '1980-01-01 00:00:00.25'::timestamptz(1), make_time(1, 2, 0.0000005), to_timestamp(1700000000.1234565);
SELECT interval '2562047788 hours' * 0.3, interval '1 mon 1 day 1 s' / 7, interval '1 day' / 'Infinity';
SELECT make_timestamp(2000000, 1, 1, 0, 0, 0);
SELECT date_bin('2000000000 days', timestamp '2023-04-05', '2001-01-01');
SELECT to_json(timestamptz '0044-03-15 BC');
-- section: templates
SELECT p, to_char(timestamp '2023-04-05 06:07:08.09', p) FROM unnest(ARRAY['', 'TMDay TMMONTH.', 'tzh:tzm of FMOF', 'DDSP DDth Y,YYYth', 'FM DD', '\"DD\"', 'Yyyy']) AS p;
SELECT p, to_char(interval '-14 mons -3 days -1:02:03.5', p) FROM unnest(ARRAY['', 'YYYY MM DD DDD', 'HH24 MI SS MS', 'CC Q W WW RM']) AS p;
SELECT to_char(interval '1 mon', 'Month');
SELECT to_date('5 apr 2023', 'DD TMMon YYYY'), to_date('3 05 BC', 'CC YY BC'), to_date('2023 14 Sun', 'IYYY IW Dy'), to_timestamp('1999 1.55', 'YYYY SS.FF1');
SELECT to_date('100', 'DDD');
SELECT to_timestamp('2023 +16', 'YYYY TZH');
SELECT p, to_char(-12.5, p), to_char(0.05, p), to_char(7::float8, p) FROM unnest(ARRAY['PL99.9', '99S.9', '9S99', 'FM99.99PR', 'FM90.09', 'B99', '99V99', 'FMrn "x"', '9.9EEEE', '99.']) AS p;
SELECT to_char(1, 'S9MI');
SELECT to_char(1, '9.9.9');
SELECT to_number('1234', '99V99'), to_number('<12>', '999PR'), to_number('n: 12', '"n: "99'), to_number('1.23-', '9.99S');
SELECT to_number('1234', '9.99');
SELECT octet_length('é'::char(3)), bit_length('é'::char(3)), quote_nullable('é'::char(3)), quote_literal(true), quote_nullable(false);
