package io.massifdb.ddl.column;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.name.CatalogNames;
import io.massifdb.catalog.name.CatalogTypes;
import io.massifdb.ddl.DdlContext;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.codec.KeyCodec;
import io.massifdb.expression.collation.BuiltInCollations;
import io.massifdb.expression.collation.Collation;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.RowType;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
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
    return collatedAs(written, context.resolveForColumn(written), context);
  }

  public static SqlType collatedAs(SqlType written, SqlType type, DdlContext context) {
    Collation stated = written.statedCollation();
    String ofDomain = CatalogTypes.codePointCollation(type, context.catalog());
    if (stated == null && !ofDomain.isEmpty()) {
      return type.withCollation(Collation.named(ofDomain));
    }
    return stated != null
            && type.isCollatable()
            && !BuiltInCollations.listedName(stated.name()).isEmpty()
        ? type.withCollation(stated)
        : DefaultCollations.applied(written, type, context);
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

  /// Refuses a new column of type `record` in a table that dumps hold, since no dump of its rows
  /// would load.
  public static void requireNamedRows(CatalogSnapshot before, CatalogSnapshot after) {
    for (TableDescriptor table : after.tablesChangedSince(before)) {
      if (table.isView()
          || after
              .schema(table.schemaId())
              .filter(it -> CatalogNames.isTemporary(it.name()))
              .isPresent()) {
        continue;
      }
      List<ColumnDescriptor> old =
          before.table(table.id()).map(TableDescriptor::columns).orElse(List.of());
      for (ColumnDescriptor column : table.columns()) {
        // An existing column is a record for a moment while it follows the table of its type.
        if (isRecord(column)
            && !Each.any(old, it -> it.id() == column.id() || it.name().equals(column.name()))) {
          throw new SqlException(
                  SqlState.INVALID_TABLE_DEFINITION,
                  "column \"%s\" has pseudo-type %s"
                      .formatted(column.name(), column.type().displayName()))
              .withHint("Cast the value to a composite type.");
        }
      }
    }
  }

  private static boolean isRecord(ColumnDescriptor column) {
    SqlType type = column.type().isArray() ? column.type().elementType() : column.type();
    RowType row = type.row();
    return !column.hidden() && type.kind() == TypeKind.RECORD && (row == null || !row.isNamed());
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
