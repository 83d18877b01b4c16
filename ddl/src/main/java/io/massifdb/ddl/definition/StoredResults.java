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
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// Finds the tables whose contents follow from [VersionedFunctions], called directly or through
/// routines. It goes by names, so it also finds a power of floats, which no version changes.
public final class StoredResults {
  private static final String QUOTING = "quote_ident";

  /// Literals and comments. A pattern for a search often has `^`, and a comment an apostrophe.
  private static final Pattern WITHOUT_CALLS = Pattern.compile("(?s)'[^']*'|--[^\\n]*|/\\*.*?\\*/");

  private static final Pattern WORD = Pattern.compile("[\\p{L}\\p{N}_$]+|\\^");

  private final CatalogSnapshot catalog;

  /// The routines that call such a function, by their ids and by their names in lower case.
  private final Set<Long> callerIds = new HashSet<>();

  private final Set<String> callerNames = new HashSet<>();

  private StoredResults(CatalogSnapshot catalog) {
    this.catalog = catalog;
    findCallers();
  }

  /// Checks relations that were filled at another version than the catalog's.
  ///
  /// @return a warning for each stored column and check that may not hold for its rows any more
  /// @throws SqlException 55000 for an index or a partition key, whose searches would miss rows
  public static List<String> check(
      Collection<Relation> relations, CatalogSnapshot catalog, String hint) {
    StoredResults results = new StoredResults(catalog);
    List<String> searched = new ArrayList<>();
    List<String> warnings = new ArrayList<>();
    for (Relation relation : relations) {
      if (relation instanceof TableDescriptor table) {
        results.sort(table, searched, warnings);
      }
    }
    if (!searched.isEmpty()) {
      throw new SqlException(
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
          "some indexes or partition keys hold results of quote_ident or of a power, which the"
              + " version changes",
          VersionMisfits.listed(searched.stream().distinct().toList()),
          hint);
    }
    return warnings;
  }

  private void sort(TableDescriptor table, List<String> searched, List<String> warnings) {
    String of = " of " + VersionMisfits.describe(table, catalog);
    String why = of + " uses quote_ident or a power, which the version changes; ";
    for (Definition definition : Definition.of(table)) {
      int number = definition.number();
      switch (definition.kind()) {
        case INDEXED -> {
          if (isVersioned(definition)) {
            List<IndexDescriptor> indexes = Each.filter(table.indexes(), it -> it.uses(number));
            indexes.forEach(it -> searched.add("index " + it.name() + of));
            // The only other user of a hidden column is a partition key.
            if (indexes.isEmpty()) {
              searched.add("the partition key" + of);
            }
          }
        }
        case GENERATED -> {
          ColumnDescriptor column = table.column(number);
          if (column.isStored() && isVersioned(definition)) {
            warnings.add("column " + column.name() + why + "compute it again with SET EXPRESSION");
          }
        }
        case CHECK -> {
          if (isVersioned(definition)) {
            String name = table.checks().get(number).name();
            warnings.add("constraint " + name + why + "run CHECK TABLE");
          }
        }
        default -> {}
      }
    }
  }

  private boolean isVersioned(Definition definition) {
    return refersToCaller(definition.text())
        || DefinitionTree.any(
            definition,
            it ->
                switch (it) {
                  case Expr.Call call -> isVersioned(call.simpleName());
                  case Expr.Operator operator -> isVersioned(operator.symbol());
                  default -> false;
                });
  }

  private static boolean isVersioned(String name) {
    return name.equals(QUOTING) || VersionedFunctions.POWERS.contains(name);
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
                || Each.any(words(routine), it -> isVersioned(it) || callerNames.contains(it)))) {
          callerIds.add(routine.id());
          callerNames.add(routine.name().toLowerCase(Locale.ROOT));
        }
      }
    } while (callerIds.size() > known);
  }

  private static List<String> words(RoutineDescriptor routine) {
    String code = WITHOUT_CALLS.matcher(routine.body().source()).replaceAll(" ");
    return WORD.matcher(code.toLowerCase(Locale.ROOT)).results().map(MatchResult::group).toList();
  }
}
