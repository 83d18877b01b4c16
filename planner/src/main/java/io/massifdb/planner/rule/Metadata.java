package io.massifdb.planner.rule;

import io.massifdb.kvapi.admission.Work;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.calcite.plan.RelOptPredicateList;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.metadata.BuiltInMetadata;
import org.apache.calcite.rel.metadata.ChainedRelMetadataProvider;
import org.apache.calcite.rel.metadata.DefaultRelMetadataProvider;
import org.apache.calcite.rel.metadata.MetadataDef;
import org.apache.calcite.rel.metadata.MetadataHandler;
import org.apache.calcite.rel.metadata.ProxyingMetadataHandlerProvider;
import org.apache.calcite.rel.metadata.ReflectiveRelMetadataProvider;
import org.apache.calcite.rel.metadata.RelMetadataProvider;
import org.apache.calcite.rel.metadata.RelMetadataQuery;
import org.jspecify.annotations.Nullable;

/// What Calcite's rewrites may ask about algebra.
///
/// Calcite would compile its handlers with Janino at first use, which costs a second and the CPU of
/// many plans; we ask it for very little, so they are called by reflection. Nothing is told about
/// predicates that hold: Calcite simplifies those with casts and arithmetic of its own, which knows
/// our types not at all or, worse, wrongly.
public final class Metadata {
  private static final RelMetadataProvider PROVIDER =
      ChainedRelMetadataProvider.of(
          List.of(
              ReflectiveRelMetadataProvider.reflectiveSource(
                  new NoPredicates(), BuiltInMetadata.Predicates.Handler.class),
              ReflectiveRelMetadataProvider.reflectiveSource(
                  new GroupCounts(), BuiltInMetadata.MaxRowCount.Handler.class),
              DefaultRelMetadataProvider.INSTANCE));

  /// Calcite asks for thirty handlers whenever a tree has changed. They have no state.
  private static final Map<Class<?>, MetadataHandler<?>> HANDLERS = new ConcurrentHashMap<>();

  private Metadata() {}

  public static RelMetadataQuery query() {
    Work.checkpoint();
    return new RelMetadataQuery(Metadata::handler);
  }

  private static <H extends MetadataHandler<?>> H handler(Class<H> kind) {
    return kind.cast(
        HANDLERS.computeIfAbsent(
            kind, _ -> new ProxyingMetadataHandlerProvider(PROVIDER).handler(kind)));
  }

  /// Called by reflection, hence public.
  public static final class NoPredicates implements MetadataHandler<BuiltInMetadata.Predicates> {
    private NoPredicates() {}

    @Override
    public MetadataDef<BuiltInMetadata.Predicates> getDef() {
      return BuiltInMetadata.Predicates.DEF;
    }

    @SuppressWarnings("unused") // as the handler's interface has it
    public RelOptPredicateList getPredicates(RelNode node, RelMetadataQuery query) {
      return RelOptPredicateList.EMPTY;
    }
  }

  /// For Calcite, GROUPING SETS have no rows when their input has none; but the empty set has one.
  /// Called by reflection, hence public.
  public static final class GroupCounts implements MetadataHandler<BuiltInMetadata.MaxRowCount> {
    private GroupCounts() {}

    @Override
    public MetadataDef<BuiltInMetadata.MaxRowCount> getDef() {
      return BuiltInMetadata.MaxRowCount.DEF;
    }

    @SuppressWarnings("unused") // as the handler's interface has it
    public @Nullable Double getMaxRowCount(Aggregate aggregate, RelMetadataQuery query) {
      if (aggregate.getGroupSet().isEmpty()) {
        return 1.0;
      }
      Double rows = query.getMaxRowCount(aggregate.getInput());
      return rows == null ? null : Math.max(1, rows) * aggregate.getGroupSets().size();
    }
  }
}
