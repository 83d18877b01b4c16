package io.massifdb.benchmarks.tpch;

import io.trino.tpch.TpchEntity;
import io.trino.tpch.TpchTable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.postgresql.PGConnection;
import org.postgresql.copy.CopyIn;
import org.postgresql.copy.CopyManager;

/// The tables of section 1.4 of the specification with the primary keys it allows, and an index on
/// each foreign key; the same for every server.
final class Schema {
  private static final int BYTES_PER_MESSAGE = 1 << 16;

  private static final Map<String, String> COLUMNS =
      Map.of(
          "region",
          "r_regionkey integer PRIMARY KEY, r_name char(25) NOT NULL, r_comment varchar(152)",
          "nation",
          """
          n_nationkey integer PRIMARY KEY, n_name char(25) NOT NULL,
          n_regionkey integer NOT NULL, n_comment varchar(152)\
          """,
          "supplier",
          """
          s_suppkey integer PRIMARY KEY, s_name char(25) NOT NULL, s_address varchar(40) NOT NULL,
          s_nationkey integer NOT NULL, s_phone char(15) NOT NULL,
          s_acctbal decimal(15,2) NOT NULL, s_comment varchar(101) NOT NULL\
          """,
          "customer",
          """
          c_custkey integer PRIMARY KEY, c_name varchar(25) NOT NULL,
          c_address varchar(40) NOT NULL, c_nationkey integer NOT NULL, c_phone char(15) NOT NULL,
          c_acctbal decimal(15,2) NOT NULL, c_mktsegment char(10) NOT NULL,
          c_comment varchar(117) NOT NULL\
          """,
          "part",
          """
          p_partkey integer PRIMARY KEY, p_name varchar(55) NOT NULL, p_mfgr char(25) NOT NULL,
          p_brand char(10) NOT NULL, p_type varchar(25) NOT NULL, p_size integer NOT NULL,
          p_container char(10) NOT NULL, p_retailprice decimal(15,2) NOT NULL,
          p_comment varchar(23) NOT NULL\
          """,
          "partsupp",
          """
          ps_partkey integer, ps_suppkey integer, ps_availqty integer NOT NULL,
          ps_supplycost decimal(15,2) NOT NULL, ps_comment varchar(199) NOT NULL,
          PRIMARY KEY (ps_partkey, ps_suppkey)\
          """,
          "orders",
          """
          o_orderkey bigint PRIMARY KEY, o_custkey integer NOT NULL, o_orderstatus char(1) NOT NULL,
          o_totalprice decimal(15,2) NOT NULL, o_orderdate date NOT NULL,
          o_orderpriority char(15) NOT NULL, o_clerk char(15) NOT NULL,
          o_shippriority integer NOT NULL, o_comment varchar(79) NOT NULL\
          """,
          "lineitem",
          """
          l_orderkey bigint, l_partkey integer NOT NULL, l_suppkey integer NOT NULL,
          l_linenumber integer, l_quantity decimal(15,2) NOT NULL,
          l_extendedprice decimal(15,2) NOT NULL, l_discount decimal(15,2) NOT NULL,
          l_tax decimal(15,2) NOT NULL, l_returnflag char(1) NOT NULL,
          l_linestatus char(1) NOT NULL, l_shipdate date NOT NULL, l_commitdate date NOT NULL,
          l_receiptdate date NOT NULL, l_shipinstruct char(25) NOT NULL,
          l_shipmode char(10) NOT NULL, l_comment varchar(44) NOT NULL,
          PRIMARY KEY (l_orderkey, l_linenumber)\
          """);

  private static final List<String> INDEXES =
      List.of(
          "nation (n_regionkey)",
          "supplier (s_nationkey)",
          "customer (c_nationkey)",
          "partsupp (ps_suppkey)",
          "orders (o_custkey)",
          "lineitem (l_partkey, l_suppkey)",
          "lineitem (l_suppkey)");

  private Schema() {}

  /// Drops the tables if they are there, makes, fills and analyses them; autocommit is on.
  ///
  /// @param files null: the rows come straight from the generator
  static void load(Connection connection, double scale, @Nullable TableFiles files)
      throws SQLException, IOException {
    try (Statement statement = connection.createStatement()) {
      statement.execute("DROP VIEW IF EXISTS revenue");
      for (TpchTable<?> table : TpchTable.getTables()) {
        String name = table.getTableName();
        Path file = files == null ? null : files.of(table);
        statement.execute("DROP TABLE IF EXISTS " + name);
        long started = System.nanoTime();
        // Both servers load fastest into a table of the same transaction.
        statement.execute("BEGIN");
        statement.execute("CREATE TABLE " + name + " (" + COLUMNS.get(name) + ")");
        long rows = fill(connection, table, scale, file);
        statement.execute("COMMIT");
        report("%s, %d rows".formatted(name, rows), started);
      }
      for (String index : INDEXES) {
        long started = System.nanoTime();
        statement.execute("CREATE INDEX ON " + index);
        report("index on " + index, started);
      }
      long started = System.nanoTime();
      for (TpchTable<?> table : TpchTable.getTables()) {
        statement.execute("ANALYZE " + table.getTableName());
      }
      report("ANALYZE", started);
    }
  }

  private static void report(String step, long started) {
    System.out.printf("%-42s %6.1f s%n", step, (System.nanoTime() - started) / 1e9);
  }

  private static long fill(
      Connection connection, TpchTable<?> table, double scale, @Nullable Path file)
      throws SQLException, IOException {
    CopyManager copies = connection.unwrap(PGConnection.class).getCopyAPI();
    String copy = "COPY " + table.getTableName() + " FROM STDIN WITH (DELIMITER '|', FREEZE)";
    if (file != null) {
      try (InputStream rows = Files.newInputStream(file)) {
        return copies.copyIn(copy, rows, BYTES_PER_MESSAGE);
      }
    }
    CopyIn open = copies.copyIn(copy);
    StringBuilder message = new StringBuilder();
    for (TpchEntity row : table.createGenerator(scale, 1, 1)) {
      if (message.append(TableFiles.line(row)).length() > BYTES_PER_MESSAGE) {
        send(open, message);
      }
    }
    send(open, message);
    return open.endCopy();
  }

  private static void send(CopyIn copy, StringBuilder message) throws SQLException {
    byte[] bytes = message.toString().getBytes(StandardCharsets.UTF_8);
    copy.writeToCopy(bytes, 0, bytes.length);
    message.setLength(0);
  }
}
