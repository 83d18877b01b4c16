package io.massifdb.ddl.cascade;

import static java.util.stream.Collectors.toSet;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.TypeDescriptor;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.ddl.definition.Dependents;
import io.massifdb.ddl.definition.TypeUses;
import io.massifdb.ddl.type.CastDefinitions;
import io.massifdb.ddl.type.RangeTypes;
import io.massifdb.ddl.type.TableRowTypes;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.type.RangeDefinition;
import io.massifdb.expression.type.RowType;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.tree.Ddl.AlterAction;
import io.massifdb.sqlfrontend.tree.TypeChange;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/// Implements DROP TYPE and DROP DOMAIN. CASCADE also drops the columns of the type.
public final class TypeDrops {
  private TypeDrops() {}

  public static SchemaChange drop(TypeChange.Drop drop, DdlContext context) {
    SchemaChange change = SchemaChange.of(context.catalog());
    for (SqlIdentifier name : derivedFirst(drop.names(), context)) {
      change = change.then(drop(drop, name, context.with(change.catalog())));
    }
    Set<Long> asked =
        drop.names().stream()
            .flatMap(name -> context.findType(name).stream())
            .map(TypeDescriptor::id)
            .collect(toSet());
    CompositeCascades.requireHarmless(change.catalog(), it -> asked.contains(it.id()), context);
    return drop.cascade() ? Cascades.withNotice(change, asked, context) : change;
  }

  /// Moves each domain before its bases, so that one statement may name them in any order.
  private static List<SqlIdentifier> derivedFirst(List<SqlIdentifier> names, DdlContext context) {
    List<SqlIdentifier> ordered = new ArrayList<>();
    List<Long> ids = new ArrayList<>();
    for (SqlIdentifier name : names) {
      Optional<TypeDescriptor> type = context.findType(name);
      int place = ordered.size();
      long baseId = type.map(TypeDescriptor::baseDomainId).orElse(0L);
      while (context.catalog().relation(baseId).orElse(null) instanceof TypeDescriptor base) {
        if (ids.contains(baseId)) {
          place = Math.min(place, ids.indexOf(baseId));
        }
        baseId = base.baseDomainId();
      }
      ordered.add(place, name);
      ids.add(place, type.map(TypeDescriptor::id).orElse(0L));
    }
    return ordered;
  }

  private static SchemaChange drop(TypeChange.Drop drop, SqlIdentifier name, DdlContext context) {
    Optional<TypeDescriptor> found = context.findType(name);
    found.ifPresent(context::requireOwner);
    if (context.findRelation(name).orElse(null) instanceof TableDescriptor table) {
      throw new SqlException(
          SqlState.DEPENDENT_OBJECTS_STILL_EXIST,
          "cannot drop type %s because %s %s requires it"
              .formatted(table.name(), table.isView() ? "view" : "table", table.name()));
    }
    if (found.isEmpty()) {
      String text = "type \"" + String.join(".", name.names) + "\" does not exist";
      if (drop.ifExists()) {
        return SchemaChange.nothing(context.catalog(), "00000", text + ", skipping");
      }
      throw new SqlException(SqlState.UNDEFINED_OBJECT, text);
    }
    TypeDescriptor type = found.get();
    if (drop.domain() && !type.isDomain()) {
      throw new SqlException(SqlState.WRONG_OBJECT_TYPE, "\"" + type.name() + "\" is not a domain");
    }
    RangeTypes.requireIndependent(type);
    return withoutType(type, drop.cascade(), context);
  }

  /// Drops a range type together with its multirange type. The type may have been dropped already.
  public static SchemaChange withoutType(TypeDescriptor type, boolean cascade, DdlContext context) {
    List<Long> ids =
        type.type().user() instanceof RangeDefinition range
            ? List.of(type.id(), (long) range.twin().own().oid())
            : List.of(type.id());
    SchemaChange change = SchemaChange.of(context.catalog());
    for (long id : ids) {
      if (change.catalog().relation(id).orElse(null) instanceof TypeDescriptor present) {
        change = change.then(withoutOne(present, cascade, context.with(change.catalog())));
      }
    }
    return change;
  }

  private static SchemaChange withoutOne(TypeDescriptor type, boolean cascade, DdlContext context) {
    List<TableDescriptor> tables = TypeUses.tables(type, context.catalog());
    List<TypeDescriptor> domains =
        context.catalog().types(type.databaseId()).stream()
            .filter(other ->
                other.baseDomainId() == type.id()
                    || (other.id() != type.id() && TypeUses.uses(other.type(), type.type())))
            .toList();
    boolean hasCasts = !CastDefinitions.of(type, context.catalog()).isEmpty();
    String object = "type " + type.name();
    List<String> lines = new ArrayList<>();
    for (TableDescriptor table : tables) {
      ColumnDescriptor column = visible(table, type.type());
      if (column != null) {
        lines.add(
            "column %s of %s %s depends on %s"
                .formatted(column.name(), table.kindName(), table.name(), object));
      }
    }
    lines.addAll(Dependents.lines(context.catalog().dependents(type.id()), object));
    if (!cascade && (hasCasts || !lines.isEmpty() || !tables.isEmpty() || !domains.isEmpty())) {
      throw Dependents.refusal(object, lines);
    }
    SchemaChange change = SchemaChange.of(context.catalog());
    for (TypeDescriptor domain : domains) {
      change = change.then(withoutType(domain, true, context.with(change.catalog())));
    }
    for (TableDescriptor table : tables) {
      change = change.then(withoutColumns(table.id(), type.type(), context.with(change.catalog())));
    }
    CatalogSnapshot rest =
        CastDefinitions.without(type, change.catalog()).withoutRelation(type.id());
    return change.then(SchemaChange.of(Dependencies.without(type.id(), 0, context.with(rest))));
  }

  static SchemaChange withoutColumns(long tableId, SqlType type, DdlContext context) {
    SchemaChange change = SchemaChange.of(context.catalog());
    while (true) {
      CatalogSnapshot catalog = change.catalog();
      TableDescriptor table = catalog.table(tableId).orElse(null);
      ColumnDescriptor column = table == null ? null : firstToDrop(table, type);
      if (table == null || column == null) {
        return change;
      }
      if (table.isView() || table.isMaterializedView()) {
        return change.then(
            SchemaChange.of(Dependencies.withoutRelation(table, true, context.with(catalog))));
      }
      AlterAction.DropColumn drop =
          new AlterAction.DropColumn(
              new SqlIdentifier(column.name(), SqlParserPos.ZERO), false, true);
      change = change.then(ColumnDrops.drop(table, drop, context.with(catalog)));
    }
  }

  /// Skips columns of another table's row type, which lose only a field when that table loses its
  /// column.
  private static @Nullable ColumnDescriptor firstToDrop(TableDescriptor table, SqlType type) {
    return table.visibleColumns().stream()
        .filter(it -> TypeUses.uses(it.type(), type))
        .filter(it ->
            !(it.type().user() instanceof RowType row
                && row.isOfTable()
                && row.oid() != type.catalogOid()))
        .findFirst()
        .orElse(null);
  }

  /// Ignores dropped columns, which stay in the descriptor with their type.
  static @Nullable ColumnDescriptor visible(TableDescriptor table, SqlType type) {
    return table.visibleColumns().stream()
        .filter(column -> TypeUses.uses(column.type(), type))
        .findFirst()
        .orElse(null);
  }

  /// Drops the types and columns that use the table's row type.
  public static CatalogSnapshot withoutColumnsOf(
      TableDescriptor table, Set<Long> leaving, DdlContext context) {
    CatalogSnapshot catalog = context.catalog();
    for (TypeDescriptor type : catalog.typesOfRowType(table.id())) {
      catalog = withoutType(type, true, context.with(catalog)).catalog();
    }
    for (TableDescriptor user : catalog.usersOfRowType(table.id())) {
      if (!leaving.contains(user.id())) {
        catalog =
            withoutColumns(user.id(), TableRowTypes.rowType(table), context.with(catalog))
                .catalog();
      }
    }
    return catalog;
  }
}
