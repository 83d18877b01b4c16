package io.massifdb.server.node;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.ddl.definition.DefinitionMigration;
import io.massifdb.ddl.store.CatalogCommit;
import io.massifdb.ddl.store.CatalogStore;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.kvapi.FormatFeature;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.task.Backoff;
import io.massifdb.systemcatalog.dependency.IndexZoneRules;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Commits the [DefinitionMigration] of a cluster's catalog, and the missing [IndexZoneRules].
/// Every node tries it as it starts, and all but the first find nothing to do.
public final class CatalogMigration {
  private static final Logger LOG = LoggerFactory.getLogger(CatalogMigration.class);

  private static final Backoff ATTEMPTS =
      Backoff.exponential("catalog migration", Duration.ofMillis(50), Duration.ofSeconds(2));

  private CatalogMigration() {}

  /// Blocks until [#run] has worked, or the node is stopped.
  public static void await(Node node, Clock clock, BooleanSupplier stopped)
      throws InterruptedException {
    ATTEMPTS.await(clock, () -> stopped.getAsBoolean() || attempt(node));
  }

  private static boolean attempt(Node node) {
    try {
      run(node);
      return true;
    } catch (RuntimeException e) {
      LOG.warn("the definitions of an earlier format are not converted yet", e);
      return false;
    }
  }

  /// Blocks, and may fail. It is safe to repeat.
  public static void run(Node node) {
    try {
      if (commit(node, DefinitionMigration::of)) {
        LOG.info("converted the definitions of an earlier format");
      }
    } catch (SqlException e) {
      if (!e.state().equals(SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE)) {
        throw e;
      }
      // The upgrade cannot be finalized unless nodes serve, and the old texts still run.
      LOG.warn("old definitions are converted at a start after the upgrade is finalized", e);
    }
    recordZoneRules(node);
  }

  /// Takes this node's time zone rules for those of the indexes that have no record. It blocks, but
  /// does not fail, because a node must also start while it cannot write.
  static void recordZoneRules(Node node) {
    try {
      if (node.version().isActive(FormatFeature.INDEX_ZONE_RULES)
          && commit(node, it -> IndexZoneRules.completed(it.relations(), it))) {
        LOG.info("recorded this node's time zone rules for the indexes that had no record");
      }
    } catch (RuntimeException e) {
      LOG.warn("the time zone rules of some indexes are recorded at the next start", e);
    }
  }

  /// Returns whether this call has changed the catalog.
  private static boolean commit(Node node, UnaryOperator<CatalogSnapshot> change) {
    CatalogStore store = node.catalog();
    CatalogSnapshot found = store.latest();
    if (change.apply(found) == found) {
      return false;
    }
    Optional<CatalogCommit> commit =
        node.transactions().write(writer -> store.write(writer, change));
    if (commit.isPresent()) {
      store.publish(commit.get(), Set.of(), () -> {});
    } else {
      store.refresh();
    }
    return commit.isPresent();
  }
}
