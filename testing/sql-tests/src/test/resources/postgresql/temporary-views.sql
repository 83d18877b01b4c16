-- A view over a temporary relation is temporary
CREATE VIEW v AS SELECT 1 i;
CREATE TEMP TABLE scratch AS SELECT 7 i;
CREATE TEMP SEQUENCE counter;
CREATE OR REPLACE VIEW v AS SELECT i FROM scratch;
CREATE VIEW nested AS SELECT (WITH w AS (TABLE v) SELECT i FROM w);
CREATE VIEW shadowed AS WITH scratch AS (SELECT 2 i) TABLE scratch;
CREATE VIEW counting AS SELECT nextval('counter');
SELECT relname, relpersistence FROM pg_class WHERE relname IN ('v', 'nested', 'shadowed', 'counting') ORDER BY 1, 2;
TABLE v;
CREATE OR REPLACE VIEW public.v AS TABLE scratch;
CREATE MATERIALIZED VIEW m AS TABLE scratch;
CREATE MATERIALIZED VIEW m AS TABLE nested;
CREATE MATERIALIZED VIEW m AS TABLE shadowed;
DISCARD TEMP;
SELECT * FROM v, m;
