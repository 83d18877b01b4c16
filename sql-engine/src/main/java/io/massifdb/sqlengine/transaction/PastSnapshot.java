package io.massifdb.sqlengine.transaction;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.txnlayer.Transaction;

/// Rows and catalog of a past time, which a statement of the present reads beside its own.
///
/// @param role the role that has chosen to read the past
/// @param recent see [AsOfTimestamp#isRecent]
public record PastSnapshot(
    Transaction reader, CatalogSnapshot catalog, String role, boolean recent) {}
