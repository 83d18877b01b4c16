package io.massifdb.ddl.type;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.TypeDescriptor;
import io.massifdb.catalog.name.CatalogNames;
import io.massifdb.catalog.name.CatalogTypes;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.ddl.column.DefaultCollations;
import io.massifdb.ddl.definition.TypeUses;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collation.BuiltInCollations;
import io.massifdb.expression.collation.Collation;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.SqlType;
import io.massifdb.kvapi.FormatFeature;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Maintains the columns, composite types and domains that are made of the row type of a table or
/// view. Stored values have positional fields, so these can follow a rename of the table, and a
/// renamed or added column.
public final class TableRowTypes {
  private TableRowTypes() {}

  /// Resolves a field of a composite type, whose type also holds COLLATE "C".
  static SqlType resolveField(SqlType written, DdlContext context) {
    SqlType type = resolvePart(written, context);
    Collation stated = written.statedCollation();
    if (stated == null
        || !type.isCollatable()
        || type.collation() != null
        || BuiltInCollations.listedName(stated.name()).isEmpty()) {
      return type;
    }
    if (!context.values().isActive(FormatFeature.ASCII_LETTERS_IN_TYPES)) {
      throw SqlException.notFinalized("COLLATE \"C\" in a composite type");
    }
    return type.withCollation(Collation.named(stated.name()));
  }

  /// Resolves a field of a composite type, or the base of a domain.
  static SqlType resolvePart(SqlType written, DdlContext context) {
    SqlType type = context.resolveForColumn(written);
    List<Long> tables = type.rowTypeTables();
    if (Each.any(tables, id -> CatalogNames.isTemporary(id, context.catalog()))) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED, "a type cannot use the row type of a temporary table");
    }
    if (!tables.isEmpty() && !context.values().isActive(FormatFeature.ROW_TYPES_IN_TYPES)) {
      throw SqlException.notFinalized("a type that uses the row type of a table");
    }
    return DefaultCollations.applied(written, type, context);
  }

  /// Extends the change to the columns whose row types it changes.
  public static SchemaChange followChanges(SchemaChange change, DdlContext context) {
    SchemaChange result = change;
    for (TableDescriptor changed : change.catalog().tablesChangedSince(context.catalog())) {
      TableDescriptor table = result.catalog().table(changed.id()).orElseThrow();
      context
          .catalog()
          .table(table.id())
          .ifPresent(it -> UnnamedRowTypes.requireStillRight(it, changed, change.catalog()));
      Predicate<Long> unnamed = id -> CatalogNames.isTemporary(id, change.catalog());
      if (table.rowTypeTables().stream().anyMatch(unnamed)) {
        table = table.withoutRowTypesOf(unnamed);
        result = result.then(SchemaChange.of(result.catalog().with(table)));
      }
      if (table.rowTypeTables().contains(table.id())) {
        throw new SqlException(
            SqlState.INVALID_TABLE_DEFINITION,
            "composite type " + table.name() + " cannot be made a member of itself");
      } else if (!result.catalog().usersOfRowType(table.id()).isEmpty()
          || !result.catalog().typesOfRowType(table.id()).isEmpty()) {
        TableDescriptor before = context.catalog().table(table.id()).orElse(table);
        result = result.then(followed(before, table, result.catalog(), context));
      }
    }
    return result;
  }

  /// Passes a table's change on to the columns of its row type, or refuses it.
  private static SchemaChange followed(
      TableDescriptor before, TableDescriptor after, CatalogSnapshot catalog, DdlContext context) {
    List<ColumnDescriptor> old = before.visibleColumns();
    List<ColumnDescriptor> now = after.visibleColumns();
    List<TableDescriptor> users = catalog.usersOfRowType(after.id());
    List<TypeDescriptor> types = catalog.typesOfRowType(after.id());
    for (int i = 0; i < old.size(); i++) {
      ColumnDescriptor column = old.get(i);
      int number = before.columnNumber(column.id());
      boolean stays = i < now.size() && after.columnNumber(now.get(i).id()) == number;
      if (!types.isEmpty() && !(stays && isSame(column.type(), now.get(i).type()))) {
        throw UnnamedRowTypes.inUse(before, types.getFirst());
      }
      // A retyped column is replaced by another of the same name.
      if (!stays && !Each.any(now, it -> it.name().equals(column.name()))) {
        return detached(after, users, catalog);
      }
      if (!stays || !isSame(column.type(), now.get(i).type())) {
        TableDescriptor user = users.getFirst();
        throw new SqlException(
            SqlState.FEATURE_NOT_SUPPORTED,
            "cannot alter table \"%s\" because column \"%s.%s\" uses its row type"
                .formatted(before.name(), user.name(), column(user, before).name()));
      }
    }
    boolean same =
        before.name().equals(after.name())
            && Each.map(old, ColumnDescriptor::name).equals(Each.map(now, ColumnDescriptor::name));
    List<Relation> holders = new ArrayList<>(context.catalog().usersOfRowType(after.id()));
    holders.addAll(context.catalog().typesOfRowType(after.id()));
    return same
        ? SchemaChange.of(catalog)
        : TypeUses.respelled(
            rowType(before),
            rowType(after),
            holders,
            TypeUses.replaced(catalog, rowType(before), rowType(after)),
            context);
  }

  static boolean isSame(SqlType one, SqlType other) {
    return one.catalogOid() == other.catalogOid()
        && one.typmod() == other.typmod()
        && Objects.equals(one.collation(), other.collation());
  }

  /// Unlinks the users from a table that has lost a column. Their stored values keep the field
  /// until [DroppedFields] converts them.
  private static SchemaChange detached(
      TableDescriptor table, List<TableDescriptor> users, CatalogSnapshot catalog) {
    SchemaChange change = SchemaChange.of(catalog);
    for (TableDescriptor user : users) {
      TableDescriptor plain =
          user.withoutRowTypesOf(id -> id == table.id()).withVersion(user.version() + 1);
      change = change.then(SchemaChange.of(change.catalog().with(plain)));
    }
    return change;
  }

  /// Lists the columns and types that use the table's row type, for the error of a DROP without
  /// CASCADE.
  public static List<String> dependents(
      TableDescriptor table, Set<Long> leaving, CatalogSnapshot catalog) {
    return Stream.concat(
            catalog.typesOfRowType(table.id()).stream()
                .filter(user -> !leaving.contains(user.id()))
                .map(user -> "type %s depends on type %s".formatted(user.name(), table.name())),
            catalog.usersOfRowType(table.id()).stream()
                .filter(user -> !leaving.contains(user.id()))
                .map(user ->
                    "column %s of table %s depends on type %s"
                        .formatted(column(user, table).name(), user.name(), table.name())))
        .toList();
  }

  private static ColumnDescriptor column(TableDescriptor user, TableDescriptor table) {
    return Objects.requireNonNull(TypeUses.column(user, rowType(table)));
  }

  public static SqlType rowType(TableDescriptor table) {
    return SqlType.row(CatalogTypes.rowType(table));
  }
}
