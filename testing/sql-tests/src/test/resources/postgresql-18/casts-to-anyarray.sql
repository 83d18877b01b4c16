-- A cast to anyarray leaves an array as it is. PostGraphile casts pg_attribute.attmissingval so.
SELECT ARRAY[1, 2]::anyarray, pg_typeof(CAST('{a}'::varchar[] AS pg_catalog."anyarray"));
SELECT (ARRAY[1, 2]::anyarray)[2] + 1;
SELECT NULL::anyarray IS NULL;
CREATE TABLE plain (a int);
SELECT row_to_json(r) FROM (SELECT attname, "attmissingval"::pg_catalog."anyarray" AS "attmissingval", later FROM pg_attribute, (SELECT null::pg_catalog."anyarray" AS later) f WHERE attrelid = 'plain'::regclass AND attnum > 0) r;
CREATE VIEW kept AS SELECT ARRAY[a]::anyarray AS list FROM plain;
INSERT INTO plain VALUES (1);
SELECT * FROM kept;
SELECT 1::anyarray;
SELECT '{1}'::anyarray;
SELECT NULL::anyarray[];
SELECT NULL::public.anyarray;
