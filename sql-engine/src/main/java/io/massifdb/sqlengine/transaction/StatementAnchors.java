package io.massifdb.sqlengine.transaction;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;

/// The present from which a statement counts a table's `AS OF SYSTEM TIME '-5m'`. All its clauses,
/// plans and attempts use the same one, also when its transaction is repeated. Confined to the
/// session's thread.
public final class StatementAnchors {
  /// In the order in which the statements of this transaction have asked.
  private final List<Long> ofTransaction = new ArrayList<>();

  private int place;
  private boolean used;

  /// @param now reads the oracle's present, in milliseconds
  public long millis(LongSupplier now) {
    if (place == ofTransaction.size()) {
      ofTransaction.add(now.getAsLong());
    }
    used = true;
    return ofTransaction.get(place);
  }

  public void statementEnded() {
    if (used) {
      used = false;
      place++;
    }
  }

  public void transactionBegins() {
    ofTransaction.clear();
    transactionRepeats();
  }

  public void transactionRepeats() {
    place = 0;
    used = false;
  }
}
