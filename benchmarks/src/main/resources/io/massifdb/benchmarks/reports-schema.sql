-- A shop with 1,500 order lines and 250 documents for each unit of :scale. As in an application, the
-- keys and indexes exist before the rows, which arrive in batches of INSERTs. A statement with :batch
-- runs once for each unit, with the numbers from 0 on.

DROP SCHEMA IF EXISTS reports CASCADE;
CREATE SCHEMA reports;
SET search_path = reports;

CREATE TABLE customer (id int PRIMARY KEY, segment text NOT NULL, name text NOT NULL);
CREATE TABLE orders (
  id int PRIMARY KEY, customer int NOT NULL, placed date NOT NULL, priority int NOT NULL, note text);
CREATE INDEX ON orders (customer);
CREATE TABLE line (
  order_id int, number int, price numeric(12, 2) NOT NULL, discount numeric(4, 2) NOT NULL,
  shipped date NOT NULL, note text, PRIMARY KEY (order_id, number));
CREATE TABLE document (
  id int PRIMARY KEY, title text NOT NULL, russian text NOT NULL, body jsonb NOT NULL);

INSERT INTO customer
  SELECT i, 'segment ' || i % 5, 'Customer ' || i FROM generate_series(0, :scale * 37 - 1) i;
INSERT INTO orders
  SELECT i, i::bigint * 7919 % (:scale * 37), date '1992-01-01' + i * 37 % 2399, i % 3, 'order ' || i
  FROM generate_series(:batch * 375, :batch * 375 + 374) i;
INSERT INTO line
  SELECT i, n, 900 + (i * 31 + n * 977) % 100000 / 10.0, (i + n) % 11 / 100.0,
    date '1992-01-02' + i * 37 % 2399 + (i + n * 29) % 121, 'line ' || i
  FROM generate_series(:batch * 375, :batch * 375 + 374) i, generate_series(1, 4) n;
INSERT INTO document
  SELECT i, 'The Quick ' || md5(i::text) || ' Brown Fox ' || i, 'Быстрая ' || i || ' Рыжая Лиса ' || i % 100,
    jsonb_build_object(
      'id', i, 'kind', 'k' || i % 20, 'option' || i % 7, true, 'price', round(i % 1000 / 10.0, 2),
      'tags', jsonb_build_array('t' || i % 13, 't' || i % 50), 'description', md5(i::text),
      'user', jsonb_build_object('name', 'User ' || i, 'age', i % 80, 'city', 'c' || i % 100))
  FROM generate_series(:batch * 250, :batch * 250 + 249) i;

ANALYZE customer, orders, line, document;
