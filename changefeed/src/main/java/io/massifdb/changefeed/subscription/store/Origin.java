package io.massifdb.changefeed.subscription.store;

/// How far a subscription has come. It commits together with the rows.
///
/// @param systemId the publisher's cluster; empty before the first connection of a worker
/// @param lsn every transaction that commits before this position is applied
public record Origin(String systemId, long lsn) {
  public static final Origin NONE = new Origin("", 0);
}
