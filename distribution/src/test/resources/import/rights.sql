-- Roles for application.sql whose rights the target can express, though not always in the same words.
SELECT current_setting('server_version_num')::int >= 160000 AS has_options,
  current_setting('server_version_num')::int >= 170000 AS has_maintain \gset
CREATE ROLE payroll;
CREATE ROLE on_request LOGIN;
CREATE ROLE heir LOGIN NOINHERIT;
CREATE ROLE deputy LOGIN IN ROLE on_request;
CREATE ROLE analyst LOGIN BYPASSRLS IN ROLE pg_read_all_data;
\if :has_options
  GRANT payroll TO on_request WITH INHERIT FALSE;
  GRANT payroll TO heir WITH INHERIT TRUE, ADMIN TRUE;
  GRANT on_request TO analyst WITH SET FALSE;
  GRANT pg_read_all_data TO deputy WITH INHERIT FALSE, SET FALSE;
  ALTER ROLE shop_owner NOINHERIT;
\else
  ALTER ROLE on_request NOINHERIT;
  GRANT payroll TO on_request;
  GRANT payroll TO heir WITH ADMIN OPTION;
\endif

CREATE TABLE salaries (id serial PRIMARY KEY, name text, amount int);
INSERT INTO salaries (name, amount) VALUES ('low', 1), ('high', 100);
ALTER TABLE salaries OWNER TO shop_owner;
ALTER TABLE salaries ENABLE ROW LEVEL SECURITY;
CREATE POLICY every ON salaries USING (true);
CREATE POLICY modest ON salaries AS RESTRICTIVE TO on_request USING (amount < 10);
GRANT ALL ON salaries, salaries_id_seq TO payroll;
GRANT SELECT (name) ON salaries TO on_request;
REVOKE TRUNCATE ON salaries FROM shop_owner;
REVOKE EXECUTE ON FUNCTION spent FROM PUBLIC;
GRANT EXECUTE ON FUNCTION spent TO payroll;
\if :has_maintain
  CREATE ROLE janitor IN ROLE pg_maintain;
\endif

GRANT CREATE ON SCHEMA public TO payroll WITH GRANT OPTION;
SET ROLE payroll;
GRANT CREATE ON SCHEMA public TO analyst;
RESET ROLE;
