package io.massifdb.systemcatalog.database;

import io.massifdb.catalog.Definition;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.TableReplication;
import io.massifdb.catalog.publication.PublishedTable;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// The values of the catalog's `pg_node_tree` columns. As in PostgreSQL they are for `pg_get_expr`
/// to read; ours only name the definitions, so that a scan of a catalog prints none.
public final class NodeTrees {
  private static final Pattern NODE =
      Pattern.compile("\\{([A-Z_]+) :owner (\\d{1,18}) :number (\\d{1,9})\\}");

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
