package io.massifdb.sqlfrontend.tree;

import java.util.Collections;
import java.util.List;

/// How the rows of a table reference are locked, as by FOR UPDATE or FOR SHARE.
public record RowLock(Strength strength, Wait waiting) {
  /// A row whose key turns out to change is locked again, more strongly.
  public static final RowLock OF_UPDATE = new RowLock(Strength.NO_KEY_UPDATE, Wait.BLOCK);

  public static final RowLock OF_DELETE = new RowLock(Strength.UPDATE, Wait.BLOCK);

  /// The weakest first.
  public enum Strength {
    KEY_SHARE,
    SHARE,
    NO_KEY_UPDATE,
    UPDATE
  }

  /// The response to another transaction's lock, from most to least willing to wait.
  public enum Wait {
    BLOCK,
    SKIP_LOCKED,
    NOWAIT
  }

  /// Combines two clauses on one table as PostgreSQL does: the stronger lock and the stricter wait
  /// policy win.
  public RowLock and(RowLock other) {
    return new RowLock(
        Collections.max(List.of(strength, other.strength)),
        Collections.max(List.of(waiting, other.waiting)));
  }

  /// As messages name it: `FOR NO KEY UPDATE`.
  public String clause() {
    return "FOR " + strength.name().replace('_', ' ');
  }
}
