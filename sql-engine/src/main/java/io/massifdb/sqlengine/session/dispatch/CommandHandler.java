package io.massifdb.sqlengine.session.dispatch;

import io.massifdb.pgwire.ResultSink.Column;
import io.massifdb.sqlengine.state.audit.AuditEvent.Kind;
import io.massifdb.sqlengine.state.authorization.AccessRule;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Holds what a session has to know of one command: who may run it, what it does, and which columns
/// it returns. [CommandRunner] makes it and follows it.
final class CommandHandler {
  final AccessRule rule;
  final Runnable action;
  Supplier<List<Column>> columns = List::of;
  @Nullable Kind audit;
  boolean standalone;
  boolean sendsOwnTag;

  CommandHandler(AccessRule rule, Runnable action) {
    this.rule = rule;
    this.action = action;
  }

  /// Says how to find the columns of the result without running the command.
  CommandHandler returning(Supplier<List<Column>> result) {
    columns = result;
    return this;
  }

  /// Sets the kind of event under which the audit log records the command; null for none.
  CommandHandler audited(@Nullable Kind kind) {
    audit = kind;
    return this;
  }

  /// Says whether routines are forbidden to run the command. This does not forbid it in a
  /// transaction block; the action must check that itself.
  CommandHandler standalone(boolean is) {
    standalone = is;
    return this;
  }

  /// Leaves the command tag to the action, which adds a count or knows the outcome.
  CommandHandler sendingOwnTag() {
    sendsOwnTag = true;
    return this;
  }
}
