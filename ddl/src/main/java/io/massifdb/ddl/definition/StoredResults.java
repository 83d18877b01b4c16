package io.massifdb.ddl.definition;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.Definition;
import io.massifdb.catalog.dependency.StoredText;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.VersionedFunctions;
import io.massifdb.expression.collect.Each;
import io.massifdb.sqlfrontend.deparse.DefinitionTree;
import io.massifdb.sqlfrontend.tree.Expr;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// Finds the parts of tables whose contents follow from certain functions, called directly or
/// through routines. It goes by names, so it finds all overloads.
public final class StoredResults {
  /// @param searched whether it is an index or a partition key, whose searches would miss rows
  /// @param repair what brings it in line with the function's present results
  record Use(String object, boolean searched, String repair) {}

  /// Literals and comments. A pattern for a search often has `^`, and a comment an apostrophe.
  private static final Pattern WITHOUT_CALLS = Pattern.compile("(?s)'[^']*'|--[^\\n]*|/\\*.*?\\*/");

  private static final Pattern WORD = Pattern.compile("[\\p{L}\\p{N}_$]+|\\^");

  private final Set<String> functions;
  private final Predicate<String> concerns;
  private final CatalogSnapshot catalog;
  private final List<Use> uses = new ArrayList<>();

  /// The routines that call such a function, by their ids and by their names in lower case.
  private final Set<Long> callerIds = new HashSet<>();

  private final Set<String> callerNames = new HashSet<>();

  private StoredResults(
      Set<String> functions, Predicate<String> concerns, CatalogSnapshot catalog) {
    this.functions = functions;
    this.concerns = concerns;
    this.catalog = catalog;
    findCallers();
  }

  static List<Use> of(
      Set<String> functions, Collection<Relation> relations, CatalogSnapshot catalog) {
    return of(functions, _ -> true, relations, catalog);
  }

  /// @param concerns whether the calls in the text of a definition or a routine count
  static List<Use> of(
      Set<String> functions,
      Predicate<String> concerns,
      Collection<Relation> relations,
      CatalogSnapshot catalog) {
    StoredResults results = new StoredResults(functions, concerns, catalog);
    for (Relation relation : relations) {
      if (relation instanceof TableDescriptor table) {
        results.search(table);
      }
    }
    return results.uses.stream().distinct().toList();
  }

  /// Checks relations that were filled at another version than the catalog's, whose key words
  /// `quote_ident` follows ([VersionedFunctions]).
  ///
  /// @return a warning for each stored column and check that may not hold for its rows any more
  /// @throws SqlException 55000 for an index or a partition key, whose searches would miss rows
  public static List<String> check(
      Collection<Relation> relations, CatalogSnapshot catalog, String hint) {
    List<Use> uses = of(Set.of("quote_ident"), relations, catalog);
    List<String> searched = Each.map(Each.filter(uses, Use::searched), Use::object);
    if (!searched.isEmpty()) {
      throw new SqlException(
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
          "some indexes or partition keys hold results of quote_ident, which the version changes",
          VersionMisfits.listed(searched),
          hint);
    }
    return Each.map(
        uses, it -> it.object() + " uses quote_ident, which the version changes; " + it.repair());
  }

  private void search(TableDescriptor table) {
    String of = " of " + VersionMisfits.describe(table, catalog);
    for (Definition definition : Definition.of(table)) {
      int number = definition.number();
      switch (definition.kind()) {
        case INDEXED -> {
          if (callsOne(definition)) {
            List<IndexDescriptor> indexes = Each.filter(table.indexes(), it -> it.uses(number));
            indexes.forEach(
                it -> uses.add(new Use("index " + it.name() + of, true, "run REINDEX")));
            // The only other user of a hidden column is a partition key.
            if (indexes.isEmpty()) {
              uses.add(new Use("the partition key" + of, true, "copy its rows into a new table"));
            }
          }
        }
        case GENERATED -> {
          ColumnDescriptor column = table.column(number);
          if (column.isStored() && callsOne(definition)) {
            uses.add(
                new Use(
                    "column " + column.name() + of, false, "compute it again with SET EXPRESSION"));
          }
        }
        case CHECK -> {
          if (callsOne(definition)) {
            String name = table.checks().get(number).name();
            uses.add(new Use("constraint " + name + of, false, "run CHECK TABLE"));
          }
        }
        default -> {}
      }
    }
  }

  private boolean callsOne(Definition definition) {
    return refersToCaller(definition.text())
        || DefinitionTree.any(
            definition,
            it ->
                switch (it) {
                  case Expr.Call call -> counts(call.simpleName(), definition.text());
                  case Expr.Operator operator -> counts(operator.symbol(), definition.text());
                  default -> false;
                });
  }

  private boolean counts(String function, String text) {
    return functions.contains(function) && concerns.test(text);
  }

  private boolean refersToCaller(String text) {
    return Each.any(StoredText.references(text), it -> callerIds.contains(it.objectId()));
  }

  /// A body that is a string has no references, so its words stand in for them.
  private void findCallers() {
    int known;
    do {
      known = callerIds.size();
      for (Relation relation : catalog.relations()) {
        if (relation instanceof RoutineDescriptor routine
            && !callerIds.contains(routine.id())
            && (refersToCaller(routine.body().source())
                || Each.any(
                    words(routine),
                    it -> counts(it, routine.body().source()) || callerNames.contains(it)))) {
          callerIds.add(routine.id());
          callerNames.add(routine.name().toLowerCase(Locale.ROOT));
        }
      }
    } while (callerIds.size() > known);
  }

  private static List<String> words(RoutineDescriptor routine) {
    return WORD.matcher(code(routine).toLowerCase(Locale.ROOT))
        .results()
        .map(MatchResult::group)
        .toList();
  }

  /// The body without its literals and comments.
  static String code(RoutineDescriptor routine) {
    return WITHOUT_CALLS.matcher(routine.body().source()).replaceAll(" ");
  }
}
