package io.massifdb.sqlengine.statement.ddl;

import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.sqlengine.execution.portal.Arguments;
import io.massifdb.sqlengine.state.audit.AuditEvent.Kind;
import io.massifdb.sqlengine.state.authorization.AccessRule;
import io.massifdb.sqlfrontend.tree.Ddl;
import io.massifdb.sqllocks.lock.LockMode;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.apache.calcite.sql.SqlIdentifier;
import org.jspecify.annotations.Nullable;

/// Holds what a session has to know of one DDL statement: who may run it, how it changes the
/// catalog, and what it locks. [DdlDispatcher] makes it, and [DdlRunner] follows it.
public final class DdlHandler {
  final AccessRule rule;
  final BiFunction<DdlContext, Arguments, SchemaChange> change;
  @Nullable LockMode lockMode = LockMode.ACCESS_EXCLUSIVE;
  List<SqlIdentifier> targets = List.of();
  boolean concurrently;
  boolean addsMembers;
  private boolean standalone;
  private Kind audit = Kind.DDL;

  /// @param change computes the next catalog; it is called again when the statement is retried
  DdlHandler(AccessRule rule, Function<DdlContext, SchemaChange> change) {
    this(rule, (context, _) -> change.apply(context));
  }

  DdlHandler(AccessRule rule, BiFunction<DdlContext, Arguments, SchemaChange> change) {
    this.rule = rule;
    this.change = change;
  }

  /// Sets the mode in which PostgreSQL locks the statement's tables; null if it locks none.
  DdlHandler locking(@Nullable LockMode mode) {
    lockMode = mode;
    return this;
  }

  /// Names the tables and indexes for which the statement waits even if it then fails or changes
  /// nothing.
  DdlHandler waitingFor(List<SqlIdentifier> names) {
    targets = names;
    return this;
  }

  /// Says whether the statement asks to leave the table's users alone.
  DdlHandler concurrently(boolean asked) {
    concurrently = asked;
    return this;
  }

  /// Says whether the statement makes roles members of others. Such statements run one at a time,
  /// because two grants among four roles can close a circle.
  DdlHandler addingMembers(boolean adds) {
    addsMembers = adds;
    return this;
  }

  /// Says whether the statement is no part of a transaction, so that a routine may not run it.
  DdlHandler standalone(boolean is) {
    standalone = is;
    return this;
  }

  DdlHandler audited(Kind kind) {
    audit = kind;
    return this;
  }

  public AccessRule rule() {
    return rule;
  }

  public Kind audit() {
    return audit;
  }

  /// The statement's name for the error if a routine may not run it; else null.
  public @Nullable String standaloneName(Ddl statement) {
    return standalone ? statement.tag() + (concurrently ? " CONCURRENTLY" : "") : null;
  }
}
