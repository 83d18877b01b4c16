-- only at version 18
-- section: the Estonian configuration
SELECT to_tsvector('estonian', 'Lapsed lugesid raamatukogus huvitavaid raamatuid ja sõitsid õhtul rongiga Tallinnast Tartusse 2026');
SELECT ts_lexize('estonian_stem', 'majadest'), ts_lexize('pg_catalog.estonian_stem', 'kirjutasime'), 'estonian'::regconfig, 'estonian_stem'::regdictionary;
SELECT cfgname, dictname, dictinitoption, count(*) FROM pg_ts_config c JOIN pg_ts_config_map ON mapcfg = c.oid JOIN pg_ts_dict d ON d.oid = mapdict WHERE cfgname = 'estonian' GROUP BY 1, 2, 3 ORDER BY 2;
CREATE TABLE lugu (id int PRIMARY KEY, tekst text, sonad tsvector GENERATED ALWAYS AS (to_tsvector('estonian', tekst)) STORED);
CREATE INDEX ON lugu USING gin (to_tsvector('estonian', tekst));
INSERT INTO lugu VALUES (1, 'raamatutest'), (2, 'majadesse');
SELECT id, sonad FROM lugu WHERE to_tsvector('estonian', tekst) @@ to_tsquery('estonian', 'raamatud');
SELECT pg_get_indexdef('lugu_to_tsvector_idx'::regclass);
SET default_text_search_config = estonian;
SHOW default_text_search_config;
SELECT to_tsvector('raamatutest');
RESET default_text_search_config;
CREATE TEXT SEARCH CONFIGURATION eesti (COPY = estonian);
SELECT to_tsvector('eesti', 'raamatutest');
CREATE TEXT SEARCH CONFIGURATION public.estonian (COPY = simple);
INSERT INTO lugu VALUES (3, 'raamatutest') RETURNING sonad, to_tsvector('public.estonian', tekst);
