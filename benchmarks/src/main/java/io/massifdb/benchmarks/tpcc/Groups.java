package io.massifdb.benchmarks.tpcc;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Keeps the rows of each warehouse in one range of MassifDB. Tables are stored in the order of
/// their creation, so the partitions are made warehouse by warehouse. A zone configuration then
/// sets them apart from the next warehouse's, and names their nodes.
///
/// Every node needs a zone of its own. In the order of the zones' names, the warehouses are dealt
/// to the nodes in turn, and the next two nodes get the other replicas.
final class Groups {
  private static final int REPLICAS = 3;

  private Groups() {}

  static String schemaOfCopy(int warehouse) {
    return "tpcc_" + warehouse;
  }

  /// @param tables those that are partitioned by a list of warehouses
  /// @param zones what [#zones] returned
  static void create(
      Statement statement, List<String> tables, List<String> zones, int warehouses, Layout layout)
      throws SQLException {
    for (int warehouse = 1; warehouse <= warehouses; warehouse++) {
      List<String> ddl = new ArrayList<>();
      List<String> members = new ArrayList<>();
      for (String table : tables) {
        members.add(table + "_" + warehouse);
        ddl.add(
            "CREATE TABLE %s PARTITION OF %s FOR VALUES IN (%s)"
                .formatted(members.getLast(), table, warehouse));
      }
      if (layout == Layout.COPIED) {
        members.add(schemaOfCopy(warehouse) + ".tpcc_item");
        ddl.add("DROP SCHEMA IF EXISTS " + schemaOfCopy(warehouse) + " CASCADE");
        ddl.add("CREATE SCHEMA " + schemaOfCopy(warehouse));
        ddl.add("CREATE TABLE " + members.getLast() + " (LIKE tpcc_item INCLUDING ALL)");
      }
      String placement = placement(zones, warehouse - 1);
      members.forEach(it -> ddl.add("ALTER TABLE " + it + " CONFIGURE ZONE USING " + placement));
      // In one transaction, so that the allocator never sees a part of the group.
      statement.execute(String.join("; ", ddl));
    }
  }

  /// Fills the copies, once the items are loaded.
  static void copyItems(Statement statement, int warehouses) throws SQLException {
    for (int warehouse = 1; warehouse <= warehouses; warehouse++) {
      statement.execute(
          "INSERT INTO " + schemaOfCopy(warehouse) + ".tpcc_item SELECT * FROM tpcc_item");
    }
  }

  /// The server allows only letters, digits and a few marks in a zone's name.
  private static String placement(List<String> zones, int first) {
    String replicas =
        IntStream.range(first, first + REPLICAS)
            .mapToObj(node -> "+zone=" + zones.get(node % zones.size()) + ": 1")
            .collect(Collectors.joining(", "));
    return "constraints = '{%s}', lease_preferences = '[[+zone=%s]]'"
        .formatted(replicas, zones.get(first % zones.size()));
  }

  /// Returns the zones of the nodes, and fails if they do not suit.
  static List<String> zones(Statement statement) throws SQLException {
    List<String> zones = new ArrayList<>();
    try (ResultSet rows =
        statement.executeQuery("SELECT zone FROM massif_internal.massif_nodes ORDER BY zone")) {
      while (rows.next()) {
        zones.add(rows.getString(1));
      }
    }
    if (zones.size() < REPLICAS || zones.contains("") || Set.copyOf(zones).size() < zones.size()) {
      throw new SQLException("this layout needs three or more nodes, each with its own --zone");
    }
    return zones;
  }
}
