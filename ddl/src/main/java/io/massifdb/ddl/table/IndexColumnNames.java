package io.massifdb.ddl.table;

import io.massifdb.catalog.dependency.StoredText;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.index.IndexDefinition;
import io.massifdb.expression.collect.Each;
import io.massifdb.sqlfrontend.tree.Ddl;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// Tracks the original column names of indexes. PostgreSQL names the copy of an index, in a
/// partition or by LIKE, after the names that the columns had when the original was built.
/// Migrations and dumps then refer to the copy by that name.
final class IndexColumnNames {
  private IndexColumnNames() {}

  /// Records the column's current name in its indexes, before it is renamed.
  static TableDescriptor beforeRename(TableDescriptor table, int columnId, DdlContext context) {
    return changed(
        table,
        it ->
            !it.primaryKey() && it.uses(columnId) && it.originalColumnNames().isEmpty()
                ? it.withOriginalColumnNames(present(table, it, context))
                : it);
  }

  /// Forgets the original names, because a change of type rebuilds the column's indexes under the
  /// current ones. A partition's index is named as a new copy of its parent's.
  static TableDescriptor beforeRetype(TableDescriptor table, int columnId, DdlContext context) {
    TableDescriptor result = table;
    for (IndexDescriptor index : table.indexes()) {
      if (!index.originalColumnNames().isEmpty() && reads(table, index, columnId)) {
        boolean copied =
            PartitionTree.parentIndex(table, index) != 0
                && index
                    .name()
                    .equals(nameFor(result, index, index.originalColumnNames(), context));
        String name =
            copied ? nameFor(result, index, present(table, index, context), context) : index.name();
        result = replaced(result, index.withName(name).withOriginalColumnNames(List.of()));
      }
    }
    return result;
  }

  static TableDescriptor afterCopy(
      IndexDescriptor original, TableDescriptor table, IndexDescriptor copy, DdlContext context) {
    return namesCopiesAnew(original) ? namedAnew(original, table, copy, context) : table;
  }

  private static TableDescriptor namedAnew(
      IndexDescriptor original, TableDescriptor table, IndexDescriptor copy, DdlContext context) {
    List<String> former = original.originalColumnNames();
    List<String> names = former.isEmpty() ? present(table, copy, context) : former;
    return replaced(
        table, copy.withName(nameFor(table, copy, names, context)).withOriginalColumnNames(former));
  }

  /// PostgreSQL names the copy of a unique key WITHOUT OVERLAPS like an exclusion constraint.
  private static boolean namesCopiesAnew(IndexDescriptor original) {
    return !original.originalColumnNames().isEmpty()
        || (original.isTemporalKey() && !original.primaryKey());
  }

  /// Names the indexes that a new table has copied from another.
  static TableDescriptor afterLike(
      TableDescriptor source, TableDescriptor created, DdlContext context) {
    // Exclusion constraints compete with temporal keys for their names, and the older one wins.
    boolean compete = Each.any(source.indexes(), IndexDescriptor::isTemporalKey);
    Map<IndexDescriptor, IndexDescriptor> originals = new LinkedHashMap<>();
    for (IndexDescriptor original :
        Each.filter(source.indexes(), it -> namesCopiesAnew(it) || (compete && isExclusion(it)))) {
      created.indexes().stream()
          .filter(copy ->
              !originals.containsKey(copy)
                  && copy.constraint() == original.constraint()
                  && copy.name().startsWith(created.name())
                  && TableParts.areAlike(source, original, created, copy, context))
          .findFirst()
          .ifPresent(copy -> originals.put(copy, original));
    }
    TableDescriptor table =
        changed(
            created,
            it ->
                originals.containsKey(it) && isExclusion(it)
                    ? it.withName("........" + it.oid())
                    : it);
    for (Map.Entry<IndexDescriptor, IndexDescriptor> entry : originals.entrySet()) {
      table = namedAnew(entry.getValue(), table, entry.getKey(), context);
    }
    return table;
  }

  private static boolean isExclusion(IndexDescriptor index) {
    return index.excludes() && !index.isTemporalKey();
  }

  private static String nameFor(
      TableDescriptor table, IndexDescriptor index, List<String> columns, DdlContext context) {
    String label = index.excludes() ? "excl" : index.constraint() ? "key" : "idx";
    return context
        .with(context.catalog().with(table.withoutIndex(index.id())))
        .freeName(table.schemaId(), table.name(), columns, label, List.of());
  }

  private static TableDescriptor replaced(TableDescriptor table, IndexDescriptor index) {
    return changed(table, it -> it.id() == index.id() ? index : it);
  }

  private static List<String> present(
      TableDescriptor table, IndexDescriptor index, DdlContext context) {
    Ddl.CreateIndex written = TableParts.likes(table, context).index(table, index);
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
