package io.massifdb.systemcatalog.database;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.Definition;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.TableReplication;
import io.massifdb.catalog.publication.PublishedTable;
import io.massifdb.sqlfrontend.bind.result.Heading;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// The values of the catalog's `pg_node_tree` columns. As in PostgreSQL they are for `pg_get_expr`
/// to read; ours only name the definitions, so that a scan of a catalog prints none.
public final class NodeTrees {
  private static final Pattern NODE =
      Pattern.compile("\\{([A-Z_]+) :owner (\\d{1,18}) :number (\\d{1,9})[ }]");

  private static final String ROW_FILTER = "ROW_FILTER";

  private NodeTrees() {}

  public static String of(Definition definition) {
    return "{"
        + definition.kind()
        + " :owner "
        + definition.owner().id()
        + " :number "
        + definition.number()
        + "}";
  }

  /// The action of a view's rule. It has the fields of PostgreSQL's target list from which
  /// PostgREST learns the keys and relationships of views.
  public static String action(TableDescriptor view, DatabaseView database) {
    Map<Integer, Heading.Origin> origins = database.sources(view).origins();
    List<String> targets = new ArrayList<>();
    for (ColumnDescriptor column : view.visibleColumns()) {
      Heading.Origin origin = origins.get(column.id());
      TableDescriptor table = origin == null ? null : database.table(origin.tableId()).orElse(null);
      targets.add(
          "{TARGETENTRY :resno "
              + view.columnNumber(column.id())
              + " :resorigtbl "
              + (table == null ? 0 : table.id())
              + " :resorigcol "
              + (table == null ? 0 : table.columnNumber(requireNonNull(origin).columnId()))
              + " :resjunk false}");
    }
    String list = targets.isEmpty() ? "<>" : "(" + String.join(" ", targets) + ")";
    return "({QUERY :owner " + view.id() + " :number 0 :targetList " + list + "})";
  }

  /// The row filter that a publication has for the table.
  public static String rowFilter(TableDescriptor table, long publicationId) {
    return "{" + ROW_FILTER + " :owner " + table.id() + " :number " + publicationId + "}";
  }

  /// Returns the definitions that a value refers to and that still exist.
  public static List<Definition> definitions(String tree, DatabaseView database) {
    List<Definition> found = new ArrayList<>();
    for (MatchResult node : NODE.matcher(tree).results().toList()) {
      if (node.group(1).equals(ROW_FILTER)) {
        database
            .table(Long.parseLong(node.group(2)))
            .ifPresent(table ->
                table
                    .properties()
                    .replication()
                    .membership(Long.parseLong(node.group(3)))
                    .map(TableReplication.Membership::filterSql)
                    .ifPresent(sql -> found.add(PublishedTable.filter(table, sql))));
      }
      database.catalog().relation(Long.parseLong(node.group(2))).stream()
          .filter(owner -> owner.databaseId() == database.id())
          .flatMap(owner -> Definition.of(owner).stream())
          .filter(it ->
              it.kind().name().equals(node.group(1))
                  && it.number() == Integer.parseInt(node.group(3)))
          .forEach(found::add);
    }
    return found;
  }
}
