package io.massifdb.sqlfrontend.bind.dml;

import io.massifdb.catalog.descriptor.Policy.Command;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.sqlfrontend.algebra.InputRow;
import io.massifdb.sqlfrontend.algebra.Scans;
import io.massifdb.sqlfrontend.algebra.SecurityBarrier;
import io.massifdb.sqlfrontend.bind.query.TablePolicies;
import io.massifdb.sqlfrontend.bind.query.TablePolicies.Test;
import io.massifdb.sqlfrontend.bind.result.BoundStatement;
import io.massifdb.sqlfrontend.bind.result.CheckKind;
import io.massifdb.sqlfrontend.bind.scope.AccessLog;
import io.massifdb.sqlfrontend.bind.scope.Column;
import io.massifdb.sqlfrontend.bind.scope.Rows;
import io.massifdb.sqlfrontend.bind.scope.Scope;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.rex.RexNode;
import org.jspecify.annotations.Nullable;

/// Applies row-level security policies to a statement's target. SELECT policies also apply if the
/// statement reads a column of the target, which is known only after all clauses are bound.
final class WritePolicies {
  private final @Nullable TablePolicies policies;
  private final TableDescriptor table;
  private final AccessLog access;
  private final Scope scope;
  private boolean reads;
  private boolean insertsUnread;
  private Runnable completion = () -> {};

  /// @param access through which the statement reads the target's columns, and nothing else
  WritePolicies(TableDescriptor table, String schema, AccessLog access, Scope scope) {
    this.policies = TablePolicies.of(table, schema, access.withOwnReadFlag(), scope);
    this.table = table;
    this.access = access;
    this.scope = scope;
  }

  /// The rows that the command may change, or with SELECT those that a MERGE may match. They are
  /// none until [#complete] is called.
  Rows visible(Rows all, Command command) {
    TablePolicies known = policies;
    if (known == null) {
      return all;
    }
    SecurityBarrier barrier =
        new SecurityBarrier(all.filter(scope.binding().rex().makeLiteral(false)).node());
    completion =
        () -> {
          List<Command> commands = command == Command.SELECT ? reading() : withReading(command);
          barrier.replaceInput(0, (commands.isEmpty() ? all : known.visible(all, commands)).node());
        };
    return all.over(barrier);
  }

  /// Call after all clauses of the statement are bound.
  void complete() {
    completion.run();
  }

  private List<Command> reading() {
    return reads || access.hasRead() ? List.of(Command.SELECT) : List.of();
  }

  private List<Command> withReading(Command command) {
    boolean readsRow = !reading().isEmpty() && !(insertsUnread && command == Command.INSERT);
    return readsRow ? List.of(command, Command.SELECT) : List.of(command);
  }

  /// The value, or an error if the command may not touch this row, which the statement has found.
  RexNode guarded(RexNode value, Command command, Test test, List<Column> row) {
    return policies == null ? value : policies.guarded(value, withReading(command), test, row);
  }

  /// Records that the statement reveals existing rows without naming a column.
  void noteRead() {
    reads = true;
  }

  /// A MERGE without RETURNING reads existing rows, and never those that it inserts.
  void noteInsertsUnread() {
    insertsUnread = true;
  }

  boolean apply() {
    return policies != null;
  }

  /// Returns the checks for the rows that the command writes.
  List<BoundStatement.Check> checks(Command command, CheckKind kind) {
    List<BoundStatement.Check> checks = new ArrayList<>();
    if (policies != null) {
      Rows row =
          scope.rows(
              new InputRow(
                  scope.binding().cluster(), Scans.rowType(scope.binding().cluster(), table)));
      for (Command each : withReading(command)) {
        Test test = each == Command.SELECT ? Test.RETURNED_ROW : Test.NEW_ROW;
        for (TablePolicies.Requirement it : policies.requirements(each, test, row.columns())) {
          checks.add(
              new BoundStatement.Check(
                  it.message(), kind, TableExpressions.of(row, List.of(it.condition()))));
        }
      }
    }
    return checks;
  }
}
