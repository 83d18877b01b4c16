package io.massifdb.systemcatalog.definition;

import io.massifdb.catalog.Definition;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.ForeignKey;
import io.massifdb.catalog.descriptor.HashSharding;
import io.massifdb.catalog.descriptor.IndexColumn;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.IndexMethod;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.expression.text.Quoting;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.deparse.Style;
import io.massifdb.systemcatalog.builtin.AccessMethods;
import io.massifdb.systemcatalog.database.ConstraintView;
import io.massifdb.systemcatalog.database.ConstraintView.Check;
import io.massifdb.systemcatalog.database.ConstraintView.KeyConstraint;
import io.massifdb.systemcatalog.database.ConstraintView.Reference;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.database.TableIndex;
import io.massifdb.systemcatalog.extension.ExtensionCatalog;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// SQL text of objects, as `pg_get_indexdef`, `pg_get_constraintdef` and their kin give it.
///
/// "Pretty" text leaves out a schema that the search path reaches.
public final class ObjectDefinitions {
  private final DatabaseView database;

  public ObjectDefinitions(DatabaseView database) {
    this.database = database;
  }

  public String index(TableIndex found, boolean pretty) {
    StringBuilder text = new StringBuilder("CREATE ");
    if (found.index().isDeclaredUnique()) {
      text.append("UNIQUE ");
    }
    text.append("INDEX ")
        .append(Quoting.identifier(found.index().name()))
        .append(found.table().isPartitioned() ? " ON ONLY " : " ON ")
        .append(relationName(found.table(), pretty))
        .append(' ')
        .append(keys(found, false, pretty));
    if (found.index().nullsNotDistinct()) {
      text.append(" NULLS NOT DISTINCT");
    }
    text.append(IndexClauses.parameters(found));
    Definition predicate = Definition.predicateOf(found.table(), found.index());
    if (predicate != null) {
      text.append(" WHERE ").append(expression(predicate, pretty));
    }
    return text.toString();
  }

  /// The n-th column of an index, from 1; empty if there is none.
  public String indexColumn(TableIndex found, int number, boolean pretty) {
    List<Integer> ids = new ArrayList<>();
    HashSharding.columns(found.table(), found.index())
        .forEach(column -> ids.add(column.columnId()));
    ids.addAll(found.index().storedColumnIds());
    return number < 1 || number > ids.size()
        ? ""
        : indexed(found.table(), ids.get(number - 1), pretty);
  }

  /// A column's name, or the expression of an index on one: in parentheses unless it is a call.
  private String indexed(TableDescriptor table, int columnId, boolean pretty) {
    ColumnDescriptor column = table.column(columnId);
    String expression = column.defaultSql();
    if (!column.hidden() || !column.isGenerated() || expression == null) {
      return Quoting.identifier(column.name());
    }
    return database.printed(
        Definition.of(table, columnId), (deparser, it) -> deparser.indexKey(it, style(pretty)));
  }

  private String key(TableIndex found, int place, IndexColumn column, boolean pretty) {
    SqlType type = found.table().column(column.columnId()).type();
    String name =
        indexed(found.table(), column.columnId(), pretty)
            + column.collateClause()
            + IndexClauses.operatorClass(found, place, type, database);
    if (column.descending()) {
      return name + " DESC" + (column.nullsFirst() ? "" : " NULLS LAST");
    }
    return name + (column.nullsFirst() ? " NULLS FIRST" : "");
  }

  public String constraint(ConstraintView constraint, boolean pretty) {
    return switch (constraint) {
      case KeyConstraint key
          when key.key().index().excludes() && !key.key().index().isTemporalKey() ->
          exclusion(key.key(), pretty);
      case KeyConstraint key ->
          (key.key().isPrimary()
                  ? "PRIMARY KEY ("
                  : key.key().index().nullsNotDistinct()
                      ? "UNIQUE NULLS NOT DISTINCT ("
                      : "UNIQUE (")
              + columnNames(key.table(), key.columnIds())
              + (key.key().index().isTemporalKey() ? " WITHOUT OVERLAPS)" : ")")
              + included(key.key())
              + timing(key.timing());
      case Check check ->
          check(check.condition(), pretty)
              + (check.check().noInherit() ? " NO INHERIT" : "")
              + validity(check.check().enforced(), check.check().validated());
      case ConstraintView.NotNull notNull ->
          "NOT NULL "
              + Quoting.identifier(notNull.column().name())
              + (notNull.noInherit() ? " NO INHERIT" : "")
              + validity(true, notNull.isValidated());
      case Reference reference -> foreignKey(reference.table(), reference.foreignKey());
    };
  }

  /// Prints the part from USING to INCLUDE.
  private String keys(TableIndex found, boolean asExclusion, boolean pretty) {
    IndexDescriptor index = found.index();
    IndexMethod method = index.method();
    List<String> keys = new ArrayList<>();
    for (IndexColumn column : HashSharding.columns(found.table(), index)) {
      int place = keys.size();
      keys.add(
          key(found, place, column, pretty)
              + (asExclusion && method != null ? " WITH " + method.operators().get(place) : ""));
    }
    return "USING %s (%s)%s"
        .formatted(
            AccessMethods.of(found.table(), index), String.join(", ", keys), included(found));
  }

  private String exclusion(TableIndex found, boolean pretty) {
    Definition predicate = Definition.predicateOf(found.table(), found.index());
    ForeignKey.Timing timing = found.index().timing();
    return "EXCLUDE "
        + keys(found, true, pretty)
        + IndexClauses.parameters(found)
        + (predicate == null ? "" : " WHERE (" + expression(predicate, pretty) + ")")
        + (timing.isDeferrable() ? " DEFERRABLE" : "")
        + (timing == ForeignKey.Timing.INITIALLY_DEFERRED ? " INITIALLY DEFERRED" : "");
  }

  public String check(Definition condition, boolean pretty) {
    return "CHECK (" + expression(condition, pretty) + ")";
  }

  public String expression(Definition definition, boolean pretty) {
    return database.printed(definition, (deparser, it) -> deparser.shown(it, style(pretty)));
  }

  private static Style style(boolean pretty) {
    return pretty ? Style.PRETTY : Style.PLAIN;
  }

  private static String included(TableIndex key) {
    return key.index().storedColumnIds().isEmpty()
        ? ""
        : " INCLUDE (" + columnNames(key.table(), key.index().storedColumnIds()) + ")";
  }

  private String foreignKey(TableDescriptor table, ForeignKey key) {
    StringBuilder text =
        new StringBuilder("FOREIGN KEY (")
            .append(referenceColumns(table, key.columnIds(), key.period()))
            .append(") REFERENCES ");
    Optional<TableDescriptor> referenced = database.table(key.referencedTableId());
    referenced.ifPresent(target ->
        text.append(visibleName(database.schemaName(target.schemaId()), target.name()))
            .append('(')
            .append(referenceColumns(target, key.referencedColumnIds(), key.period()))
            .append(')'));
    if (key.matchFull()) {
      text.append(" MATCH FULL");
    }
    if (key.onUpdate() != ForeignKey.Action.NO_ACTION) {
      text.append(" ON UPDATE ").append(actionText(key.onUpdate()));
    }
    if (key.onDelete() != ForeignKey.Action.NO_ACTION) {
      text.append(" ON DELETE ").append(actionText(key.onDelete()));
    }
    if (!key.setOnDelete().isEmpty()) {
      text.append(" (").append(columnNames(table, key.setOnDelete())).append(')');
    }
    return text + timing(key.timing()) + validity(key.enforced(), key.validated());
  }

  private static String referenceColumns(
      TableDescriptor table, List<Integer> columnIds, boolean period) {
    int last = columnIds.size() - 1;
    return period
        ? columnNames(table, columnIds.subList(0, last))
            + ", PERIOD "
            + columnNames(table, columnIds.subList(last, last + 1))
        : columnNames(table, columnIds);
  }

  private static String validity(boolean enforced, boolean validated) {
    return validated ? "" : enforced ? " NOT VALID" : " NOT ENFORCED";
  }

  static String timing(ForeignKey.Timing timing) {
    return switch (timing) {
      case NOT_DEFERRABLE -> "";
      case INITIALLY_IMMEDIATE -> " DEFERRABLE";
      case INITIALLY_DEFERRED -> " DEFERRABLE INITIALLY DEFERRED";
    };
  }

  public static String actionText(ForeignKey.Action action) {
    return switch (action) {
      case NO_ACTION -> "NO ACTION";
      case RESTRICT -> "RESTRICT";
      case CASCADE -> "CASCADE";
      case SET_NULL -> "SET NULL";
      case SET_DEFAULT -> "SET DEFAULT";
    };
  }

  public String view(TableDescriptor view) {
    return view(view, false, 0);
  }

  /// @param width the line width at which lists wrap
  public String view(TableDescriptor view, boolean pretty, int width) {
    return database.printed(
        Definition.queryOf(view), (deparser, it) -> deparser.shown(it, style(pretty), width) + ";");
  }

  static String columnNames(TableDescriptor table, List<Integer> columnIds) {
    return String.join(
        ", ", columnIds.stream().map(id -> Quoting.identifier(table.column(id).name())).toList());
  }

  /// The name of a table, with its schema unless `shorten` and the search path reaches it.
  private String relationName(TableDescriptor table, boolean shorten) {
    String schema = database.schemaName(table.schemaId());
    return shorten ? visibleName(schema, table.name()) : qualified(schema, table.name());
  }

  public static String qualified(String schema, String name) {
    return Quoting.identifier(schema) + "." + Quoting.identifier(name);
  }

  /// A type's name; that of a user's type with its schema, unless the search path has it.
  public String typeName(SqlType type) {
    boolean array = type.isArray() && type.domain() == null;
    SqlType element = array ? type.elementWithDomain() : type;
    String brackets = array ? "[]" : "";
    return database
        .type(element.catalogOid())
        .map(found -> {
          boolean visible =
              database.visibleType(found.name()).filter(it -> it.id() == found.id()).isPresent();
          return (visible
                  ? Quoting.identifier(found.name())
                  : qualified(database.schemaName(found.schemaId()), found.name()))
              + brackets;
        })
        .orElseGet(() -> ExtensionCatalog.typeName(type, database));
  }

  /// Returns the relation's name, qualified unless the search path finds it.
  public String visibleName(String schema, String name) {
    boolean visible =
        database.visible(name).filter(found -> found.schema().equals(schema)).isPresent();
    return visible ? Quoting.identifier(name) : qualified(schema, name);
  }
}
