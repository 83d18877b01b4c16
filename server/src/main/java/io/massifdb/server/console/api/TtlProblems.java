package io.massifdb.server.console.api;

import static io.massifdb.server.console.api.Overview.WARNING;

import io.massifdb.expression.collect.Each;
import io.massifdb.server.console.api.Overview.Problem;
import io.massifdb.systemcatalog.state.TtlStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// The overview's problems with tables whose rows expire. They name no table, since every role sees
/// them, and have the thresholds of `deploy/monitoring/alerts.yml`.
final class TtlProblems {
  private static final Duration LAG_WARNING = Duration.ofHours(6);

  private TtlProblems() {}

  static List<Problem> of(List<TtlStatus> tables) {
    List<Problem> found = new ArrayList<>();
    long failing = tables.stream().filter(TtlStatus::isFailing).count();
    if (failing > 0) {
      String text =
          "The TTL job of " + failing + (failing == 1 ? " table" : " tables") + " has failed";
      found.add(new Problem(WARNING, "ttl_failing", null, text));
    }
    if (Each.any(tables, it -> it.lagMillis() != null && it.lagMillis() > LAG_WARNING.toMillis())) {
      String text =
          "A table is over " + LAG_WARNING.toHours() + " hours behind the schedule of its TTL";
      found.add(new Problem(WARNING, "ttl_lagging", null, text));
    }
    return found;
  }
}
