package io.massifdb.sqlfrontend.parser;

import static io.massifdb.sqlfrontend.parser.StatementParser.requireSame;
import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.*;

import io.massifdb.catalog.descriptor.ForeignKey;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import org.jspecify.annotations.Nullable;

/// The clauses that follow a constraint, in any order.
///
/// @param timing null if the clauses say nothing about it, as is `enforced`
record ConstraintAttributes(
    ForeignKey.@Nullable Timing timing,
    boolean notValid,
    boolean noInherit,
    @Nullable Boolean enforced) {
  /// @param ofTable false within a column's definition, where NOT VALID and NO INHERIT are no
  ///   attributes
  static ConstraintAttributes read(QueryParser in, boolean ofTable) {
    Boolean deferrable = null;
    Boolean deferred = null;
    Boolean enforced = null;
    boolean notValid = false;
    boolean noInherit = false;
    while (true) {
      if (in.at(NOT) && in.peek(2).kind == DEFERRABLE) {
        in.next();
        in.next();
        deferrable = requireSame(deferrable, false);
      } else if (in.accept(DEFERRABLE)) {
        deferrable = requireSame(deferrable, true);
      } else if (in.accept(INITIALLY)) {
        deferred = requireSame(deferred, in.accept("deferred"));
        if (deferred) {
          deferrable = requireSame(deferrable, true);
        } else {
          in.expect("immediate");
        }
      } else if (isEnforcementAhead(in)) {
        if (enforced != null && !ofTable) {
          throw in.invalid("multiple ENFORCED/NOT ENFORCED clauses not allowed", in.peek(1));
        }
        enforced = requireSame(enforced, enforcement(in));
      } else if (ofTable && in.accept("not", "valid")) {
        notValid = true;
      } else if (ofTable && in.accept("no", "inherit")) {
        noInherit = true;
      } else {
        return new ConstraintAttributes(
            timing(deferrable, deferred), notValid, noInherit, enforced);
      }
    }
  }

  private static ForeignKey.@Nullable Timing timing(
      @Nullable Boolean deferrable, @Nullable Boolean deferred) {
    if (Boolean.TRUE.equals(deferred)) {
      return ForeignKey.Timing.INITIALLY_DEFERRED;
    }
    if (Boolean.TRUE.equals(deferrable)) {
      return ForeignKey.Timing.INITIALLY_IMMEDIATE;
    }
    return deferrable == null && deferred == null ? null : ForeignKey.Timing.NOT_DEFERRABLE;
  }

  static boolean isEnforcementAhead(QueryParser in) {
    return in.word(in.at(NOT) ? 2 : 1, "enforced");
  }

  /// Reads ENFORCED or NOT ENFORCED.
  static boolean enforcement(QueryParser in) {
    boolean enforced = !in.accept(NOT);
    in.expect("enforced");
    return enforced;
  }

  ForeignKey.Timing timingOrDefault() {
    return timing == null ? ForeignKey.Timing.NOT_DEFERRABLE : timing;
  }

  boolean isEnforced() {
    return enforced == null || enforced;
  }

  /// @param kind such as `UNIQUE`, here and in the other refusals
  ConstraintAttributes refuseEnforcement(String kind) {
    return refuse(enforced != null, kind, isEnforced() ? "ENFORCED" : "NOT ENFORCED");
  }

  ConstraintAttributes refuseNoInherit(String kind) {
    return refuse(noInherit, kind, "NO INHERIT");
  }

  ConstraintAttributes refuseNotValid(String kind) {
    return refuse(notValid, kind, "NOT VALID");
  }

  ConstraintAttributes refuseDeferral(String kind) {
    return refuse(timingOrDefault().isDeferrable(), kind, "DEFERRABLE");
  }

  private ConstraintAttributes refuse(boolean marked, String kind, String clause) {
    if (marked) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED, kind + " constraints cannot be marked " + clause);
    }
    return this;
  }
}
