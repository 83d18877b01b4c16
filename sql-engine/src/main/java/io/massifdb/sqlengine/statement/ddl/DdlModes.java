package io.massifdb.sqlengine.statement.ddl;

import static java.util.Objects.requireNonNull;

import io.massifdb.ddl.lock.LockMode;
import io.massifdb.expression.collect.Each;
import io.massifdb.sqlfrontend.tree.Ddl;
import io.massifdb.sqlfrontend.tree.Ddl.AlterAction;
import io.massifdb.sqlfrontend.tree.Statement;
import io.massifdb.sqlfrontend.tree.TriggerChange;
import io.massifdb.sqlfrontend.tree.TypeChange;
import java.util.List;
import org.apache.calcite.sql.SqlIdentifier;
import org.jspecify.annotations.Nullable;

/// Which tables a DDL statement names, and in which mode PostgreSQL locks them.
final class DdlModes {
  private DdlModes() {}

  /// Whether the statement asks to leave the table's users alone.
  static boolean saysConcurrently(Statement statement) {
    return switch (statement) {
      case Ddl.CreateIndex it -> it.concurrently();
      case Ddl.Reindex it -> it.concurrently();
      case Ddl.Drop it -> it.concurrently();
      case Ddl.Alter it ->
          Each.all(
              it.actions(),
              action ->
                  action instanceof AlterAction.DetachPartition detach && detach.concurrently());
      default -> false;
    };
  }

  /// Null for a statement that locks no table.
  static @Nullable LockMode of(Statement statement, boolean concurrent) {
    if (concurrent) {
      return LockMode.SHARE_UPDATE_EXCLUSIVE;
    }
    return switch (statement) {
      case Ddl.Grant _, Ddl.GrantByDefault _, Ddl.ConfigureZone _ -> null;
      case Ddl.Comment _, Ddl.DefinePublication _ -> LockMode.SHARE_UPDATE_EXCLUSIVE;
      case Ddl.DefineType _ when addsLabel(statement) -> null;
      case Ddl.CreateIndex _ -> LockMode.SHARE;
      case Ddl.AlterSequence _ -> LockMode.SHARE_ROW_EXCLUSIVE;
      case Ddl.DefineTrigger(TriggerChange.Create _) -> LockMode.SHARE_ROW_EXCLUSIVE;
      case Ddl.RefreshMaterializedView it when it.concurrently() -> LockMode.EXCLUSIVE;
      case Ddl.Alter it when it.kind() == Ddl.ObjectKind.INDEX -> LockMode.SHARE_UPDATE_EXCLUSIVE;
      case Ddl.Alter it ->
          it.actions().stream()
              .map(DdlModes::of)
              .reduce(LockMode.SHARE_UPDATE_EXCLUSIVE, LockMode::with);
      default -> LockMode.ACCESS_EXCLUSIVE;
    };
  }

  private static LockMode of(AlterAction action) {
    return switch (action) {
      case AlterAction.ValidateConstraint _, AlterAction.AttachPartition _, AlterAction.Ignored _ ->
          LockMode.SHARE_UPDATE_EXCLUSIVE;
      case AlterAction.DetachPartition it when it.finalizes() -> LockMode.SHARE_UPDATE_EXCLUSIVE;
      case AlterAction.SetTriggerMode _,
          AlterAction.AddConstraint(Ddl.TableConstraint.Reference _, _) ->
          LockMode.SHARE_ROW_EXCLUSIVE;
      default -> LockMode.ACCESS_EXCLUSIVE;
    };
  }

  static boolean addsLabel(Statement statement) {
    return statement instanceof Ddl.DefineType(TypeChange.AddLabel _);
  }

  /// Whether the statement only validates constraints, which all writers keep already.
  static boolean onlyValidates(Statement statement) {
    return statement instanceof Ddl.Alter it
        && Each.all(it.actions(), AlterAction.ValidateConstraint.class::isInstance);
  }

  /// The tables and indexes for which the statement waits even if it then fails or changes nothing.
  static List<SqlIdentifier> targets(Statement statement) {
    return switch (statement) {
      case Ddl.CreateIndex it -> List.of(it.table());
      case Ddl.Alter it when isRelation(it.kind()) -> List.of(it.name());
      case Ddl.Drop it when isRelation(it.kind()) -> it.names();
      case Ddl.AlterSequence it -> List.of(it.name());
      case Ddl.CreateView it when it.orReplace() && !it.temporary() -> List.of(it.name());
      case Ddl.CreateTable it when !it.ifNotExists() && it.partitions().of() != null ->
          List.of(requireNonNull(it.partitions().of()).parent());
      case Ddl.Truncate it -> it.tables();
      case Ddl.Reindex it
          when it.scope() == Ddl.Reindex.Scope.TABLE || it.scope() == Ddl.Reindex.Scope.INDEX ->
          List.of(requireNonNull(it.name()));
      case Ddl.RefreshMaterializedView it -> List.of(it.name());
      case Ddl.DefineTrigger(TriggerChange.Create it) -> List.of(it.table());
      case Ddl.DefineTrigger(TriggerChange.Rename it) -> List.of(it.table());
      default -> List.of();
    };
  }

  private static boolean isRelation(Ddl.ObjectKind kind) {
    return switch (kind) {
      case TABLE, VIEW, MATERIALIZED_VIEW, INDEX, SEQUENCE -> true;
      case SCHEMA, DATABASE, ROLE -> false;
    };
  }
}
