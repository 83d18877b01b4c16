package io.massifdb.importer.compare;

import io.massifdb.importer.BothSides;
import io.massifdb.importer.ImportException;
import io.massifdb.importer.Output;
import io.massifdb.importer.Server;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The order of the work of `massif compare`. It only reads. ADR 0124 gives the reasons.
final class StandbyCheck {
  private static final String OWN_TO_A_CLUSTER =
      "cluster settings, zone configurations, backup schedules, publications, subscriptions, slots"
          + " and statistics, which each cluster has for itself";

  /// The options of the command.
  ///
  /// @param patience how long the standby may take to catch up
  /// @param ignored patterns for [Findings]
  record Plan(
      @Nullable String subscription,
      Duration patience,
      boolean readsRows,
      boolean switchover,
      List<String> ignored) {}

  private StandbyCheck() {}

  /// Returns whether nothing differs.
  static boolean run(Server primary, Server standby, Plan plan, Output out) throws ImportException {
    requireFit("primary", primary);
    requireFit("standby", standby);
    Findings findings = new Findings(plan.ignored(), plan.switchover(), out);
    StandbyStream stream = StandbyStream.find(primary, standby, plan.subscription());
    String compared;
    try (MatchingMoment moment = MatchingMoment.open(primary, standby, stream, plan.patience())) {
      out.line("Comparing at the primary's position " + moment.position().text());
      BothSides sides = new BothSides(moment.primary(), moment.standby(), out);
      // The catalog comes first, because a read of the past shows the present roles and rights.
      compared = Output.count(DefinitionComparison.run(sides, findings), "definition");
      stream.checkTables(moment.primary(), moment.standby(), findings);
      if (plan.readsRows()) {
        compared += ", " + new RowComparison(sides, findings).run();
      } else {
        findings.notCompared("rows and large objects, because of --no-rows");
      }
      // Sequences have no history, so these sessions read them as they are now.
      SequencePositions.compare(primary, standby, findings);
      // One that commits after this look advances the stream, which the next check sees.
      checkPrepared("primary", primary, findings);
      checkPrepared("standby", standby, findings);
      if (plan.switchover() && stream.hasAdvancedFrom(moment.applied(), plan.patience())) {
        findings.differs(
            "stream", "the primary has had writes during the comparison; stop all its writers");
      }
    }
    findings.notCompared(OWN_TO_A_CLUSTER);
    return findings.conclude(compared);
  }

  /// No stream carries a prepared transaction, so its commit after the switchover would reach only
  /// one side.
  private static void checkPrepared(String side, Server server, Findings findings)
      throws ImportException {
    for (String name :
        server.column(
            "SELECT quote_literal(gid) FROM pg_prepared_xacts"
                + " WHERE database = current_database() ORDER BY gid")) {
      findings.differsAtSwitchover(
          "prepared transaction " + name, "open on the " + side + "; commit or roll it back");
    }
  }

  private static void requireFit(String side, Server server) throws ImportException {
    if (!server.holds("to_regclass('massif_internal.massif_disabled_foreign_keys') IS NOT NULL")) {
      throw new ImportException(
          "the " + side + " must be MassifDB, of the release of this command or a later one");
    }
    // Any other role might see only a part of the rows and roles.
    if (!server.isSuperuser()) {
      throw new ImportException("the user of the " + side + " must be a superuser");
    }
  }
}
