package io.massifdb.ddl.store;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.kvapi.KeyValue;
import java.util.List;

/**
 * What one DDL transaction did to the catalog.
 *
 * @param before the version of the commit before it
 * @param writes its descriptors and its log entry, as they are stored
 */
public record CatalogCommit(CatalogSnapshot before, CatalogSnapshot after, List<KeyValue> writes) {}
