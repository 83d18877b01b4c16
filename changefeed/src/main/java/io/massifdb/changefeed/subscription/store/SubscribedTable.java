package io.massifdb.changefeed.subscription.store;

import io.massifdb.systemcatalog.state.SubscriptionStatus;

/// A local table that a subscription fills.
///
/// @param schema and `name` are those of the last REFRESH PUBLICATION
/// @param lsn the copy has the publisher's transactions that commit before this position, so the
///   stream must leave them out; 0 without a copy
public record SubscribedTable(long id, String schema, String name, State state, long lsn) {
  /// Records store the constant's name.
  public enum State {
    WAITING,
    COPYING,
    FOLLOWING
  }

  public SubscribedTable in(State newState, long newLsn) {
    return new SubscribedTable(id, schema, name, newState, newLsn);
  }

  /// A copied table is ready once the stream has reached its copy, so that it agrees with the other
  /// tables.
  public boolean isReady(long appliedLsn) {
    return !awaitsCopy() && appliedLsn >= lsn;
  }

  public boolean awaitsCopy() {
    return state != State.FOLLOWING;
  }

  public SubscriptionStatus.Table shown(long appliedLsn) {
    char letter =
        switch (state) {
          case WAITING -> 'i';
          case COPYING -> 'd';
          case FOLLOWING -> isReady(appliedLsn) ? 'r' : 's';
        };
    return new SubscriptionStatus.Table(id, letter, lsn);
  }
}
