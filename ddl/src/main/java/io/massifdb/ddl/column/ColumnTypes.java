package io.massifdb.ddl.column;

import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.ddl.DdlContext;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.codec.KeyCodec;
import io.massifdb.expression.collation.BuiltInCollations;
import io.massifdb.expression.collation.Collation;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.tree.Ddl;
import io.massifdb.sqlfrontend.tree.Ddl.AlterAction;
import io.massifdb.sqlfrontend.tree.Ddl.ColumnDefinition;
import java.util.List;

/// Resolves the type names in CREATE TABLE and ALTER TABLE.
public final class ColumnTypes {
  private ColumnTypes() {}

  public static Ddl.CreateTable resolved(Ddl.CreateTable create, DdlContext context) {
    return new Ddl.CreateTable(
        create.name(),
        create.ifNotExists(),
        create.temporary(),
        create.onCommit(),
        create.columns().stream().map(column -> resolved(column, context)).toList(),
        create.constraints(),
        create.likes(),
        create.options());
  }

  public static Ddl.Alter resolved(Ddl.Alter alter, DdlContext context) {
    List<AlterAction> actions =
        alter.actions().stream().map(action -> resolved(action, context)).toList();
    return new Ddl.Alter(alter.kind(), alter.name(), alter.ifExists(), actions);
  }

  private static AlterAction resolved(AlterAction action, DdlContext context) {
    return switch (action) {
      case AlterAction.AddColumn(var column, boolean ifNotExists) ->
          new AlterAction.AddColumn(resolved(column, context), ifNotExists);
      case AlterAction.SetType(var column, var type, var using) ->
          new AlterAction.SetType(column, declared(type, context), using);
      default -> action;
    };
  }

  /// The type carries COLLATE "C" and similar collations until the column's descriptor stores them.
  private static SqlType declared(SqlType written, DdlContext context) {
    return collatedAs(written, context.resolveForColumn(written));
  }

  public static SqlType collatedAs(SqlType written, SqlType type) {
    Collation stated = written.statedCollation();
    return stated != null
            && type.isCollatable()
            && !BuiltInCollations.listedName(stated.name()).isEmpty()
        ? type.withCollation(stated)
        : type;
  }

  private static ColumnDefinition resolved(ColumnDefinition column, DdlContext context) {
    return new ColumnDefinition(
        column.name(),
        declared(column.type(), context),
        column.serial(),
        column.filling(),
        column.sequence(),
        column.nullable(),
        column.defaultValue(),
        column.constraints(),
        column.storage());
  }

  public static void requireKeyType(ColumnDescriptor column) {
    if (!KeyCodec.isIndexable(column.type())) {
      throw new SqlException(
          SqlState.UNDEFINED_OBJECT,
          "data type "
              + column.type().sqlName()
              + " has no default operator class for access method \"btree\"");
    }
  }
}
