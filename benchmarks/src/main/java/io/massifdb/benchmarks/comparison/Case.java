package io.massifdb.benchmarks.comparison;

import io.massifdb.benchmarks.load.BankLoad;
import io.massifdb.benchmarks.load.BatchLoad;
import io.massifdb.benchmarks.load.DefinitionLoad;
import io.massifdb.benchmarks.load.IndexLoad;
import io.massifdb.benchmarks.load.KeyValueLoad;
import io.massifdb.benchmarks.load.Load;
import io.massifdb.benchmarks.load.QueryLoad;
import io.massifdb.benchmarks.load.RangeLoad;
import io.massifdb.benchmarks.load.RestoreLoad;
import io.massifdb.benchmarks.load.SerialLoad;
import io.massifdb.benchmarks.load.TpccLoad;
import io.massifdb.benchmarks.tpcc.Scale;
import java.util.List;
import java.util.Locale;

/// A load of the comparison.
///
/// @param aim the ratio to PostgreSQL that MassifDB should reach with spread clients, or NaN
record Case(String name, String label, Stage stage, double aim, Subject subject) {
  private static final double NO_AIM = Double.NaN;

  /// The loads of a stage are all loaded, then measured one by one, then all checked.
  enum Stage {
    TRANSACTIONS,
    /// On one connection.
    QUERIES,
    /// Last, since they leave the servers with work for a long time.
    WRITES,
    /// On one connection.
    DEFINITIONS;

    boolean hasOneClient() {
      return this == QUERIES || this == DEFINITIONS;
    }

    /// Whether its loads add many rows or tables.
    boolean grows() {
      return this == WRITES || this == DEFINITIONS;
    }
  }

  /// Those that run unless others are named, with a `shrink`th of their rows.
  static List<Case> standard(int warehouses, int shrink) {
    int rows = 100_000 / shrink;
    int grouped = 1_000_000 / shrink;
    int joined = 600_000 / shrink;
    int branches = Math.max(1, 10 / shrink);
    Stage stage = Stage.TRANSACTIONS;
    return List.of(
        of("read", "read by key", stage, 0.55, new KeyValueLoad(false, rows)),
        of("index", "read by secondary index", stage, 0.4, new IndexLoad(rows)),
        of("scan", "scan of 100 rows", stage, 0.8, new RangeLoad(rows)),
        of("update", "update by key", stage, 0.8, new KeyValueLoad(true, rows)),
        of(
            "bank",
            "bank transfer, both serializable",
            stage,
            0.7,
            new BankLoad(10_000 / shrink, true)),
        of(
            "tpcc",
            "TPC-C new orders, " + warehouses + (warehouses == 1 ? " warehouse" : " warehouses"),
            stage,
            0.45,
            new TpccLoad(Scale.of(warehouses, shrink))),
        new Case(
            "pgbench",
            "pgbench, scale " + branches,
            stage,
            0.65,
            new Pgbench(branches, "public", false)),
        new Case(
            "pgbench-split",
            "pgbench, scale " + branches + ", each table in its own range",
            stage,
            0.7,
            new Pgbench(branches, "pgbench_split", true)),
        sysbench("oltp_point_select", rows),
        sysbench("oltp_read_write", rows),
        of(
            "group",
            String.format(Locale.ROOT, "grouping %,d rows", grouped),
            Stage.QUERIES,
            3,
            QueryLoad.grouping(grouped)),
        of(
            "join",
            String.format(Locale.ROOT, "join of %,d rows", joined),
            Stage.QUERIES,
            3,
            QueryLoad.join(joined)),
        of(
            "jdbc-batch",
            "rows in JDBC batches of 128 INSERTs",
            Stage.WRITES,
            0.7,
            new BatchLoad(BatchLoad.Form.JDBC_BATCH)),
        of(
            "copy",
            "rows by COPY into an existing table",
            Stage.DEFINITIONS,
            0.5,
            new RestoreLoad(RestoreLoad.Step.COPY, 2 * rows)),
        of(
            "create-index",
            "rows in CREATE INDEX",
            Stage.DEFINITIONS,
            0.5,
            new RestoreLoad(RestoreLoad.Step.INDEX, 2 * rows)),
        of(
            "schema",
            "tables of a schema of " + 300 / shrink,
            Stage.DEFINITIONS,
            0.33,
            new RestoreLoad(RestoreLoad.Step.SCHEMA, 300 / shrink)));
  }

  /// Those that run only when they are named.
  static List<Case> further() {
    return List.of(
        new Case(
            "pgbench-100",
            "pgbench, scale 100",
            Stage.TRANSACTIONS,
            NO_AIM,
            new Pgbench(100, "pgbench_100", false)),
        of(
            "contention",
            "bank transfer on 10 accounts",
            Stage.TRANSACTIONS,
            NO_AIM,
            new BankLoad(10, false)),
        // The first row of the table of "read" and "update", which come earlier and so fill it.
        of(
            "hot-row",
            "update of one row by all clients",
            Stage.TRANSACTIONS,
            NO_AIM,
            new KeyValueLoad(true, 1)),
        of(
            "batch",
            "rows in INSERTs of 128",
            Stage.WRITES,
            NO_AIM,
            new BatchLoad(BatchLoad.Form.ONE_INSERT)),
        of("serial", "serial inserts of one client", Stage.DEFINITIONS, 0.5, new SerialLoad()),
        of(
            "ddl",
            "CREATE TABLE, 2 CREATE INDEX, INSERT, DROP",
            Stage.DEFINITIONS,
            NO_AIM,
            new DefinitionLoad()));
  }

  private static Case of(String name, String label, Stage stage, double aim, Load load) {
    return new Case(name, label, stage, aim, new JdbcSubject(load));
  }

  private static Case sysbench(String script, int rows) {
    return new Case(
        script, "sysbench " + script, Stage.TRANSACTIONS, NO_AIM, new Sysbench(script, rows));
  }
}
