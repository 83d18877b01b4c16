CREATE FUNCTION found(doc jsonb, path text, zoned bool DEFAULT false) RETURNS text LANGUAGE plpgsql AS $$
BEGIN
  RETURN CASE WHEN zoned THEN jsonb_path_query_array_tz(doc, path::jsonpath) ELSE jsonb_path_query_array(doc, path::jsonpath) END;
EXCEPTION WHEN OTHERS THEN
  RETURN SQLSTATE;
END $$;

-- section: numbers, booleans and strings
SELECT doc, found(doc, '$.integer()'), found(doc, '$.bigint()'), found(doc, '$.number()'), found(doc, '$.decimal(3,1)'), found(doc, '$.boolean()'), found(doc, '$.string()')
FROM unnest(ARRAY['2.55', '-0.5', '0', '3000000000', '" 7 "', '"7.5"', '"NaN"', '"off"', '"o"', 'true', 'null', '[1, "0"]', '{}']::jsonb[]) WITH ORDINALITY AS d(doc, n) ORDER BY n;
SELECT found('1250', '$.decimal(2,-2)'), found('1', '$.decimal(0)'), found('1', '$.decimal(1,2,3)'), found('1', '$.decimal(9999999999)');
SELECT jsonb_path_query('"x"', '$.integer()', silent => true);

-- section: times
SET TimeZone = 'Europe/Oslo';
SELECT text, found(doc, '$.date()', true), found(doc, '$.time(1)', true), found(doc, '$.time_tz()', text <> '23:30:00.25'), found(doc, '$.timestamp(0)', true), found(doc, '$.timestamp_tz().string()', true), found(doc, '$.date().type()'), found(doc, '$.timestamp_tz()')
FROM unnest(ARRAY['2031-07-01', '23:30:00.25', '23:30:00+05:30', '2031-07-01 23:30:00.5', '2031-07-01T23:30:00Z', '2031-07-01T23:30:00EST', '2031-07-01T23:30:00-04', 'soon']) WITH ORDINALITY AS d(text, n), to_jsonb(text) AS doc ORDER BY n;
SELECT found('["2031-07-01", "2031-07-03"]', '$[*] ? (@.date() > "2031-07-02".date())');
-- differs: PostgreSQL reads the session's zone here, although the function is immutable
SELECT found('"2031-07-01T23:30:00Z"', '$.time_tz()');

-- section: the text of paths
SELECT '0x1F + 0o17 + 0b11 + 1_000.5_5e0_1'::jsonpath, '$[1_0].DECIMAL(+4, -1).time_tz(2).date'::jsonpath;
SELECT '1__0'::jsonpath;
SELECT '0x'::jsonpath;
SELECT '$.date(1)'::jsonpath;
SELECT '7'::jsonb @? '$.decimal(0)', jsonb_path_query_array('7', '$.decimal(4, 2000)', silent => true);
SELECT jsonb_path_query('"2031-07-01T23:30:00Z"', '$.datetime()'), jsonb_path_query('"23:30:00EST"', '$.datetime()');
SELECT '["2031-07-01T23:30:00Z"]'::jsonb @? '$[*] ? (@.datetime() > "2031-07-01T20:00:00+00".datetime())';
