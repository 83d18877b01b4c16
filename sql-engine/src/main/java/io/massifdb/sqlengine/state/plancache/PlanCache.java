package io.massifdb.sqlengine.state.plancache;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.Weigher;
import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.cluster.metrics.Metrics;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.type.SqlType;
import io.massifdb.pgwire.ResultSink.Column;
import io.massifdb.planner.settings.PlannerSettings;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The plans of a node, shared by its sessions. The cache is bounded by the length of their texts
/// and the number of their tables. A plan is valid under the catalog version that it was made for,
/// and under later versions in which everything that it looked up is unchanged. It also expires
/// when its statistics are replaced. Cached plans are generic; plans for particular values are
/// attached to them ([PlanVariants]).
///
/// The cache also holds plans for **shapes**: statements with their constants removed. A shape is
/// learned in two steps, so that a statement that comes only once costs nothing extra. The first
/// text of a shape is planned as written, and its result columns are remembered. The second text
/// has the shape planned too, and that plan is accepted if it gives the same columns. So anything
/// that a constant can decide before execution (an error with its position, a type, a name) is
/// first seen through ordinary planning. Thread-safe.
public final class PlanCache {
  private static final long WEIGHT_MAX = 32L << 20;

  /// The minimum weight of a plan. A plan takes about fifty times the memory of its text.
  private static final int WEIGHT_MIN = 512;

  /// A short text can have a subplan for each of a thousand partitions.
  private static final int WEIGHT_PER_TABLE = 256;

  private final Cache<Key, PlannedStatement> plans = cache(plan -> plan);
  private final Cache<Key, Shape> shapes =
      cache(shape -> shape instanceof Shape.Known(var plan) ? plan : null);
  private final ReadProfiles readProfiles = new ReadProfiles();
  private final Metrics metrics;

  public PlanCache(Metrics metrics) {
    this.metrics = metrics;
  }

  private static int weight(Key key, @Nullable PlannedStatement plan) {
    long one = WEIGHT_MIN + 16L * key.sql().length();
    long all =
        plan == null
            ? one
            : (one + (long) WEIGHT_PER_TABLE * Math.max(0, plan.tables().size() - 1))
                * (1 + plan.variants().size());
    return Math.clamp(all, 0, Integer.MAX_VALUE);
  }

  private static <V> Cache<Key, V> cache(Function<V, @Nullable PlannedStatement> planOf) {
    Weigher<Key, V> weigher = (key, value) -> weight(key, planOf.apply(value));
    return Caffeine.newBuilder()
        .maximumWeight(WEIGHT_MAX)
        .weigher(weigher)
        .executor(Runnable::run)
        .build();
  }

  /// Everything that a statement's meaning depends on, apart from the catalog's contents.
  public record Key(
      String sql,
      long databaseId,
      List<String> searchPath,
      List<@Nullable SqlType> parameterTypes,
      PlannerSettings settings,
      @Nullable Viewer viewer) {
    /// Returns the key for plans that are the same for every role.
    Key shared() {
      return viewer == null || viewer.readsPast()
          ? this
          : new Key(sql, databaseId, searchPath, parameterTypes, settings, null);
    }

    public Key of(PlannedStatement plan) {
      return plan.isRoleSpecific() ? this : shared();
    }

    /// The other components are nearly always the same, and expensive to hash.
    @Override
    public int hashCode() {
      return sql.hashCode() * 31
          + Long.hashCode(databaseId)
          + searchPath.hashCode()
          + Objects.hashCode(viewer);
    }
  }

  /// The cache's state for a group of statements that differ only in their constants.
  private sealed interface Shape {
    /// One of the statements was planned, and gave these columns.
    record Seen(List<Column> columns, long catalogVersion, int constants) implements Shape {}

    /// The constants affect more than values, so the statements cannot share a plan.
    record Unfit() implements Shape {}

    record Known(PlannedStatement plan) implements Shape {}
  }

  public PlannedStatement get(
      Key key, CatalogSnapshot catalog, Supplier<PlannedStatement> planner) {
    PlannedStatement common = plans.getIfPresent(key.shared());
    PlannedStatement known = common != null ? common : plans.getIfPresent(key);
    PlannedStatement valid = known == null ? null : known.in(catalog);
    metrics.planCacheLookup(valid != null);
    boolean isNew = valid == null;
    if (valid == null) {
      valid = planner.get();
      if (valid.isForOneStatement()) {
        return valid;
      }
    }
    if (isNew || known == null || known.catalogVersion() != valid.catalogVersion()) {
      if (common != null && valid.isRoleSpecific()) {
        plans.invalidate(key.shared());
      }
      plans.put(key.of(valid), valid);
    }
    return valid;
  }

  /// Returns the plan for all statements of the shape, or null if there is none.
  public @Nullable PlannedStatement ofShape(Key key, CatalogSnapshot catalog) {
    PlannedStatement common = knownShape(key.shared(), catalog);
    return common != null ? common : knownShape(key, catalog);
  }

  private @Nullable PlannedStatement knownShape(Key key, CatalogSnapshot catalog) {
    if (!(shapes.getIfPresent(key) instanceof Shape.Known(PlannedStatement plan))) {
      return null;
    }
    PlannedStatement valid = plan.in(catalog);
    if (valid == null) {
      shapes.invalidate(key);
    } else {
      metrics.planOfShape();
      if (valid.catalogVersion() != plan.catalogVersion()) {
        shapes.put(key, new Shape.Known(valid));
      }
    }
    return valid;
  }

  /// Records that a statement of the shape was planned as written.
  ///
  /// @param constants a hash of its constants; an exact repeat is ignored, since it has its own
  ///   plan
  /// @param planner plans the shape
  public void learnShape(
      Key asked, int constants, PlannedStatement planned, Supplier<PlannedStatement> planner) {
    if (planned.isForOneStatement()) {
      return; // an inlined routine has brought the clause in
    }
    Key key = asked.of(planned);
    switch (shapes.getIfPresent(key)) {
      case null ->
          shapes.put(key, new Shape.Seen(planned.columns(), planned.catalogVersion(), constants));
      case Shape.Seen seen
          when seen.catalogVersion() != planned.catalogVersion()
              && !seen.columns().equals(planned.columns()) ->
          shapes.put(key, new Shape.Seen(planned.columns(), planned.catalogVersion(), constants));
      case Shape.Seen seen when seen.constants() == constants -> {}
      case Shape.Seen seen -> shapes.put(key, shape(key, seen, planned, planner));
      case Shape.Unfit _, Shape.Known _ -> {}
    }
  }

  private static Shape shape(
      Key key, Shape.Seen seen, PlannedStatement planned, Supplier<PlannedStatement> planner) {
    try {
      PlannedStatement shaped = planner.get();
      boolean same =
          shaped.columns().equals(planned.columns())
              && seen.columns().equals(planned.columns())
              && !shaped.isForOneStatement()
              && shaped.readOnly() == planned.readOnly()
              && shaped.isRoleSpecific() == planned.isRoleSpecific()
              && agree(key.parameterTypes(), shaped.parameterTypes());
      return same ? new Shape.Known(shaped) : new Shape.Unfit();
    } catch (SqlException e) {
      if (isTransient(e)) {
        throw e;
      }
      return new Shape.Unfit();
    }
  }

  /// A cancel, a shutdown or a lack of resources says nothing about the shape.
  private static boolean isTransient(SqlException error) {
    String code = error.state().code();
    return code.startsWith("57") || code.startsWith("53") || code.startsWith("25");
  }

  private static boolean agree(List<@Nullable SqlType> given, List<SqlType> planned) {
    if (given.size() != planned.size()) {
      return false;
    }
    for (int i = 0; i < given.size(); i++) {
      SqlType type = given.get(i);
      if (type != null && !type.equals(planned.get(i))) {
        return false;
      }
    }
    return true;
  }

  /// Returns the read profiles, which outlive the plans.
  public ReadProfiles readProfiles() {
    return readProfiles;
  }

  /// Updates the weight of a plan that has gained a variant.
  public void reweigh(Key key) {
    plans.asMap().computeIfPresent(key, (_, plan) -> plan);
    shapes.asMap().computeIfPresent(key, (_, shape) -> shape);
  }

  /// Frees the plans that hold on to replaced statistics. No statement would use them again.
  public void dropOutdated() {
    plans.asMap().values().removeIf(plan -> !plan.statistics().areCurrent());
    shapes
        .asMap()
        .values()
        .removeIf(it -> it instanceof Shape.Known(var plan) && !plan.statistics().areCurrent());
  }
}
