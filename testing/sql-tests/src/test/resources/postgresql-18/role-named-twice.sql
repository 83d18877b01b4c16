CREATE ROLE named_twice;
DROP ROLE named_twice, named_twice;
SELECT count(*) FROM pg_roles WHERE rolname = 'named_twice';
DROP ROLE named_twice, named_twice;
