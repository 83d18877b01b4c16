-- A script of pgbench for application.sql.
\set customer random(1, 100)
INSERT INTO orders (placed, customer, total) VALUES (DATE '2025-12-01' + :customer::int, :customer, 20);
