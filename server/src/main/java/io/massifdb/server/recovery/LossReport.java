package io.massifdb.server.recovery;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.catalog.descriptor.SequenceDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.name.CatalogNames;
import io.massifdb.catalog.privilege.Rights;
import io.massifdb.cluster.recovery.RecoveryPlan;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.codec.StorageId;
import io.massifdb.expression.text.Quoting;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Keys;
import io.massifdb.kvapi.NodeDescriptor;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeDescriptor;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.rangestore.recovery.RangePlan;
import io.massifdb.rangestore.recovery.SurveyedReplica;
import io.massifdb.rangestore.recovery.UnfinishedTransaction;
import io.massifdb.sqlengine.state.sequence.SequenceSkip;
import io.massifdb.systemcatalog.database.KeyNames;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/// A plan in words: what is done, what may have been lost, and what to run afterwards.
public final class LossReport {
  private final RecoveryPlan plan;
  private final CatalogSnapshot catalog;
  private final KeyNames names;
  private final List<RangePlan.Part> doubtful;
  private final StringBuilder text = new StringBuilder();

  /// The statements to run, by database.
  private final Map<String, Set<String>> statements = new TreeMap<>();

  private LossReport(RecoveryPlan plan) {
    this.plan = plan;
    this.catalog = CatalogRecovery.catalog(plan);
    this.names = new KeyNames(Rights.of(catalog, "", true), EvaluationContext.NONE);
    this.doubtful = plan.ranges().parts().stream().filter(part -> !part.complete()).toList();
  }

  public static String of(RecoveryPlan plan) {
    LossReport report = new LossReport(plan);
    report.head();
    plan.ranges().parts().stream().filter(part -> part.next() != null).forEach(report::range);
    report.transactions();
    report.afterwards();
    return report.text.toString();
  }

  private void line(String line) {
    text.append(line).append('\n');
  }

  private void head() {
    List<NodeId> lost =
        plan.members().stream()
            .map(NodeDescriptor::id)
            .filter(node -> !plan.survivors().contains(node))
            .toList();
    List<RangePlan.Part> parts = plan.ranges().parts();
    line("Cluster %s goes on as cluster %s.".formatted(plan.oldClusterId(), plan.newClusterId()));
    line("Surviving nodes: " + plan.survivors());
    line("Lost nodes, which can never come back: " + lost);
    line(
        "Ranges: %d are left as they are, %d may have lost writes, %d have no survivor."
            .formatted(
                parts.stream().filter(part -> part.next() == null).count(),
                doubtful.stream().filter(part -> part.source() != null).count(),
                doubtful.stream().filter(part -> part.source() == null).count()));
  }

  private void range(RangePlan.Part part) {
    RangeDescriptor next = Objects.requireNonNull(part.next());
    SurveyedReplica source = part.source();
    line("");
    String name = "Range %d %s".formatted(next.id().value(), part.span());
    if (source == null) {
      line(name + " has NO SURVIVOR and begins empty. Lost:");
    } else {
      line(
          "%s goes on from node %d (range %d, log index %d)."
              .formatted(
                  name,
                  source.node().value(),
                  source.range().value(),
                  source.tail().usableIndex()));
      line(
          part.complete()
              ? "  Nothing is lost."
              : "  Writes " + since(part.span(), source) + " may be lost:");
    }
    if (!part.complete()) {
      contents(part.span()).forEach(content -> line("    " + content));
    }
  }

  /// An intent may belong to a committed transaction whose record is already gone.
  private static String since(KeySpan span, SurveyedReplica source) {
    Timestamp complete = source.closed();
    for (UnfinishedTransaction transaction : source.unfinished()) {
      if (transaction.touches(span)) {
        complete = Timestamp.min(complete, transaction.at().minusMillis(1));
      }
    }
    return complete.millis() == 0 ? "of any time" : "after " + time(complete);
  }

  private static String time(Timestamp timestamp) {
    return Instant.ofEpochMilli(timestamp.millis()).toString();
  }

  private List<String> contents(KeySpan span) {
    List<String> contents = new ArrayList<>();
    if (span.start().compareTo(Keys.DIRECTORY_START) < 0) {
      contents.add("cluster settings, statistics, replication slots and holds on history");
      contents.add(
          "the positions of sequences: each skips up to " + SequenceSkip.VALUES + " values");
      catalog.relations().forEach(this::checkSequence);
    } else if (span.start().compareTo(Keys.CATALOG_START) < 0) {
      contents.add("the directory of ranges, which the ranges write again");
    } else if (span.start().compareTo(Keys.TABLES_START) < 0) {
      contents.add("schema changes, roles, passwords, privileges, jobs and notifications");
    }
    for (TableDescriptor table : names.tables(span)) {
      for (IndexDescriptor index : table.allIndexes()) {
        if (KeyNames.span(table, index).overlaps(span)) {
          contents.add(keys(table, index, span));
        }
      }
      check(table);
      catalog.referencing(table.id()).forEach(this::check);
    }
    for (DatabaseDescriptor database : catalog.databases()) {
      if (StorageId.ungrouped(database.id()).span().overlaps(span)) {
        contents.add("the large objects of database " + database.name() + ", if it has any");
      }
    }
    return contents.isEmpty() ? List.of("no table that the catalog knows") : contents;
  }

  private String keys(TableDescriptor table, IndexDescriptor index, KeySpan span) {
    String from = names.values(table, index, span.start());
    String to = names.values(table, index, span.end());
    return "table %s, %s:%s"
        .formatted(
            fullName(table),
            index.id() == table.primary().id() ? "rows" : "index " + index.name(),
            from == null && to == null
                ? " all keys"
                : " keys"
                    + (from == null ? "" : " from " + from)
                    + (to == null ? "" : " below " + to));
  }

  private String fullName(TableDescriptor table) {
    return names.database(table) + "." + names.name(table);
  }

  private void transactions() {
    Map<Long, Set<String>> tables = new TreeMap<>();
    for (RangePlan.Part part : plan.ranges().parts()) {
      SurveyedReplica source = part.source();
      for (UnfinishedTransaction it :
          source == null ? List.<UnfinishedTransaction>of() : source.unfinished()) {
        if (it.touches(part.span())
            && doubtful.stream().anyMatch(lost -> it.touches(lost.span()))) {
          Set<String> written =
              tables.computeIfAbsent(it.id().begin().value(), _ -> new TreeSet<>());
          for (KeySpan span :
              Stream.concat(it.writes().stream(), Stream.of(KeySpan.of(it.anchor()))).toList()) {
            if (span.start().compareTo(Keys.TABLES_START) < 0) {
              written.add("the catalog");
            }
            for (TableDescriptor table : names.tables(span)) {
              written.add(fullName(table));
              check(table);
            }
          }
        }
      }
    }
    line("");
    line("A transaction that wrote to one of these ranges after its time, and to another range,");
    line(
        "may be half there. Of such transactions the survivors know "
            + tables.size()
            + " that had not finished:");
    tables.forEach((begin, written) ->
        line(
            "  begun at %s (%s), writing %s"
                .formatted(time(new Timestamp(begin)), new Timestamp(begin), written)));
  }

  private void check(TableDescriptor table) {
    run(table, "CHECK TABLE " + quoted(table) + ";");
  }

  /// The sequence's skip is only a guess, so suggest setting it from the owning column.
  private void checkSequence(Relation relation) {
    if (relation instanceof SequenceDescriptor sequence) {
      if (sequence.ownerTableId() == 0) {
        run(
            sequence,
            "-- No column owns sequence %s: use setval to move it past the values in use."
                .formatted(quoted(sequence).replaceAll("[\\r\\n]", " ")));
      }
      catalog
          .table(sequence.ownerTableId())
          .ifPresent(table ->
              table.columns().stream()
                  .filter(column -> column.id() == sequence.ownerColumnId())
                  .forEach(column -> {
                    String name = Quoting.literal(quoted(sequence));
                    boolean up = sequence.increment() > 0;
                    run(
                        table,
                        "SELECT setval(%s, %s(nextval(%s), %s(%s))) FROM %s;"
                            .formatted(
                                name,
                                up ? "greatest" : "least",
                                name,
                                up ? "max" : "min",
                                Quoting.identifier(column.name()),
                                quoted(table)));
                  }));
    }
  }

  private String schema(Relation relation) {
    return catalog.schema(relation.schemaId()).map(SchemaDescriptor::name).orElse("");
  }

  private String quoted(Relation relation) {
    return Quoting.identifier(schema(relation)) + "." + Quoting.identifier(relation.name());
  }

  private void run(Relation relation, String statement) {
    if (!CatalogNames.isTemporary(schema(relation))) {
      statements
          .computeIfAbsent(String.valueOf(names.database(relation)), _ -> new TreeSet<>())
          .add(statement);
    }
  }

  private void afterwards() {
    line("");
    line(
        "Afterwards start the survivors, add nodes with empty directories, and take a full"
            + " backup.");
    statements.forEach((database, all) -> {
      line("Before applications write, run in database " + database + ":");
      all.forEach(statement -> line("  " + statement));
    });
  }
}
