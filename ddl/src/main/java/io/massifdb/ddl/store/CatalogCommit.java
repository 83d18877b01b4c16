package io.massifdb.ddl.store;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.kvapi.KeyValue;
import java.util.List;

/// The catalog change of one DDL transaction.
///
/// @param before the catalog of the previous commit
/// @param writes its descriptors and its log entry, in stored form
public record CatalogCommit(CatalogSnapshot before, CatalogSnapshot after, List<KeyValue> writes) {}
