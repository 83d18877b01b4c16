package io.massifdb.ddl.column;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.Definition;
import io.massifdb.catalog.dependency.StoredText;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.TypeDescriptor;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.Extension;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.SqlType;

/// Refuses the uses of virtual generated columns that PostgreSQL 18 refuses. Many statements can
/// bring one about, so this checks the tables that result.
public final class VirtualColumnRules {
  private VirtualColumnRules() {}

  /// The definitions in `after` must be resolved.
  public static void check(CatalogSnapshot before, CatalogSnapshot after) {
    for (TableDescriptor table : after.tablesChangedSince(before)) {
      for (ColumnDescriptor column :
          Each.filter(table.columns(), ColumnDescriptor::isComputedOnRead)) {
        requireBuiltIn(table, column, after);
        requireNoWholeRow(table, column);
        requireUnindexed(table, column);
        if (Each.any(table.foreignKeys(), it -> it.columnIds().contains(column.id()))) {
          throw unsupported(
              "foreign key constraints on virtual generated columns are not supported");
        }
        if (Each.any(
            table.declarations().statistics(), it -> it.columnIds().contains(column.id()))) {
          throw unsupported("statistics creation on virtual generated columns is not supported");
        }
      }
    }
  }

  /// The expression runs with the rights of whoever reads the table, so it may not reach the code
  /// of another user.
  private static void requireBuiltIn(
      TableDescriptor table, ColumnDescriptor column, CatalogSnapshot catalog) {
    if (isUserDefined(column.type())) {
      boolean domain = column.type().domain() != null;
      SqlException error =
          unsupported(
              "virtual generated column \"%s\" cannot have a %s type"
                  .formatted(column.name(), domain ? "domain" : "user-defined"));
      throw domain ? error : error.withDetail(notYet("type"));
    }
    for (StoredText.Reference used : Definition.of(table, column.id()).references()) {
      Relation object = catalog.relation(used.objectId()).orElse(null);
      if (object instanceof RoutineDescriptor) {
        throw usesUserDefined("function");
      }
      if (object instanceof TypeDescriptor
          || (used.objectId() == table.id()
              && table
                  .findColumn(used.columnId())
                  .filter(it -> isUserDefined(it.type()))
                  .isPresent())) {
        throw usesUserDefined("type");
      }
    }
  }

  private static void requireNoWholeRow(TableDescriptor table, ColumnDescriptor column) {
    if (Definition.of(table, column.id()).text().contains(StoredText.OWN_ROW)) {
      throw new SqlException(
              SqlState.INVALID_OBJECT_DEFINITION,
              "cannot use whole-row variable in column generation expression")
          .withDetail("This would cause the generated column to depend on its own value.");
    }
  }

  private static boolean isUserDefined(SqlType type) {
    return type.user() != null
        || Extension.of(type) != null
        || (type.isArray() && isUserDefined(type.elementWithDomain()));
  }

  private static SqlException usesUserDefined(String kind) {
    return unsupported("generation expression uses user-defined " + kind).withDetail(notYet(kind));
  }

  private static String notYet(String kind) {
    return "Virtual generated columns that make use of user-defined "
        + kind
        + "s are not yet supported.";
  }

  private static void requireUnindexed(TableDescriptor table, ColumnDescriptor column) {
    for (IndexDescriptor index : table.allIndexes()) {
      if (index.uses(column.id())
          || Each.any(table.expressionsOf(index), it -> GeneratedColumnRules.reads(it, column))) {
        boolean key = table.primaryKey().filter(index::equals).isPresent();
        String kind =
            key
                ? "primary keys"
                : index.constraint() && !index.excludes() ? "unique constraints" : "indexes";
        throw unsupported(kind + " on virtual generated columns are not supported");
      }
    }
  }

  private static SqlException unsupported(String message) {
    return new SqlException(SqlState.FEATURE_NOT_SUPPORTED, message);
  }
}
