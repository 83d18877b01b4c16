package io.massifdb.sqlengine.statement.ddl.rows;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.Definition;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.DomainType;
import io.massifdb.expression.type.EnumType;
import io.massifdb.expression.type.SqlType;

/// Finds out whether writing a table's rows again can run code that a user wrote.
public final class StoredCode {
  private StoredCode() {}

  /// @param movesKeys whether the primary key changes, so that all index entries are written again
  public static boolean runsInRewrite(
      TableDescriptor before, TableDescriptor after, boolean movesKeys, CatalogSnapshot catalog) {
    return Each.any(
            after.columns(),
            it ->
                mayHaveChecks(
                    movesKeys || before.findColumn(it.id()).isEmpty()
                        ? it.type()
                        : withoutDomain(it.type())))
        || Each.any(before.publicColumns(), it -> mayBeCast(it, after))
        || Each.any(
            PartitionTree.lineage(catalog, after), it -> computesByUserObject(it, movesKeys));
  }

  /// The type as which a backfill copies an unchanged column, so that no check runs again.
  static SqlType withoutDomain(SqlType type) {
    DomainType domain = type.domain();
    return domain == null ? type : withoutDomain(domain.base());
  }

  /// A domain has checks, and a composite, range or array type may hold a domain.
  static boolean mayHaveChecks(SqlType type) {
    return type.user() == null
        ? type.isArray() && mayHaveChecks(type.elementType())
        : !(type.user() instanceof EnumType);
  }

  /// The owner of a type can define a function that converts its values.
  private static boolean mayBeCast(ColumnDescriptor old, TableDescriptor after) {
    SqlType type = after.column(old.name()).map(ColumnDescriptor::type).orElse(old.type());
    return !type.equals(old.type()) && (isDefinedByUser(type) || isDefinedByUser(old.type()));
  }

  private static boolean isDefinedByUser(SqlType type) {
    return type.user() != null || (type.isArray() && isDefinedByUser(type.elementType()));
  }

  /// These expressions are immutable, so built-in functions in them do the same for every role.
  /// Existing generated columns keep their values.
  private static boolean computesByUserObject(TableDescriptor table, boolean movesKeys) {
    return Definition.of(table).stream()
        .filter(it -> it.kind() == Definition.Kind.INDEXED)
        .filter(it ->
            movesKeys
                || !table.column(it.number()).isVirtual()
                || table.partitioning().keyColumnIds().contains(it.number()))
        .flatMap(it -> it.references().stream())
        .anyMatch(it -> it.objectId() != table.id());
  }
}
