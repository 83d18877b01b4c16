class AddSqlObjects < ActiveRecord::Migration[6.1]
  def up
    create_schema :audit
    execute <<~SQL
      COMMENT ON SCHEMA audit IS 'What has happened';
      CREATE TYPE state AS ENUM ('open', 'paid');
      COMMENT ON TYPE state IS 'Of an order';
      CREATE TYPE address AS (street text, state state);
      COMMENT ON COLUMN address.street IS 'With the number';
      CREATE DOMAIN percent AS integer CONSTRAINT in_range CHECK (VALUE BETWEEN 0 AND 100);
      COMMENT ON CONSTRAINT in_range ON DOMAIN percent IS 'Both ends count';
      CREATE UNLOGGED SEQUENCE tickets AS integer MAXVALUE 999 CYCLE;
      COMMENT ON SEQUENCE tickets IS 'For the queue';
      ALTER TABLE orders ADD state state DEFAULT 'open', ADD rebate percent, ADD destination address,
        ADD doubled integer GENERATED ALWAYS AS ("position" * 2) STORED,
        ADD CONSTRAINT one_stay EXCLUDE USING gist (account_id WITH =, stay WITH &&) WITH (fillfactor = 80),
        SET (fillfactor = 70, autovacuum_vacuum_scale_factor = 0.01), CLUSTER ON orders_pkey;
      ALTER TABLE products ALTER title SET STORAGE EXTERNAL, ALTER title SET STATISTICS 500,
        ALTER raw SET COMPRESSION lz4, ADD UNIQUE (category) WITH (fillfactor = 60);
      ALTER INDEX accounts_lower ALTER COLUMN 1 SET STATISTICS 50;
      CREATE INDEX products_alike ON products USING gist (title gist_trgm_ops (siglen = 32));
      CREATE UNLOGGED TABLE sessions (id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY, data text);
      CREATE TABLE audit.events (day date NOT NULL, what text, PRIMARY KEY (day, what)) PARTITION BY RANGE (day);
      CREATE INDEX ON audit.events (what text_pattern_ops) WITH (fillfactor = 75);
      CREATE TABLE audit.events_2030 PARTITION OF audit.events FOR VALUES FROM ('2030-01-01') TO ('2031-01-01')
        WITH (autovacuum_enabled = false);
      CREATE FUNCTION audit.note() RETURNS trigger LANGUAGE plpgsql
        AS $$BEGIN INSERT INTO audit.events VALUES (current_date, TG_OP); RETURN NULL; END$$;
      CREATE TRIGGER noted AFTER UPDATE OF balance ON accounts FOR EACH ROW EXECUTE FUNCTION audit.note();
      CREATE VIEW rich WITH (security_barrier = on) AS SELECT id, email FROM accounts WHERE balance > 1000;
      CREATE MATERIALIZED VIEW totals WITH (fillfactor = 90) AS
        SELECT a.id, a.email, count(*) FROM accounts a JOIN orders o ON o.account_id = a.id GROUP BY a.id;
      ALTER TABLE remarks ENABLE ROW LEVEL SECURITY;
      CREATE POLICY visible ON remarks USING (order_id IS NOT NULL);
    SQL
  end
end
