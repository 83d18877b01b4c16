package io.massifdb.ddl.index;

import static io.massifdb.ddl.DdlContext.column;
import static io.massifdb.ddl.DdlContext.last;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.ForeignKey;
import io.massifdb.catalog.descriptor.HashSharding;
import io.massifdb.catalog.descriptor.IndexColumn;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.IndexMethod;
import io.massifdb.catalog.descriptor.SchemaState;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.name.CatalogExtensions;
import io.massifdb.catalog.name.KeyComparison;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.Names;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.ddl.column.ColumnTypes;
import io.massifdb.ddl.column.ExpressionColumns;
import io.massifdb.ddl.declaration.IndexDeclarations;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collation.BuiltInCollations;
import io.massifdb.expression.function.hash.Shards;
import io.massifdb.expression.ignored.Ignored;
import io.massifdb.expression.text.Quoting;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.sqlfrontend.bind.query.TargetNames;
import io.massifdb.sqlfrontend.tree.Ddl;
import io.massifdb.sqlfrontend.tree.Expr;
import io.massifdb.sqlfrontend.tree.Statement;
import io.massifdb.sqlfrontend.tree.Statement.IndexElement;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/// Implements CREATE INDEX. The new index starts as DELETE_ONLY, and the caller backfills it.
public final class IndexDefinition {
  private IndexDefinition() {}

  public static SchemaChange create(Ddl.CreateIndex statement, DdlContext context) {
    TableDescriptor table = context.table(statement.table());
    context.requireOwner(table);
    return define(table, statement, null, context);
  }

  /// Creates the index of an EXCLUDE constraint.
  public static SchemaChange exclusion(
      TableDescriptor table, Ddl.TableConstraint.Exclusion constraint, DdlContext context) {
    Ddl.CreateIndex index =
        new Ddl.CreateIndex(
            constraint.name(),
            new SqlIdentifier(table.name(), SqlParserPos.ZERO),
            false,
            false,
            false,
            constraint.method(),
            constraint.elements(),
            constraint.include(),
            false,
            constraint.options(),
            constraint.where());
    return define(table, index, constraint, context);
  }

  private static SchemaChange define(
      TableDescriptor before,
      Ddl.CreateIndex statement,
      Ddl.TableConstraint.@Nullable Exclusion exclusion,
      DdlContext context) {
    TableDescriptor table = before;
    SchemaChange change = SchemaChange.of(context.catalog());
    checkSupported(statement);
    List<IndexColumn> keys = new ArrayList<>();
    List<String> parts = new ArrayList<>();
    List<SqlType> types = new ArrayList<>();
    if (isHash(statement) && exclusion == null) {
      ExpressionColumns.Added shard =
          ExpressionColumns.addForIndex(table, shard(table, statement), context);
      table = shard.table();
      change = shard.fill(change);
      keys.add(IndexColumn.ascending(shard.column().id()));
    }
    for (IndexElement element : statement.elements()) {
      SqlIdentifier named = element.column();
      String collation =
          named != null && element.expression().node() instanceof Expr.Collate it
              ? it.collation()
              : "";
      String cast = statement.unique() ? castForClass(table, element, context) : null;
      if (statement.unique() && cast == null && element.operatorClass() != null) {
        change =
            change.with(
                new SchemaChange.Notice(
                    "00000",
                    "operator class \"" + element.operatorClass() + "\" has no effect",
                    Ignored.OPERATOR_CLASS.reason()));
      }
      ColumnDescriptor column;
      // Code point order on a column with another collation needs its own key expression.
      if (named == null
          || cast != null
          || (!collation.isEmpty() && column(table, named).type().collation() != null)) {
        ExpressionColumns.Added added =
            ExpressionColumns.addForIndex(
                table, cast != null ? cast : element.expression().sql(), context);
        table = added.table();
        column = added.column();
        change = added.fill(change);
      } else {
        column = column(table, named);
      }
      if (!IndexMethod.isUnordered(statement.method())) {
        ColumnTypes.requireKeyType(column);
        if (exclusion != null) {
          OrderedClasses.requireNoEffect(element, column.type(), false);
        }
      }
      types.add(column.type());
      boolean ownCollation =
          !column.hidden()
              && column.type().isCollatable()
              && !collation.equals(column.codePointCollation());
      keys.add(
          new IndexColumn(
              column.id(),
              element.descending(),
              element.nullsFirst(),
              ownCollation ? BuiltInCollations.listedName(collation) : ""));
      parts.add(named == null ? nameOf(element.expression().node()) : last(named));
    }
    for (Statement.IndexElement element : statement.elements()) {
      Optional.ofNullable(element.operatorClass())
          .filter(_ -> IndexMethod.isUnordered(statement.method()))
          .ifPresent(it -> context.order().requireUsage(it.names, context.rights()));
    }
    IndexMethod method =
        IndexMethods.of(
            statement,
            types,
            exclusion == null ? List.of() : exclusion.operators(),
            new CatalogExtensions(context.catalog(), context.databaseId()));
    statement.include().forEach(included -> parts.add(last(included)));
    SqlIdentifier given = statement.name();
    String name =
        given == null
            ? context.freeName(
                table.schemaId(),
                table.name(),
                parts,
                exclusion == null ? "idx" : "excl",
                List.of())
            : last(given);
    if (given != null && context.isTaken(table.schemaId(), name)) {
      if (statement.ifNotExists()) {
        return SchemaChange.nothing(
            context.catalog(),
            SqlState.DUPLICATE_TABLE.code(),
            "relation \"" + name + "\" already exists, skipping");
      }
      context.requireFree(table.schemaId(), name);
    }
    List<Integer> stored = new ArrayList<>();
    for (SqlIdentifier included : statement.include()) {
      stored.add(column(table, included).id());
    }
    int condition = 0;
    Statement.Expression where = statement.where();
    if (where != null) {
      ExpressionColumns.Added added = ExpressionColumns.addForIndex(table, where.sql(), context);
      if (added.column().type().kind() != TypeKind.BOOLEAN) {
        throw new SqlException(
            SqlState.DATATYPE_MISMATCH, "argument of WHERE must be type boolean");
      }
      table = added.table();
      condition = added.column().id();
      change = added.fill(change);
    }
    SchemaChange created =
        add(
            context,
            table,
            new IndexDescriptor(
                table.nextIndexId(),
                context.newId().getAsLong(),
                name,
                statement.unique(),
                keys,
                stored,
                SchemaState.DELETE_ONLY,
                exclusion != null,
                where == null ? null : table.column(condition).defaultSql(),
                condition,
                false,
                exclusion == null ? ForeignKey.Timing.NOT_DEFERRABLE : exclusion.timing(),
                statement.nullsNotDistinct(),
                method,
                false,
                List.of()),
            statement.elements(),
            statement.options());
    return change.then(created);
  }

  /// Returns the key cast to the type that its operator class compares, or null if it needs no
  /// cast.
  private static @Nullable String castForClass(
      TableDescriptor table, IndexElement element, DdlContext context) {
    if (element.operatorClass() == null) {
      return null;
    }
    String key = element.expression().sql();
    SqlIdentifier named = element.column();
    SqlType own = named == null ? context.typeOf(key, table) : column(table, named).type();
    // An element is a plain column only if it has no COLLATE or a code point collation.
    boolean byCodePoints = named != null && element.expression().node() instanceof Expr.Collate;
    String type = OrderedClasses.comparedAs(element, byCodePoints ? own.withCollation(null) : own);
    return type == null ? null : "(" + key + ")::pg_catalog." + type;
  }

  /// Returns the word that PostgreSQL uses for an expression in a generated index name.
  public static String nameOf(Expr expression) {
    String name = TargetNames.of(expression);
    return name.equals("?column?") ? "expr" : name;
  }

  /// Adds a new index with the operator classes and storage parameters that were written for it.
  public static SchemaChange add(
      DdlContext context,
      TableDescriptor table,
      IndexDescriptor index,
      List<IndexElement> elements,
      Map<String, String> parameters) {
    TableDescriptor declared =
        IndexDeclarations.ofNew(table.withIndex(index), index, elements, parameters);
    return add(context, declared, declared.findIndex(index.id()).orElseThrow());
  }

  public static SchemaChange add(DdlContext context, TableDescriptor table, IndexDescriptor index) {
    IndexMethods.requireNoRoutines(table, index, context.catalog());
    TableDescriptor changed = table.withIndex(index).withVersion(table.version() + 1);
    return SchemaChange.of(context.catalog().with(changed))
        .with(new SchemaChange.NewIndex(table.id(), index.id()));
  }

  private static boolean isHash(Ddl.CreateIndex statement) {
    return statement.method().toLowerCase(Locale.ROOT).equals("hash");
  }

  /// Returns the expression that computes the shard of a row's entry.
  private static String shard(TableDescriptor table, Ddl.CreateIndex statement) {
    List<String> keys = new ArrayList<>();
    for (IndexElement element : statement.elements()) {
      SqlIdentifier named = element.column();
      if (named == null) {
        keys.add("(" + element.expression().sql() + ")");
      } else {
        // The index works for every ordered type, though the values of some are not spread.
        String name = Quoting.identifier(last(named));
        keys.add(Shards.accepts(column(table, named).type()) ? name : "(" + name + " IS NULL)");
      }
    }
    return HashSharding.expression(shards(statement), keys);
  }

  private static int shards(Ddl.CreateIndex statement) {
    String count = statement.options().get(HashSharding.OPTION);
    if (count == null) {
      return Shards.COUNT;
    }
    if (!count.matches("\\d{1,4}")
        || Integer.parseInt(count) < 2
        || Integer.parseInt(count) > 2048) {
      throw new SqlException(
          SqlState.INVALID_PARAMETER_VALUE, "bucket_count must be from 2 to 2048, not " + count);
    }
    return Integer.parseInt(count);
  }

  private static void checkSupported(Ddl.CreateIndex statement) {
    if (isHash(statement)) {
      if (statement.unique()) {
        throw new SqlException(
            SqlState.FEATURE_NOT_SUPPORTED,
            "access method \"hash\" does not support unique indexes");
      }
      return;
    }
    if (!statement.method().isEmpty()
        && !IndexMethod.isUnordered(statement.method())
        && !statement.method().toLowerCase(Locale.ROOT).equals("btree")) {
      throw new SqlException(
          SqlState.UNDEFINED_OBJECT, "access method \"" + statement.method() + "\" does not exist");
    }
  }

  private static ColumnDescriptor column(TableDescriptor table, SqlIdentifier name) {
    return table
        .column(last(name))
        .filter(column -> column.state().isPublic())
        .orElseThrow(() ->
            new SqlException(
                SqlState.UNDEFINED_COLUMN, "column \"" + last(name) + "\" does not exist"));
  }

  /// Returns a check for duplicates, which the backfill of a deferrable key does not detect.
  public static SchemaChange.NewCheck duplicates(
      TableDescriptor table, IndexDescriptor index, CatalogSnapshot catalog) {
    List<String> columns =
        index.columnIds().stream().map(id -> Names.quoted(table.column(id).name())).toList();
    String counted =
        index.nullsNotDistinct()
            ? "true"
            : "pg_catalog.num_nulls("
                + String.join(", ", columns)
                + ")"
                + KeyComparison.EQUALS
                + "0";
    return new SchemaChange.NewCheck(
        table.id(),
        "EXISTS (SELECT FROM %s WHERE %s GROUP BY %s HAVING count(*) > 1)"
            .formatted(Names.ownRows(table, catalog), counted, String.join(", ", columns)),
        _ ->
            new SqlException(
                SqlState.UNIQUE_VIOLATION,
                "could not create unique index \"" + index.name() + "\""));
  }
}
