-- section: random numbers in a range
SELECT random(3, 3), random(-7::int8, -7), random(1.50, 1.5), pg_typeof(random(1::int2, 2::int2)), pg_typeof(random(1, 2::int8)), pg_typeof(random(1, 2.0));
SELECT min(r), max(r), count(DISTINCT r) FROM (SELECT random(1, 4) FROM generate_series(1, 400)) s (r);
SELECT random(min => 4, max => 4), random(max => 2.0, min => 2), random(NULL, 1);
SELECT random(2, 1);
SELECT random(2.5, 2.4);
SELECT random('NaN', 1.0);
SELECT random(1.0, 'Infinity');
SELECT setseed(0.25);
SELECT random(1, 100) FROM generate_series(1, 4);
SELECT random(-2147483648, 2147483647), random(-9223372036854775808, 9223372036854775807);
SELECT random(-1.5, 1.5), random(0, 0.00009), random(-1e30, 1e30), random(0, 1 - 1e-43), random(0, 123456789012345.67);
SELECT random(0, 1e40 + 0.1) FROM generate_series(1, 4);
SELECT round(random_normal()::numeric, 10), round(random_normal(10)::numeric, 10), round(random_normal(stddev => 3)::numeric, 10);
SELECT random_normal(5, 0), random_normal(NULL);
-- section: error and gamma functions
SELECT x, erf(x)::numeric, erfc(x)::float4 FROM unnest('{-Infinity,-30,-4.5,-1,-0.01,0,1e-20,0.3,1,2.2,3.999,4,6,9,28,Infinity,NaN}'::float8[]) x;
SELECT erf('-0'), erf(1), erfc(1), erfc(26) * 1e290 BETWEEN 5.66319240e-6 AND 5.66319241e-6;
SELECT x, gamma(x)::numeric, lgamma(x)::numeric FROM unnest('{0.5,1,1.5,2,3,7,21,-0.5,-1.5,-7.25,1e-9,Infinity,NaN}'::float8[]) x;
SELECT gamma(6), (gamma(171) / 1e300)::float4, lgamma(1e300)::numeric / 1e300::numeric > 689, lgamma('-Infinity'), lgamma(-2000.5)::float4;
SELECT gamma(0);
SELECT gamma(-3);
SELECT gamma(172);
SELECT gamma('-Infinity');
SELECT gamma(-2000.5);
SELECT lgamma(-2);
SELECT lgamma(1e308);
-- section: other bases, and bytes
SELECT to_bin(10), to_bin(-2), to_bin(-2::int8), to_oct(64), to_oct(-2), to_oct(-2::int8), to_bin(0);
SELECT crc32('abc'), crc32c('abc'), crc32c(''), reverse('\x0102ff'::bytea), reverse('abc');
SELECT 258::int2::bytea, (-2)::bytea, 1::int8::bytea, bytea(7), NULL::int::bytea;
SELECT ''::bytea::int2, '\xff'::bytea::int2, '\xff00'::bytea::int2, '\x80000000'::bytea::int4, '\x80000000'::bytea::int8, int8('\x0100'::bytea), int4('12');
SELECT '\x010203'::bytea::int2;
SELECT '\x010203040506070809'::bytea::int8;
SELECT 1.5::bytea;
CREATE DOMAIN small AS int CHECK (VALUE < 10);
SELECT '\x09'::bytea::small, 9::small::bytea;
SELECT '\x0a'::bytea::small;
CREATE TABLE packed (n int PRIMARY KEY, b bytea GENERATED ALWAYS AS (n::bytea) STORED);
INSERT INTO packed VALUES (1), (-1), (300);
CREATE INDEX ON packed ((b::int8));
CREATE VIEW unpacked AS SELECT b::int4 AS n, bytea(n) AS b FROM packed;
SELECT * FROM unpacked WHERE b::int8 > 1 ORDER BY n;
SELECT min(b), max(b), bytea_larger('a', 'b'), bytea_smaller('a', 'b') FROM packed;
INSERT INTO packed VALUES ('\x05'::bytea);
-- section: hashes
SELECT hashbool(true), hashboolextended(false, 3), hashbytea('abc'), hashbyteaextended('abc', 3), hashdate('2024-02-29'), hashdateextended('1999-01-01', 3);
SELECT hashxid('4000000000'), hashxidextended('7', 3), timestamptz_hash('2024-02-29 10:00+00'), timestamptz_hash_extended('2024-02-29 10:00+00', 3);
-- section: Roman numerals
SELECT to_number('MMXXIV', 'RN'), to_number('  xlix', 'rn'), to_number('MMMDCCCLXXXVIII', 'FMRN'), to_number('IV!', 'RN'), to_number('No CD', '"No "RN');
SELECT bool_and(to_number(to_char(n, 'RN'), 'RN') = n) FROM generate_series(1, 3999, 7) n;
SELECT to_number('IIII', 'RN');
SELECT to_number('IC', 'RN');
SELECT to_number('MMMM', 'RN');
SELECT to_number('?', 'RN');
SELECT to_number('', 'RN');
SELECT to_number('X', 'RNRN');
SELECT to_number('X', 'MIRN');
SELECT width_bucket(9::numeric, 0, 5, 2147483647);
