-- section: a literal keeps the meaning that it had for its author
SET TimeZone = 'Asia/Tokyo';
SET DateStyle = 'ISO, DMY';
CREATE TABLE sale (at timestamptz CHECK (at > '2020-01-01 00:00'), day date CHECK (day <= '01/02/2020'), late bool GENERATED ALWAYS AS (at > '2020-01-01 01:00') VIRTUAL, kept bool GENERATED ALWAYS AS (at > '2020-01-01 01:00') STORED, days int GENERATED ALWAYS AS (day - '01/02/2020'), listed bool GENERATED ALWAYS AS (at <@ '[2020-01-01,2021-01-01)'::tstzrange), due date GENERATED ALWAYS AS (DATE '2020-01-01' + 3), noon timestamp GENERATED ALWAYS AS (day + interval '1 day 12:00'));
CREATE UNIQUE INDEX ON sale (day) WHERE at > '2020-01-01 01:00';
SET TimeZone = 'America/New_York';
SET DateStyle = 'ISO, MDY';
INSERT INTO sale VALUES ('2019-12-31 20:00+00', '2020-02-01') RETURNING *;
INSERT INTO sale VALUES ('2019-12-31 21:00+00', '2020-02-01');
SELECT * FROM sale;
-- section: a constant that each session converts anew is refused
ALTER TABLE sale ADD a bool GENERATED ALWAYS AS (at > DATE '2020-01-01');
ALTER TABLE sale ADD b bool GENERATED ALWAYS AS (at > TIMESTAMP '2020-01-01') STORED;
ALTER TABLE sale ADD c text GENERATED ALWAYS AS (TIMESTAMPTZ '2020-01-01'::text);
ALTER TABLE sale ADD d bool GENERATED ALWAYS AS (at > date_trunc('day', TIMESTAMPTZ '2020-01-01'));
CREATE TABLE plain (at timestamptz, late bool GENERATED ALWAYS AS (at > '2020-01-01'));
ALTER TABLE plain ALTER late SET EXPRESSION AS (at > DATE '2020-01-01');
CREATE INDEX ON sale ((at > DATE '2020-01-01'));
CREATE TABLE parted (at timestamptz, late bool GENERATED ALWAYS AS (at > DATE '2020-01-01')) PARTITION BY RANGE (at);
CREATE INDEX ON sale (day) WHERE at > DATE '2020-01-01';
RESET TimeZone;
RESET DateStyle;
