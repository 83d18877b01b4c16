package io.massifdb.sqlengine.session.protocol;

import io.massifdb.expression.type.SqlType;
import io.massifdb.pgwire.FrontendMessage;
import io.massifdb.pgwire.MessageLookahead;
import io.massifdb.sqlengine.execution.plan.PreparedStatement;
import io.massifdb.sqlengine.execution.portal.Portal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The executions of the running statement that follow it directly in the input, as in a JDBC
/// batch. No message among them can fail, except for the values that it binds.
final class Repetitions {
  private static final int COUNT_MAX = 1_023;
  private static final long BYTES_MAX = 1 << 20;

  private final Portal running;
  private final boolean givesRows;
  private final Map<String, PreparedStatement> statements;
  private final List<FrontendMessage.Bind> binds = new ArrayList<>();
  private final boolean endAtSync;
  private boolean isUnnamedSame;
  private FrontendMessage.@Nullable Bind bound;
  private long bytes;

  /// @param givesRows whether a row limit would suspend the statement
  Repetitions(
      Portal running,
      boolean givesRows,
      Map<String, PreparedStatement> statements,
      MessageLookahead upcoming) {
    this.running = running;
    this.givesRows = givesRows;
    this.statements = statements;
    this.isUnnamedSame = areSame(running.statement(), statements.get(""));
    var messages = upcoming.messages();
    boolean isComplete = true;
    FrontendMessage message = messages.get();
    for (; take(message); message = messages.get()) {
      isComplete = message instanceof FrontendMessage.Execute;
    }
    this.endAtSync = isComplete && message instanceof FrontendMessage.Sync;
  }

  List<FrontendMessage.Bind> binds() {
    return binds;
  }

  boolean endAtSync() {
    return endAtSync;
  }

  /// Returns false if the message is no part of a further execution.
  private boolean take(@Nullable FrontendMessage message) {
    switch (message) {
      case FrontendMessage.Parse parse when bound == null && prepares(parse, running.statement()) ->
          isUnnamedSame = true;
      case FrontendMessage.Bind bind when bound == null && repeats(bind) -> {
        bound = bind;
        for (byte[] value : bind.parameters()) {
          bytes += value == null ? 0 : value.length;
        }
        return binds.size() < COUNT_MAX && bytes <= BYTES_MAX;
      }
      case FrontendMessage.Describe(boolean portal, String name) -> {
        return portal ? name.isEmpty() && bound != null : isSame(name);
      }
      case FrontendMessage.Execute execute
          when execute.portal().isEmpty() && (execute.maxRows() == 0 || !givesRows) -> {
        if (bound == null) {
          return false;
        }
        binds.add(bound);
        bound = null;
      }
      case null, default -> {
        return false;
      }
    }
    return true;
  }

  private boolean repeats(FrontendMessage.Bind bind) {
    return bind.portal().isEmpty()
        && Arrays.equals(bind.resultFormats(), running.resultFormats())
        && isSame(bind.statement());
  }

  private boolean isSame(String name) {
    return name.isEmpty() ? isUnnamedSame : areSame(running.statement(), statements.get(name));
  }

  @SuppressWarnings("ReferenceEquality") // it only saves the comparison
  private static boolean areSame(PreparedStatement statement, @Nullable PreparedStatement other) {
    return statement == other
        || (other != null
            && statement.message().equals(other.message())
            && statement.given().equals(other.given())
            && statement.parameterTypes().equals(other.parameterTypes()));
  }

  private static boolean prepares(FrontendMessage.Parse parse, PreparedStatement statement) {
    int[] oids = statement.given().stream().mapToInt(Repetitions::oidOf).toArray();
    return parse.name().isEmpty()
        && parse.sql().equals(statement.message())
        && Arrays.equals(parse.parameterOids(), oids);
  }

  private static int oidOf(@Nullable SqlType given) {
    return given == null ? 0 : given.oid();
  }
}
