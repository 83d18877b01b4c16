package io.massifdb.fuzzer.cross;

import static io.massifdb.fuzzer.compare.CrossDifference.require;

import io.massifdb.fuzzer.compare.CrossDifference;
import io.massifdb.fuzzer.compare.Server;
import java.util.function.Consumer;

/// Keeps a case's partitioned tables in tenant groups in MassifDB, and moves them to other groups
/// between its steps. PostgreSQL has no groups, and nothing that is compared may show them.
final class CrossGroups implements AutoCloseable {
  /// Groups the tables that fit the first one from their creation on.
  static final String BY_DEFAULT =
      "ALTER DATABASE " + CrossServers.DATABASE + " SET default_tenant_group = 'first'";

  private static final int STEPS_PER_MOVE = 6;

  /// The keys of all cases are integers, so the tables of one strategy fit into one set.
  private static final String MOVES =
      """
      SELECT format('ALTER TABLE %s %s', c.oid::regclass, CASE WHEN concat(reloptions) !~ 'tenant_group'
        THEN format('SET (tenant_group = %L)', partstrat) ELSE 'RESET (tenant_group)' END)
      FROM pg_class c JOIN pg_partitioned_table ON partrelid = c.oid
      WHERE relnamespace = 'public'::regnamespace AND NOT relispartition ORDER BY relname\
      """;

  private final Server superuser;
  private final Consumer<String> printLine;

  CrossGroups(CrossServers.Site massif, Consumer<String> printLine) {
    this.superuser = massif.connect(CrossServers.DATABASE);
    this.printLine = printLine;
  }

  /// The step's text decides, so that a shortened script moves the tables after the same steps.
  void maybeMoveAfter(String step, Consumer<String> count) throws CrossDifference {
    if (step.hashCode() % STEPS_PER_MOVE == 0) {
      for (String move : require(superuser, MOVES)) {
        printLine.accept("-- Only in MassifDB, as a superuser: " + move);
        require(superuser, move);
        count.accept("tables that changed their tenant groups");
      }
    }
  }

  @Override
  public void close() {
    superuser.close();
  }
}
