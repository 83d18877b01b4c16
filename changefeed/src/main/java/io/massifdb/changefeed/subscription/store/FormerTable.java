package io.massifdb.changefeed.subscription.store;

import io.massifdb.catalog.CatalogSnapshot;

/// A table that a subscription has filled and follows no more. Its rows may still be there, under
/// its id or, after a restore, under its name.
///
/// @param source the publisher's cluster and database, as [#source(Subscription, Origin,
///   CatalogSnapshot)] names them
public record FormerTable(long id, String schema, String name, String source) {
  /// Subscriptions with the same source receive the same rows.
  public static String source(Subscription subscription, Origin origin, CatalogSnapshot catalog) {
    return origin.systemId() + "/" + subscription.connectionIn(catalog).value("dbname", "");
  }
}
