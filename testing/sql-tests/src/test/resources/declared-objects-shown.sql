SELECT shown FROM (
  SELECT concat_ws(' ', relname, relpersistence, reloptions, pg_get_indexdef(oid), pg_get_partkeydef(oid))
    FROM pg_class WHERE relnamespace = 'public'::regnamespace
  UNION ALL SELECT concat_ws(' ', relname, attnum, attstorage, attcompression, attstattarget, attoptions,
      (SELECT collname FROM pg_collation WHERE oid = attcollation))
    FROM pg_attribute JOIN pg_class c ON c.oid = attrelid WHERE relnamespace = 'public'::regnamespace AND attnum > 0
  UNION ALL SELECT 'clustered on ' || indexrelid::regclass FROM pg_index WHERE indisclustered
  UNION ALL SELECT seqrelid::regclass || ' ' || seqtypid::regtype FROM pg_sequence
  UNION ALL SELECT pg_get_statisticsobjdef(oid) FROM pg_statistic_ext
  UNION ALL SELECT pg_describe_object(classoid, objoid, objsubid) || ': ' || description FROM pg_description
    WHERE objoid > 16383 AND objoid <> 'public'::regnamespace
) AS lines (shown) ORDER BY 1
