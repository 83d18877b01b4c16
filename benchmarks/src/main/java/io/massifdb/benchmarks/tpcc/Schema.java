package io.massifdb.benchmarks.tpcc;

import io.massifdb.benchmarks.client.Endpoint;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.stream.Collectors;

/// The tables of clause 1.3, with a prefix that keeps them apart from an application's. History has
/// one more column, the number of the customer's payment, since some servers demand a primary key.
final class Schema {
  /// Each before those that it refers to.
  private static final List<String> TABLES =
      List.of(
          """
          tpcc_order_line (ol_w_id int NOT NULL, ol_d_id int NOT NULL, ol_o_id int NOT NULL,
            ol_number int NOT NULL, ol_i_id int NOT NULL, ol_supply_w_id int NOT NULL,
            ol_delivery_d timestamp, ol_quantity int NOT NULL, ol_amount decimal(6, 2) NOT NULL,
            ol_dist_info varchar(24) NOT NULL, PRIMARY KEY (ol_w_id, ol_d_id, ol_o_id, ol_number))
          """,
          """
          tpcc_new_order (no_w_id int NOT NULL, no_d_id int NOT NULL, no_o_id int NOT NULL,
            PRIMARY KEY (no_w_id, no_d_id, no_o_id))
          """,
          """
          tpcc_orders (o_w_id int NOT NULL, o_d_id int NOT NULL, o_id int NOT NULL,
            o_c_id int NOT NULL, o_entry_d timestamp NOT NULL, o_carrier_id int,
            o_ol_cnt int NOT NULL, o_all_local int NOT NULL, PRIMARY KEY (o_w_id, o_d_id, o_id))
          """,
          """
          tpcc_history (h_c_w_id int NOT NULL, h_c_d_id int NOT NULL, h_c_id int NOT NULL,
            h_payment_cnt int NOT NULL, h_w_id int NOT NULL, h_d_id int NOT NULL,
            h_date timestamp NOT NULL, h_amount decimal(6, 2) NOT NULL, h_data varchar(24) NOT NULL,
            PRIMARY KEY (h_c_w_id, h_c_d_id, h_c_id, h_payment_cnt))
          """,
          """
          tpcc_customer (c_w_id int NOT NULL, c_d_id int NOT NULL, c_id int NOT NULL,
            c_first varchar(16) NOT NULL, c_middle varchar(2) NOT NULL, c_last varchar(16) NOT NULL,
            %s, c_phone varchar(16) NOT NULL, c_since timestamp NOT NULL,
            c_credit varchar(2) NOT NULL, c_credit_lim decimal(12, 2) NOT NULL,
            c_discount decimal(4, 4) NOT NULL, c_balance decimal(12, 2) NOT NULL,
            c_ytd_payment decimal(12, 2) NOT NULL, c_payment_cnt int NOT NULL,
            c_delivery_cnt int NOT NULL, c_data varchar(500) NOT NULL,
            PRIMARY KEY (c_w_id, c_d_id, c_id))
          """
              .formatted(address("c")),
          """
          tpcc_stock (s_w_id int NOT NULL, s_i_id int NOT NULL, s_quantity int NOT NULL,
            s_dist_01 varchar(24) NOT NULL, s_dist_02 varchar(24) NOT NULL,
            s_dist_03 varchar(24) NOT NULL, s_dist_04 varchar(24) NOT NULL,
            s_dist_05 varchar(24) NOT NULL, s_dist_06 varchar(24) NOT NULL,
            s_dist_07 varchar(24) NOT NULL, s_dist_08 varchar(24) NOT NULL,
            s_dist_09 varchar(24) NOT NULL, s_dist_10 varchar(24) NOT NULL, s_ytd int NOT NULL,
            s_order_cnt int NOT NULL, s_remote_cnt int NOT NULL, s_data varchar(50) NOT NULL,
            PRIMARY KEY (s_w_id, s_i_id))
          """,
          """
          tpcc_item (i_id int NOT NULL, i_im_id int NOT NULL, i_name varchar(24) NOT NULL,
            i_price decimal(5, 2) NOT NULL, i_data varchar(50) NOT NULL, PRIMARY KEY (i_id))
          """,
          """
          tpcc_district (d_w_id int NOT NULL, d_id int NOT NULL, d_name varchar(10) NOT NULL, %s,
            d_tax decimal(4, 4) NOT NULL, d_ytd decimal(12, 2) NOT NULL, d_next_o_id int NOT NULL,
            PRIMARY KEY (d_w_id, d_id))
          """
              .formatted(address("d")),
          """
          tpcc_warehouse (w_id int NOT NULL, w_name varchar(10) NOT NULL, %s,
            w_tax decimal(4, 4) NOT NULL, w_ytd decimal(12, 2) NOT NULL, PRIMARY KEY (w_id))
          """
              .formatted(address("w")));

  private static final List<String> INDEXES =
      List.of(
          "tpcc_customer_name ON tpcc_customer (c_w_id, c_d_id, c_last, c_first)",
          "tpcc_orders_customer ON tpcc_orders (o_w_id, o_d_id, o_c_id, o_id)");

  private static final String DISTRICT = "tpcc_district (d_w_id, d_id)";
  private static final String CUSTOMER = "tpcc_customer (c_w_id, c_d_id, c_id)";
  private static final String ORDER = "tpcc_orders (o_w_id, o_d_id, o_id)";

  private record ForeignKey(String table, String columns, String parent) {}

  private static final List<ForeignKey> FOREIGN_KEYS =
      List.of(
          new ForeignKey("tpcc_district", "d_w_id", "tpcc_warehouse (w_id)"),
          new ForeignKey("tpcc_stock", "s_w_id", "tpcc_warehouse (w_id)"),
          new ForeignKey("tpcc_stock", "s_i_id", "tpcc_item (i_id)"),
          new ForeignKey("tpcc_customer", "c_w_id, c_d_id", DISTRICT),
          new ForeignKey("tpcc_history", "h_c_w_id, h_c_d_id, h_c_id", CUSTOMER),
          new ForeignKey("tpcc_history", "h_w_id, h_d_id", DISTRICT),
          new ForeignKey("tpcc_orders", "o_w_id, o_d_id, o_c_id", CUSTOMER),
          new ForeignKey("tpcc_new_order", "no_w_id, no_d_id, no_o_id", ORDER),
          new ForeignKey("tpcc_order_line", "ol_w_id, ol_d_id, ol_o_id", ORDER),
          new ForeignKey(
              "tpcc_order_line", "ol_supply_w_id, ol_i_id", "tpcc_stock (s_w_id, s_i_id)"));

  private Schema() {}

  private static String address(String prefix) {
    return """
    #_street_1 varchar(20) NOT NULL, #_street_2 varchar(20) NOT NULL,
    #_city varchar(20) NOT NULL, #_state varchar(2) NOT NULL, #_zip varchar(9) NOT NULL\
    """
        .replace("#", prefix);
  }

  private static String name(String table) {
    return table.substring(0, table.indexOf(' '));
  }

  /// Whether the table's first column is the warehouse.
  private static boolean isByWarehouse(String table) {
    return !name(table).equals("tpcc_item");
  }

  /// What follows the table's columns in the grouped layout.
  private static String grouping(String table) {
    String column = name(table.substring(table.indexOf('(') + 1));
    return isByWarehouse(table)
        ? " PARTITION BY LIST (%s) WITH (tenant_group = '%s')"
            .formatted(column, Layout.TENANT_GROUP)
        : " WITH (local_reads = true)";
  }

  /// The statements share a transaction, since each change of the catalog waits for all nodes.
  private static String partitions(int warehouse) {
    return TABLES.stream()
        .filter(Schema::isByWarehouse)
        .map(Schema::name)
        .map(table ->
            "CREATE TABLE %1$s_%2$s PARTITION OF %1$s FOR VALUES IN (%2$s)"
                .formatted(table, warehouse))
        .collect(Collectors.joining("; "));
  }

  static void create(Connection connection, Scale scale, Layout layout) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      for (String table : TABLES) {
        statement.execute("DROP TABLE IF EXISTS " + name(table));
      }
      for (String table : TABLES) {
        statement.execute(
            "CREATE TABLE " + table + (layout == Layout.GROUPED ? grouping(table) : ""));
      }
      for (String index : INDEXES) {
        statement.execute("CREATE INDEX " + index);
      }
      if (layout == Layout.GROUPED) {
        for (int warehouse = 1; warehouse <= scale.warehouses(); warehouse++) {
          statement.execute(partitions(warehouse));
        }
      }
    }
  }

  /// Statistics and foreign keys, once the rows are there.
  static void finish(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      if (Endpoint.speaksPostgres(connection)) {
        for (String table : TABLES) {
          statement.execute("ANALYZE " + name(table));
        }
      }
      if (!connection.getMetaData().supportsIntegrityEnhancementFacility()) {
        System.out.println("no foreign keys: the driver says that the server has none");
        return;
      }
      for (ForeignKey key : FOREIGN_KEYS) {
        statement.execute(
            "ALTER TABLE %s ADD FOREIGN KEY (%s) REFERENCES %s"
                .formatted(key.table(), key.columns(), key.parent()));
      }
    }
  }
}
