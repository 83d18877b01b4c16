package io.massifdb.fuzzer.query;

import io.massifdb.fuzzer.cases.Case;
import io.massifdb.fuzzer.cases.Reducer;
import io.massifdb.fuzzer.cases.Tree;
import io.massifdb.fuzzer.compare.Comparison;
import io.massifdb.fuzzer.compare.Comparison.Verdict;
import io.massifdb.fuzzer.compare.KnownDifferences;
import io.massifdb.fuzzer.compare.Outcome;
import io.massifdb.fuzzer.compare.Server;
import io.massifdb.fuzzer.query.Metamorphosis.Question;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/// Asks MassifDB the same in two ways: the [Metamorphosis] of a case, and a generated query under
/// settings that choose other plans, which must not change its answer.
public final class SelfComparison implements AutoCloseable {
  private static final int ATTEMPTS = 300;

  /// Each takes a kind of plan away; together they leave little but nested loops over tables.
  private static final List<List<String>> PLANS =
      List.of(
          List.of("enable_hashjoin"),
          List.of("enable_mergejoin"),
          List.of("enable_lookupjoin"),
          List.of("enable_hashjoin", "enable_lookupjoin"),
          List.of("enable_indexscan"),
          List.of("enable_rowgoal"),
          List.of("enable_decorrelation"),
          List.of("enable_partialaggregate"),
          List.of("enable_flows"),
          List.of(
              "enable_hashjoin",
              "enable_mergejoin",
              "enable_lookupjoin",
              "enable_indexscan",
              "enable_decorrelation",
              "enable_partialaggregate"));

  private final Server server;

  public SelfComparison(Server server) {
    this.server = server;
  }

  /// Two answers that differ, with the statements that gave them.
  public record Finding(String name, String script, Outcome first, Outcome second, String kind) {}

  public void create(Tree.Listed schema, String timeZone) throws SQLException {
    server.clear(timeZone);
    schema.items().forEach(statement -> server.run(statement.text()));
    server.run("ANALYZE");
  }

  /// From now on queries run in flows wherever they can.
  public void spread(List<TableModel> tables) {
    tables.forEach(
        table -> server.run("ALTER TABLE " + table.name() + " SPLIT AT VALUES (3), (7)"));
    server.run("SET flow_min_rows = 0");
  }

  public Optional<Finding> metamorphosis(Metamorphosis way, Case parts) {
    return smallest(parts.statements().items().getFirst(), tree -> compare(way, parts, tree));
  }

  /// Returns a comparison's finding, with the smallest tree that still produces it.
  private static Optional<Finding> smallest(
      Tree tree, Function<Tree, Optional<Finding>> comparison) {
    return comparison
        .apply(tree)
        .map(found -> {
          Predicate<Tree> finds =
              smaller ->
                  comparison
                      .apply(smaller)
                      .filter(it -> it.kind().equals(found.kind()))
                      .isPresent();
          return comparison.apply(new Reducer(finds, ATTEMPTS).reduce(tree)).orElse(found);
        });
  }

  private Optional<Finding> compare(Metamorphosis way, Case parts, Tree tree) {
    Question question = way.ask(tree);
    return finding(
        way.name(),
        question.first() + ";\n" + question.second(),
        server.run(question.first()),
        server.run(question.second()),
        parts);
  }

  /// A query gives the same rows through a view, which is planned on its own and within another
  /// query.
  public Optional<Finding> throughView(Case query) {
    return smallest(query.statements(), tree -> throughView(query, tree.text()));
  }

  private Optional<Finding> throughView(Case query, String text) {
    if (text.contains(";")
        || server.run("CREATE VIEW seen AS " + text) instanceof Outcome.Failure) {
      return Optional.empty();
    }
    Outcome second = server.run("SELECT * FROM seen");
    server.run("DROP VIEW seen");
    return finding("through a view", text, server.run(text), second, query);
  }

  /// The query under one of the sets of settings.
  public Optional<Finding> plans(int choice, Case query) {
    List<String> without = PLANS.get(choice % PLANS.size());
    return smallest(query.statements(), tree -> compare(without, query, tree));
  }

  private Optional<Finding> compare(List<String> without, Case query, Tree tree) {
    Outcome first = server.run(tree.text());
    without.forEach(setting -> server.run("SET " + setting + " = off"));
    Outcome second = server.run(tree.text());
    without.forEach(setting -> server.run("RESET " + setting));
    return finding("without " + String.join(", ", without), tree.text(), first, second, query);
  }

  private static Optional<Finding> finding(
      String name, String script, Outcome first, Outcome second, Case tested) {
    Verdict verdict = Comparison.compare(first, second, false, tested);
    boolean known =
        KnownDifferences.name(script, first, second).isPresent()
            || KnownDifferences.name(script, second, first).isPresent();
    return verdict instanceof Verdict.Different different && !known
        ? Optional.of(new Finding(name, script + ";\n", first, second, different.kind()))
        : Optional.empty();
  }

  @Override
  public void close() {
    server.close();
  }
}
