package io.massifdb.ddl.table;

import io.massifdb.catalog.dependency.StoredText;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.index.IndexDefinition;
import io.massifdb.expression.collect.Each;
import io.massifdb.kvapi.FormatFeature;
import io.massifdb.sqlfrontend.tree.Statement;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// PostgreSQL names the index of a new partition after the columns of the parent's index, as they
/// were called when that index was built. Migrations and dumps then refer to it by that name.
final class IndexColumnNames {
  private IndexColumnNames() {}

  /// Lets the indexes over a column remember its name, which is about to change.
  static TableDescriptor beforeRename(TableDescriptor table, int columnId, DdlContext context) {
    if (!table.isPartitioned() || !context.values().isActive(FormatFeature.INDEX_COLUMN_NAMES)) {
      return table;
    }
    return changed(
        table,
        it ->
            it.uses(columnId) && it.originalColumnNames().isEmpty()
                ? it.withOriginalColumnNames(present(table, it, context))
                : it);
  }

  /// A change of type builds the indexes that read the column again, under the present names.
  static TableDescriptor beforeRetype(TableDescriptor table, int columnId) {
    return changed(
        table,
        it ->
            !it.originalColumnNames().isEmpty() && reads(table, it, columnId)
                ? it.withOriginalColumnNames(List.of())
                : it);
  }

  /// Names a partition's new copy of an index.
  static TableDescriptor afterCopy(
      IndexDescriptor original, TableDescriptor partition, DdlContext before) {
    List<String> names = original.originalColumnNames();
    IndexDescriptor copy = partition.indexes().getLast();
    if (names.isEmpty() || copy.primaryKey()) {
      return partition;
    }
    String name =
        before.freeName(
            partition.schemaId(),
            partition.name(),
            names,
            copy.constraint() ? "key" : "idx",
            List.of());
    return changed(
        partition,
        it -> it.id() == copy.id() ? it.withName(name).withOriginalColumnNames(names) : it);
  }

  private static List<String> present(
      TableDescriptor table, IndexDescriptor index, DdlContext context) {
    Statement.CreateIndex written = TableParts.copies(table, context).index(table, index);
    return Stream.concat(
            written.elements().stream().map(it -> IndexDefinition.nameOf(it.expression().node())),
            written.include().stream().map(DdlContext::last))
        .toList();
  }

  private static boolean reads(TableDescriptor table, IndexDescriptor index, int columnId) {
    return index.uses(columnId)
        || Each.any(
            table.columns(),
            it ->
                it.hidden()
                    && index.uses(it.id())
                    && it.defaultSql() != null
                    && StoredText.ownColumns(it.defaultSql()).contains(columnId));
  }

  private static TableDescriptor changed(
      TableDescriptor table, UnaryOperator<IndexDescriptor> change) {
    return table.withIndexes(Each.map(table.indexes(), change));
  }
}
