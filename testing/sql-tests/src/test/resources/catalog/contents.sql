-- What pg_catalog adds to information_schema about the objects of schema.sql.
SELECT s FROM pg_sequences s;
SELECT (classid::regclass, objsubid, refobjid::regrole, deptype, dbid = 0, count(*)) FROM pg_shdepend GROUP BY classid, objsubid, refobjid, deptype, dbid;
SELECT (conrelid::regclass, conname, contype, conparentid <> 0, conislocal, coninhcount, connoinherit) FROM pg_constraint WHERE connamespace <> 'pg_catalog'::regnamespace AND conrelid <> 0;
SELECT (typname, typlen, typbyval, typtype, typcategory, typalign, typstorage, typndims, typinput, typoutput, typreceive, typsend) FROM pg_type WHERE typnamespace = 'shop'::regnamespace;
