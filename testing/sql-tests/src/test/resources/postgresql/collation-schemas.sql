-- A name with a schema means no collation of another schema
CREATE SCHEMA other;
CREATE COLLATION other.ci (provider = icu, locale = 'und-u-ks-level1', deterministic = false);
CREATE TABLE t (x text COLLATE public.ci);
CREATE TABLE t (x text[] COLLATE public.ci);
CREATE DOMAIN d AS text COLLATE public.ci;
CREATE TYPE c AS (x text COLLATE public.ci);
SELECT 'a' = 'A' COLLATE public.ci;
CREATE TABLE t (x text COLLATE other.ci, y text COLLATE pg_catalog."C", z text COLLATE pg_catalog."default");
ALTER TABLE t ALTER y TYPE text COLLATE public.ci;
CREATE UNIQUE INDEX ON t (y COLLATE public.ci);
SELECT 'a' = 'A' COLLATE other.ci;
-- IF NOT EXISTS skips for its own schema alone
CREATE COLLATION IF NOT EXISTS other.ci (provider = icu, locale = 'und');
-- differs: collations of one name have the same rules
CREATE COLLATION IF NOT EXISTS public.ci (provider = icu, locale = 'und');
CREATE COLLATION IF NOT EXISTS public."de-x-icu" (provider = icu, locale = 'de-u-ks-level1', deterministic = false);
