-- section: digests and number formats
create extension if not exists pgcrypto;
create extension if not exists "uuid-ossp" with schema public;
create extension nosuch;
select digest('abc', 'sha1'), digest('\x00ff'::bytea, 'md5'), hmac('a', 'b', 'sha256'), hmac('', '', 'sha512');
select digest('abc', 'sha9');
select to_char(1e6, '9.99EEEE'), to_char(-0.00123, '9.9EEEE'), to_char(0, '9.99EEEE'), to_char(12.4, '99V9'), to_char(12.45, '99V99'), to_char(-1.5, '9V9');
select to_char(1.5, 'FM9.9EEEE');
