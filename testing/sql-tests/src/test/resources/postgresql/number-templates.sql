-- section: numbers as text by a template
SELECT to_char(-0.0003::numeric, 'FM9990.00'), to_char(-0.0003::float8, 'FM9990.00'), to_char(-0.0003::float4, '9990.00'), to_char(-0.4, '999'), to_char(-0.4::float8, '999');
SELECT to_char(-0.0003, 'MI9990.00'), to_char(-0.0003, 'SG9990.00'), to_char(-0.0003, '9990.00PR'), to_char(-0.0003::float8, '9990.00PR'), to_char(-0.4::float8, 'S9');
SELECT to_char(-0.00001, '9.9EEEE'), to_char(-0.004, '9V9'), to_char(-0.04::float8, '9V9'), to_char(0.15::float8, '9V9'), to_char(0.00012345::float8, '9.99EEEE');
SELECT to_char(0.5::float8, '9'), to_char(2.5::float8, '9.'), to_char(0.15::float8, '9.9'), to_char(0.125::float8, '9.99'), to_char(2.5, '9.'), to_char(0.125, '9.99');
SELECT to_char(123456789.123456789::float8, '999999999.999999999') || '|', to_char(123456789.123456789::float8, 'FM999999999.000000009') || '|';
SELECT to_char(1234567.123::float4, '9999999.99') || '|', to_char(0.1::float4, '9.999999999') || '|', to_char(1e20::float8, '999999999999999999999.99') || '|';
SELECT to_char(1234.5678::float4, '9999.9999') || '|', to_char(0.1::float8, '9.99999999999999999999') || '|', to_char(12345678::float4, '99999999') || '|';
SELECT to_char(1e5::float8, '999.99') || '|', to_char(1e5, '999.99') || '|', to_char(-1234.5, '999') || '|', to_char(-1234.5::float8, 'FM999.9') || '|';
SELECT to_char(0, '9.'), to_char(0, '9'), to_char(0.0, '9.9'), to_char(0::float8, '9.9'), to_char(0::float8, 'FM9.9'), to_char(0, 'FM9.9');
SELECT to_char(12, '9,999.99'), to_char(1234.5::float8, '9,999.99'), to_char(1234.5::float8, '9G999D99'), to_char(12::bigint, 'S009');
SELECT to_char('NaN'::numeric, '999.9') || '|';
SELECT to_char('Infinity'::float8, '999.9') || '|';
SELECT to_char('-Infinity'::numeric, 'FM999.9') || '|';
SELECT to_char('NaN'::float4, 'S999') || '|';
