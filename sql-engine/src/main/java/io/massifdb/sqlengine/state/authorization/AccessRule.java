package io.massifdb.sqlengine.state.authorization;

/// Says who may run a statement. The handler of each statement has to state one.
@FunctionalInterface
public interface AccessRule {
  /// Throws 42501 unless the role may run the statement. Nobody asks this for a superuser.
  void check(Requirements role);

  /// The rules under which nothing is checked before the statement starts.
  enum Unchecked implements AccessRule {
    /// The statement affects only its own session, or PostgreSQL allows it to every role.
    ANY_ROLE,

    /// The statement runs a plan, and [AccessCheck] checks each run of a plan.
    PRIVILEGES_OF_PLAN,

    /// The statement asks [Authorizer] for each item, because it skips a forbidden item, because
    /// the items are not in the catalog, or because a function can do the same.
    ITEM_BY_ITEM;

    @Override
    public void check(Requirements role) {}
  }
}
