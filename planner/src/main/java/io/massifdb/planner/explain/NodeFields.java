package io.massifdb.planner.explain;

import io.massifdb.catalog.layout.IndexLayout;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.tree.RoutineFunctions;
import io.massifdb.planner.cost.Cost;
import io.massifdb.planner.plan.PhysicalPlan;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Describes plan nodes for the structured formats. A field has PostgreSQL's name where it has the
/// same meaning.
final class NodeFields {
  private final boolean estimates;
  private final @Nullable Function<PhysicalPlan, Cost> costs;

  NodeFields(boolean estimates, @Nullable Function<PhysicalPlan, Cost> costs) {
    this.estimates = estimates;
    this.costs = costs;
  }

  Field.Group of(ExplainNode node) {
    Field.Group fields =
        new Field.Group().add("Node Type", node.type()).add("Description", node.title());
    addObject(node.plan(), fields);
    if (estimates && costs != null) {
      Cost cost = costs.apply(node.plan());
      fields.add("Startup Cost", cost(cost.startup())).add("Total Cost", cost(cost.total()));
    }
    if (estimates) {
      fields.add("Plan Rows", Math.round(node.estimatedRows()));
    }
    NodeRun run = node.run();
    if (run != null) {
      addRun(run, fields);
    }
    node.properties().forEach(it -> fields.add(it.name(), value(it)));
    if (!node.children().isEmpty()) {
      fields.add("Plans", new Field.Groups("Plan", Each.map(node.children(), this::of)));
    }
    return fields;
  }

  private static void addObject(PhysicalPlan plan, Field.Group fields) {
    switch (plan) {
      case PhysicalPlan.IndexScan scan -> {
        fields.add("Scan Direction", scan.reverse() ? "Backward" : "Forward");
        if (!scan.index().primary() || !scan.spans().isAll()) {
          fields.add("Index Name", scan.index().name());
        }
        fields.add("Relation Name", scan.tableName());
      }
      case PhysicalPlan.PointGet get -> addIndex(get.index(), get.tableName(), fields);
      case PhysicalPlan.KeyLookup lookup -> addIndex(lookup.index(), lookup.tableName(), fields);
      case PhysicalPlan.LookupJoin join ->
          addIndex(join.entries().index(), join.entries().tableName(), fields);
      case PhysicalPlan.VectorScan scan -> addIndex(scan.index(), scan.table().tableName(), fields);
      case PhysicalPlan.InvertedScan scan -> fields.add("Relation Name", scan.table().tableName());
      case PhysicalPlan.FunctionScan scan ->
          fields.add("Function Name", RoutineFunctions.shownName(scan.function()));
      case PhysicalPlan.CteScan scan -> fields.add("CTE Name", scan.name());
      case PhysicalPlan.PartitionedWrite write -> addObject(write.statement(), fields);
      case PhysicalPlan.Insert insert -> addChange("Insert", insert, fields);
      case PhysicalPlan.Update update -> addChange("Update", update, fields);
      case PhysicalPlan.Delete delete -> addChange("Delete", delete, fields);
      default -> {}
    }
  }

  private static void addIndex(IndexLayout index, String table, Field.Group fields) {
    fields.add("Index Name", index.name()).add("Relation Name", table);
  }

  private static void addChange(
      String operation, PhysicalPlan.Mutation change, Field.Group fields) {
    fields.add("Operation", operation).add("Relation Name", change.table().name());
  }

  /// Times and rows are those of a loop on average.
  private static void addRun(NodeRun run, Field.Group fields) {
    double loops = Math.max(1, run.loops());
    Traffic traffic = run.traffic();
    List<Field> nodes =
        traffic.nodes().stream()
            .<Field>map(it -> new Field.Literal(Integer.toString(it.value())))
            .toList();
    fields
        .addMillis("Actual Startup Time", run.nanosToFirst() / loops)
        .addMillis("Actual Total Time", run.nanos() / loops)
        .add("Actual Rows", Math.round(run.rows() / loops))
        .add("Actual Loops", run.loops())
        .add("Requests", traffic.requests())
        .add("Retries", traffic.retries())
        .add("Bytes", traffic.bytes())
        .add("Ranges", traffic.ranges())
        .add("Nodes", new Field.Values(nodes))
        .addMillis("Lock Wait Time", (double) traffic.waits().lockNanos())
        .addMillis("Consensus Wait Time", (double) traffic.waits().consensusNanos())
        .addMillis("Oracle Wait Time", (double) traffic.waits().oracleNanos());
    if (run.spilledBytes() > 0) {
      fields.add("Disk Usage", run.spilledBytes() / 1024);
    }
  }

  private static Field cost(double cost) {
    return new Field.Literal(String.format(Locale.ROOT, "%.2f", Math.min(cost, Double.MAX_VALUE)));
  }

  private static Field value(ExplainNode.Property property) {
    if (!property.items().isEmpty()) {
      return new Field.Values(Each.map(property.items(), Field.Text::new));
    }
    return property.text().isEmpty() ? new Field.Literal("true") : new Field.Text(property.text());
  }
}
