-- The schema.rb that Rails dumps from MassifDB creates every schema that Rails does not know.
BEGIN;
CREATE SCHEMA "massif_internal";
CREATE SCHEMA "billing";
SELECT nspname FROM pg_namespace WHERE nspname !~ '^pg_.*' AND nspname NOT IN ('information_schema') ORDER BY nspname;
COMMIT;
CREATE SCHEMA "billing";
CREATE SCHEMA information_schema;
CREATE SCHEMA massif_internal AUTHORIZATION CURRENT_USER;
CREATE SCHEMA massif_internal CREATE TABLE mine (a int);
