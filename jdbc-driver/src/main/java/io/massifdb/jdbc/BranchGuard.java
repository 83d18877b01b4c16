package io.massifdb.jdbc;

import io.massifdb.jdbc.internal.SqlStates;
import io.massifdb.jdbc.internal.session.StatementTraits;
import java.sql.SQLException;

/// Keeps the application from ending the transaction of one XA branch. It also notices an end that
/// it could not prevent, such as a commit through an unwrapped connection.
final class BranchGuard {
  private final PhysicalLink link;
  private volatile boolean wasOpen;
  private volatile boolean hasEnded;

  BranchGuard(PhysicalLink link) {
    this.link = link;
  }

  static SQLException refusal(String action) {
    return new SQLException(
        "cannot " + action + " while the connection takes part in an XA transaction",
        SqlStates.INVALID_TERMINATION);
  }

  /// Throws unless the statement may be sent.
  void admit(StatementTraits traits) throws SQLException {
    if (traits.endsTransaction()) {
      throw refusal("run COMMIT, ROLLBACK or PREPARE TRANSACTION");
    }
    if (hasEndedOutside()) {
      throw new SQLException(
          "the transaction of the XA branch was ended without its manager",
          SqlStates.INVALID_TERMINATION);
    }
  }

  /// Looks at the server's last word on the transaction. Call it around each request.
  void observe() {
    if (link.inTransaction()) {
      wasOpen = true;
    } else if (wasOpen && !link.hasLostTransaction()) {
      hasEnded = true;
    }
  }

  boolean hasEndedOutside() {
    observe();
    return hasEnded;
  }
}
