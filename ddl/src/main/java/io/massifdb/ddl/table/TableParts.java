package io.massifdb.ddl.table;

import io.massifdb.catalog.descriptor.Declarations;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.IndexMethod;
import io.massifdb.catalog.descriptor.OptionList;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.TableProperties;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.ddl.index.IndexDefinition;
import io.massifdb.sqlfrontend.tree.Ddl;
import java.util.List;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.parser.SqlParserPos;

/// Copies and compares the indexes of tables that have the same columns, as partitions do.
public final class TableParts {
  private TableParts() {}

  /// Copies an index or key to another table with the same columns.
  public static SchemaChange copyIndex(
      TableDescriptor source, IndexDescriptor index, TableDescriptor table, DdlContext context) {
    LikeClauses likes = likes(table, context);
    SchemaChange change =
        index.constraint()
            ? ConstraintChanges.add(table, likes.constraint(source, index), false, context)
            : IndexDefinition.create(likes.index(source, index), context);
    TableDescriptor indexed = change.catalog().table(table.id()).orElseThrow();
    return change.then(
        SchemaChange.of(
            change
                .catalog()
                .with(
                    IndexColumnNames.afterCopy(
                        index, indexed, indexed.indexes().getLast(), context))));
  }

  /// Whether the same statement would create both indexes, apart from their names and from what is
  /// only shown.
  public static boolean areAlike(
      TableDescriptor source,
      IndexDescriptor index,
      TableDescriptor table,
      IndexDescriptor other,
      DdlContext context) {
    LikeClauses likes = likes(table, context);
    // Identifiers have no `equals`, so the statements are compared as text.
    return text(likes, source, index).equals(text(likes, table, other));
  }

  private static String text(LikeClauses likes, TableDescriptor table, IndexDescriptor index) {
    IndexMethod method = index.method();
    return likes
            .index(
                table.declaring(_ -> Declarations.NONE),
                method == null ? index : index.withMethod(method.withOptions(OptionList.NONE)))
            .toString()
        + (method == null ? "" : method.operators() + " " + method.withoutOverlaps());
  }

  static LikeClauses likes(TableDescriptor table, DdlContext context) {
    String schema = context.catalog().schema(table.schemaId()).orElseThrow().name();
    SqlIdentifier name = new SqlIdentifier(List.of(schema, table.name()), SqlParserPos.ZERO);
    return new LikeClauses(
        new Ddl.CreateTable(
            name,
            false,
            false,
            TableProperties.OnCommit.KEEP,
            List.of(),
            List.of(),
            List.of(),
            Ddl.TableOptions.NONE),
        context);
  }
}
