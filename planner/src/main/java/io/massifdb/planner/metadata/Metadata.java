package io.massifdb.planner.metadata;

import io.massifdb.kvapi.admission.Work;
import io.massifdb.planner.statistics.Statistics;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.calcite.plan.RelOptCluster;
import org.apache.calcite.plan.RelOptPredicateList;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.metadata.BuiltInMetadata;
import org.apache.calcite.rel.metadata.DefaultRelMetadataProvider;
import org.apache.calcite.rel.metadata.MetadataHandler;
import org.apache.calcite.rel.metadata.MetadataHandlerProvider;
import org.apache.calcite.rel.metadata.ProxyingMetadataHandlerProvider;
import org.apache.calcite.rel.metadata.RelMetadataQuery;
import org.apache.calcite.util.ImmutableBitSet;

/// The handlers behind Calcite's `RelMetadataQuery`.
///
/// Calcite would compile a dispatcher for each kind of question with Janino at first use, which
/// costs a second. Ours are plain classes; the few other questions go to Calcite's handlers by
/// reflection.
public final class Metadata implements MetadataHandlerProvider {
  /// Calcite asks for thirty handlers whenever a tree has changed. These have no state.
  private static final Map<Class<?>, MetadataHandler<?>> SHARED =
      new ConcurrentHashMap<>(
          Map.of(
              BuiltInMetadata.ColumnUniqueness.Handler.class,
              new Keys(),
              // Calcite simplifies predicates with casts and arithmetic that are not PostgreSQL's.
              BuiltInMetadata.Predicates.Handler.class,
              (BuiltInMetadata.Predicates.Handler) (_, _) -> RelOptPredicateList.EMPTY,
              BuiltInMetadata.MaxRowCount.Handler.class,
              (BuiltInMetadata.MaxRowCount.Handler) Metadata::mostRows,
              // Calcite would replace EXISTS by true without running the query.
              BuiltInMetadata.MinRowCount.Handler.class,
              (BuiltInMetadata.MinRowCount.Handler) (_, _) -> 0.0));

  private final Statistics statistics;

  private Metadata(Statistics statistics) {
    this.statistics = statistics;
  }

  public static void install(RelOptCluster cluster, Statistics statistics) {
    Metadata handlers = new Metadata(statistics);
    cluster.setMetadataQuerySupplier(() -> {
      Work.checkpoint();
      return new RelMetadataQuery(handlers);
    });
    cluster.invalidateMetadataQuery();
  }

  @Override
  public <H extends MetadataHandler<?>> H handler(Class<H> kind) {
    if (kind == BuiltInMetadata.RowCount.Handler.class) {
      return kind.cast(new RowCounts(statistics));
    }
    if (kind == BuiltInMetadata.Selectivity.Handler.class) {
      return kind.cast(new Selectivities(statistics));
    }
    MetadataHandler<?> known = SHARED.get(kind);
    return kind.cast(
        known != null
            ? known
            : SHARED.computeIfAbsent(
                kind,
                _ ->
                    new ProxyingMetadataHandlerProvider(DefaultRelMetadataProvider.INSTANCE)
                        .handler(kind)));
  }

  /// Tells only one row from many. Calcite's own bound is wrong for grouping sets.
  private static Double mostRows(RelNode node, RelMetadataQuery query) {
    return Boolean.TRUE.equals(query.areColumnsUnique(node, ImmutableBitSet.of()))
        ? 1.0
        : Double.POSITIVE_INFINITY;
  }
}
