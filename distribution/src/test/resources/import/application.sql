-- The database of an application, with one of each thing that an import must carry.
CREATE ROLE shop_owner NOLOGIN;
CREATE ROLE "Shop ""Staff""
and friends" NOLOGIN;
CREATE ROLE clerk LOGIN PASSWORD 'clerk''s secret' CONNECTION LIMIT 40 VALID UNTIL '2100-01-01 00:00+00';
GRANT "Shop ""Staff""
and friends" TO clerk WITH ADMIN OPTION;
GRANT pg_read_all_stats TO clerk;
ALTER ROLE clerk SET search_path = "Sales Dept", public;
ALTER ROLE clerk IN DATABASE shop SET statement_timeout = '1min';
ALTER DATABASE shop OWNER TO shop_owner;
ALTER DATABASE shop SET timezone = 'Asia/Tokyo';
ALTER DATABASE shop SET intervalstyle = 'sql_standard';
ALTER DATABASE shop SET extra_float_digits = -3;
REVOKE TEMPORARY ON DATABASE shop FROM PUBLIC;
GRANT CREATE ON DATABASE shop TO clerk;

CREATE EXTENSION citext;
CREATE EXTENSION pg_trgm;
CREATE EXTENSION hstore;
CREATE SCHEMA "Sales Dept" AUTHORIZATION shop_owner;
GRANT USAGE ON SCHEMA "Sales Dept" TO clerk;
ALTER DEFAULT PRIVILEGES FOR ROLE shop_owner GRANT SELECT ON TABLES TO clerk;
SET ROLE shop_owner;

CREATE TYPE status AS ENUM ('new', 'paid', 'it''s sent');
CREATE DOMAIN amount AS numeric(12, 2) CHECK (VALUE >= 0);
CREATE TYPE address AS (street text, zip int);

CREATE TABLE customers (
  id int GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
  email citext NOT NULL UNIQUE,
  name text NOT NULL,
  shouted text GENERATED ALWAYS AS (upper(name)) STORED,
  home address,
  tags text[],
  extra hstore,
  served_by name NOT NULL DEFAULT current_user);
CREATE INDEX customers_by_name ON customers USING gin (name gin_trgm_ops);
COMMENT ON TABLE customers IS 'Who buys;
\ and pays';
ALTER TABLE customers ENABLE ROW LEVEL SECURITY;
CREATE POLICY own ON customers TO clerk USING (served_by = current_user);
GRANT SELECT, UPDATE (name) ON customers TO clerk WITH GRANT OPTION;

CREATE TABLE orders (
  id bigserial,
  placed date NOT NULL,
  customer int NOT NULL REFERENCES customers ON DELETE CASCADE,
  status status NOT NULL DEFAULT 'new',
  total amount NOT NULL,
  details jsonb,
  PRIMARY KEY (id, placed)) PARTITION BY RANGE (placed);
CREATE TABLE orders_2025 PARTITION OF orders FOR VALUES FROM ('2025-01-01') TO ('2026-01-01');
CREATE TABLE orders_other PARTITION OF orders DEFAULT;
CREATE INDEX ON orders (customer) WHERE status <> 'paid';

CREATE TABLE audit (at timestamptz NOT NULL DEFAULT clock_timestamp(), what text);
ALTER TABLE audit REPLICA IDENTITY FULL;
CREATE FUNCTION note() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  INSERT INTO public.audit (what) VALUES (TG_OP || ' ' || NEW.id);
  RETURN NEW;
END $$;
CREATE TRIGGER noted AFTER INSERT OR UPDATE ON orders FOR EACH ROW EXECUTE FUNCTION note();
CREATE TRIGGER noted AFTER INSERT ON customers FOR EACH ROW EXECUTE FUNCTION note();
ALTER TABLE customers ENABLE ALWAYS TRIGGER noted;
CREATE FUNCTION spent(who int) RETURNS numeric LANGUAGE sql STABLE
BEGIN ATOMIC
  SELECT sum(total) FROM orders WHERE customer = who;
END;

CREATE SEQUENCE "Sales Dept"."Invoice ""No""" START 1000 INCREMENT 10;
CREATE SEQUENCE never_used START 7;
CREATE TABLE "Sales Dept"."Odd; ""Name"" it's
two lines" (
  "Key Col" int PRIMARY KEY DEFAULT nextval('"Sales Dept"."Invoice ""No"""'),
  "größe" float8,
  took interval,
  raw bytea,
  price money,
  during tstzrange,
  "select" text);
CREATE UNLOGGED TABLE sessions (token text PRIMARY KEY, customer int);

INSERT INTO customers (email, name, home, tags, extra, served_by)
SELECT 'C' || g || '@example.org', 'customer ' || g, ROW('Main "St", ' || g, g)::address,
  ARRAY['a b', NULL, g::text], hstore('k' || g, 'v') || '"long key"=>NULL',
  CASE WHEN g <= 10 THEN 'clerk' ELSE 'other' END
FROM generate_series(1, 100) g;
INSERT INTO orders (placed, customer, status, total, details)
SELECT DATE '2025-06-01' + g, 1 + g % 100, (enum_range(NULL::status))[1 + g % 3], g * 1.25,
  jsonb_build_object('n', g, 'text', E'line\nbreak')
FROM generate_series(1, 400) g;
INSERT INTO "Sales Dept"."Odd; ""Name"" it's
two lines" ("größe", took, raw, price, during, "select")
VALUES (0.1::float8 + 0.2, '-1 day +2 hours', '\x00ff', 1234.56, '[2025-01-01 10:00+02,)', E'tab\t\\.\r\n'),
  ('NaN', NULL, '', -0.01, 'empty', '');
INSERT INTO sessions VALUES ('first', 1), ('second', 2);
SELECT lo_from_bytea(4242, convert_to(repeat('large ', 200000), 'UTF8'));
ALTER TABLE orders_2025 ADD CONSTRAINT at_least_ten CHECK (total >= 10) NOT VALID;

CREATE VIEW open_orders WITH (security_barrier) AS SELECT * FROM orders WHERE status = 'new';
CREATE MATERIALIZED VIEW totals AS SELECT customer, sum(total) AS total FROM open_orders GROUP BY 1;
CREATE UNIQUE INDEX ON totals (customer);
CREATE MATERIALIZED VIEW best AS SELECT max(total) FROM totals;
CREATE MATERIALIZED VIEW not_filled AS SELECT count(*) FROM orders WITH NO DATA;

SET ROLE clerk;
GRANT SELECT ON public.customers TO "Shop ""Staff""
and friends";
RESET ROLE;
CREATE PUBLICATION reports FOR TABLE customers;

GRANT SELECT ON LARGE OBJECT 4242 TO clerk WITH GRANT OPTION;
SET ROLE clerk;
GRANT SELECT ON LARGE OBJECT 4242 TO PUBLIC;
RESET ROLE;
CREATE TYPE public.urgency AS ENUM ('high');
CREATE FUNCTION public.weight(public.urgency) RETURNS int LANGUAGE sql RETURN 9;
CREATE CAST (public.urgency AS int) WITH FUNCTION public.weight;
-- It must not stop the import from dropping its own schema.
CREATE FUNCTION public.keep_schemas() RETURNS event_trigger LANGUAGE plpgsql AS $$ BEGIN RAISE 'kept'; END $$;
CREATE EVENT TRIGGER keep_schemas ON sql_drop WHEN TAG IN ('DROP SCHEMA') EXECUTE FUNCTION public.keep_schemas();
