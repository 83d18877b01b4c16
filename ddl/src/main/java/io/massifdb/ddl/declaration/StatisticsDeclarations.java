package io.massifdb.ddl.declaration;

import static io.massifdb.ddl.DdlContext.last;

import io.massifdb.catalog.descriptor.Declarations;
import io.massifdb.catalog.descriptor.GeneratedNames;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.StatisticsObject;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.name.SearchOrder;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.kvapi.FormatFeature;
import io.massifdb.sqlfrontend.tree.Expr;
import io.massifdb.sqlfrontend.tree.StatisticsChange;
import io.massifdb.sqlfrontend.tree.Trees;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/// Implements CREATE, ALTER and DROP STATISTICS.
public final class StatisticsDeclarations {

  private static final int COLUMNS_MAX = 8;

  /// A statistics object with its table.
  public record Found(TableDescriptor table, StatisticsObject object) {}

  private StatisticsDeclarations() {}

  public static SchemaChange define(StatisticsChange statement, DdlContext context) {
    return switch (statement) {
      case StatisticsChange.Create it -> create(it, context);
      case StatisticsChange.Rename it -> rename(it, context);
      case StatisticsChange.SetTarget it -> setTarget(it, context);
      case StatisticsChange.Reassign it ->
          owned(it.name(), context) == null
              ? notFound(it.name(), false, context)
              : SchemaChange.of(context.catalog());
      case StatisticsChange.Drop it -> drop(it, context);
    };
  }

  private static SchemaChange create(StatisticsChange.Create create, DdlContext context) {
    TableDescriptor table = context.table(create.table());
    context.requireOwner(table);
    SqlIdentifier written = create.name();
    List<String> labels =
        Each.map(
            create.keys(),
            it -> it instanceof Expr.ColumnRef column ? column.parts().getLast() : "expr");
    String name = written != null ? last(written) : freeName(table, labels, context);
    if (create.ifNotExists() && find(table.schemaId(), name, context).isPresent()) {
      return SchemaChange.nothing(context.catalog(), "42710", exists(name) + ", skipping");
    }
    requireFree(table, name, context);
    List<Integer> columns = columnsOf(create.keys(), table);
    if (!Each.all(create.keys(), Expr.ColumnRef.class::isInstance)) {
      return context.values().isActive(FormatFeature.EXPRESSION_STATISTICS)
          ? context.store(with(table, name, columns, StatisticsObject.ON_EXPRESSIONS))
          : SchemaChange.of(context.catalog());
    }
    if (columns.size() < Math.max(2, create.keys().size()) || columns.size() > COLUMNS_MAX) {
      throw new SqlException(
          SqlState.INVALID_OBJECT_DEFINITION,
          "extended statistics require from 2 to " + COLUMNS_MAX + " different columns");
    }
    return context.store(
        with(table, name, columns, kinds(Each.map(create.kinds(), DdlContext::last))));
  }

  /// The ids of the columns that the keys read, in the order of the table.
  private static List<Integer> columnsOf(List<Expr> keys, TableDescriptor table) {
    Set<Integer> ids = new TreeSet<>(Comparator.comparingInt(table::ordinal));
    for (Expr key : keys) {
      Trees.forEach(
          key,
          node -> {
            if (node instanceof Expr.ColumnRef(List<String> parts, int position)) {
              SqlIdentifier name =
                  new SqlIdentifier(parts.getLast(), new SqlParserPos(1, position));
              ids.add(DdlContext.column(table, name).id());
            }
          });
    }
    return List.copyOf(ids);
  }

  private static String freeName(TableDescriptor table, List<String> columns, DdlContext context) {
    return GeneratedNames.choose(
        table.name(),
        columns,
        "stat",
        it ->
            table.declarations().statistics(it).isPresent()
                || find(table.schemaId(), it, context).isPresent());
  }

  private static String kinds(List<String> names) {
    for (String name : names) {
      if (!StatisticsObject.KIND_NAMES.contains(name)) {
        throw new SqlException(
            SqlState.SYNTAX_ERROR, "unrecognized statistics kind \"" + name + "\"");
      }
    }
    StringBuilder letters = new StringBuilder();
    for (int i = 0; i < StatisticsObject.KIND_NAMES.size(); i++) {
      if (names.isEmpty() || names.contains(StatisticsObject.KIND_NAMES.get(i))) {
        letters.append(StatisticsObject.ALL_KINDS.charAt(i));
      }
    }
    return letters.toString();
  }

  private static TableDescriptor with(
      TableDescriptor table, String name, List<Integer> columns, String kinds) {
    List<StatisticsObject> all = new ArrayList<>(table.declarations().statistics());
    int number = all.stream().mapToInt(StatisticsObject::number).max().orElse(0) + 1;
    all.add(new StatisticsObject(number, name, columns, kinds, Declarations.DEFAULT_TARGET));
    return table.declaring(it -> it.withStatistics(all));
  }

  /// Copies what LIKE with INCLUDING STATISTICS copies.
  public static TableDescriptor like(
      TableDescriptor table, TableDescriptor source, DdlContext context) {
    TableDescriptor result = table;
    for (StatisticsObject each : source.declarations().statistics()) {
      List<String> columns = Each.map(each.columnIds(), id -> source.column(id).name());
      String name = freeName(result, columns, context);
      result =
          with(
              result,
              name,
              Each.map(columns, it -> table.column(it).orElseThrow().id()),
              each.kinds());
    }
    return result;
  }

  private static SchemaChange rename(StatisticsChange.Rename rename, DdlContext context) {
    Found found = owned(rename.name(), context);
    if (found == null) {
      return notFound(rename.name(), false, context);
    }
    requireFree(found.table(), rename.newName(), context);
    return context.store(
        replaced(found, found.object().withName(rename.newName()))
            .withCommentMoved(
                StatisticsObject.COMMENT_KIND, found.object().name(), rename.newName()));
  }

  private static SchemaChange setTarget(StatisticsChange.SetTarget set, DdlContext context) {
    int target = ColumnDeclarations.target(set.target());
    Found found = owned(set.name(), context);
    return found == null
        ? notFound(set.name(), set.ifExists(), context)
        : ColumnDeclarations.warned(
            context.store(replaced(found, found.object().withTarget(target))), set.target());
  }

  private static SchemaChange drop(StatisticsChange.Drop drop, DdlContext context) {
    SchemaChange change = SchemaChange.of(context.catalog());
    for (SqlIdentifier name : drop.names()) {
      DdlContext next = context.with(change.catalog());
      Found found = owned(name, next);
      change =
          change.then(
              found == null
                  ? notFound(name, drop.ifExists(), next)
                  : next.store(replaced(found, null)));
    }
    return change;
  }

  /// @param changed null removes the object
  private static TableDescriptor replaced(Found found, @Nullable StatisticsObject changed) {
    List<StatisticsObject> all = new ArrayList<>(found.table().declarations().statistics());
    all.remove(found.object());
    if (changed != null) {
      all.add(changed);
    }
    return found.table().declaring(it -> it.withStatistics(all));
  }

  /// Looks along the search path.
  public static Optional<Found> find(SqlIdentifier name, DdlContext context) {
    context.order().requireUsage(name.names, context.rights());
    return SearchOrder.first(
        context.order().schemas(name.names),
        schema ->
            context
                .catalog()
                .schema(context.databaseId(), schema)
                .flatMap(it -> find(it.id(), last(name), context)));
  }

  private static Optional<Found> find(long schemaId, String name, DdlContext context) {
    for (Relation relation : context.catalog().relationsIn(schemaId)) {
      if (relation instanceof TableDescriptor table
          && table.declarations().statistics(name).isPresent()) {
        return table.declarations().statistics(name).map(it -> new Found(table, it));
      }
    }
    return Optional.empty();
  }

  private static @Nullable Found owned(SqlIdentifier name, DdlContext context) {
    Found found = find(name, context).orElse(null);
    if (found != null) {
      context.requireOwner(found.table());
    }
    return found;
  }

  private static void requireFree(TableDescriptor table, String name, DdlContext context) {
    if (find(table.schemaId(), name, context).isPresent()) {
      throw new SqlException(SqlState.DUPLICATE_OBJECT, exists(name));
    }
  }

  /// An object has the schema of its table, whichever a dump has given it, so one that is found in
  /// another schema is no error. Neither is any name while those on expressions are not kept.
  public static SchemaChange notFound(SqlIdentifier name, boolean ifExists, DdlContext context) {
    if (!ifExists
        && context.values().isActive(FormatFeature.EXPRESSION_STATISTICS)
        && !Each.any(
            context.catalog().schemas(context.databaseId()),
            it -> find(it.id(), last(name), context).isPresent())) {
      throw new SqlException(SqlState.UNDEFINED_OBJECT, missing(name));
    }
    return SchemaChange.nothing(context.catalog(), "00000", missing(name) + ", skipping");
  }

  private static String exists(String name) {
    return "statistics object \"" + name + "\" already exists";
  }

  private static String missing(SqlIdentifier name) {
    return "statistics object \"" + String.join(".", name.names) + "\" does not exist";
  }
}
