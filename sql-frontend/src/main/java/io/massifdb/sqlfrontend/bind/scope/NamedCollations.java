package io.massifdb.sqlfrontend.bind.scope;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.Definition;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.name.CatalogCollations;
import io.massifdb.expression.collation.BuiltInCollations;
import io.massifdb.expression.collation.Collation;
import io.massifdb.sqlfrontend.bind.context.BindContext;
import io.massifdb.sqlfrontend.parser.SqlParser;
import io.massifdb.sqlfrontend.tree.Expr;
import io.massifdb.sqlfrontend.tree.Trees;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The collations that a table's index expressions, generated columns and checks name by COLLATE.
/// The text of a definition holds no version of ICU, so the table records one for all of them.
public final class NamedCollations {
  private NamedCollations() {}

  /// Returns the names, other than those of code point order.
  public static Set<String> of(TableDescriptor table) {
    Set<String> names = new TreeSet<>();
    Definition.of(table).forEach(it -> names.addAll(of(it)));
    return names;
  }

  /// Empty for a definition whose results the table does not store or vouch for.
  public static Set<String> of(Definition definition) {
    Set<String> names = new TreeSet<>();
    if (isStored(definition) && definition.text().toLowerCase(Locale.ROOT).contains("collate")) {
      Trees.forEach(
          SqlParser.parseExpression(definition.text()).node(),
          node -> {
            if (node instanceof Expr.Collate it
                && !BuiltInCollations.isByCodePoints(it.collation())) {
              names.add(it.collation());
            }
          });
    }
    return names;
  }

  private static boolean isStored(Definition definition) {
    Definition.Kind kind = definition.kind();
    return kind == Definition.Kind.INDEXED
        || kind == Definition.Kind.GENERATED
        || kind == Definition.Kind.CHECK;
  }

  /// Returns all names for which the table records its version: also those in the routines that its
  /// definitions call.
  public static Set<String> withRoutines(TableDescriptor table, CatalogSnapshot catalog) {
    Set<String> names = of(table);
    for (Definition definition : Definition.of(table)) {
      if (isStored(definition)) {
        names.addAll(RoutineCollations.of(definition, catalog));
      }
    }
    return names;
  }

  /// Whether another ICU than this node's computed the table's definitions.
  public static boolean areStale(TableDescriptor table, CatalogSnapshot catalog) {
    return !table.properties().collationVersion().equals(Collation.actualVersion())
        && !withRoutines(table, catalog).isEmpty();
  }

  /// Looks up the name of a COLLATE clause; 42704 when there is no such collation.
  public static Collation resolve(Expr.Collate clause, BindContext context) {
    CatalogCollations known = new CatalogCollations(context.catalog(), context.databaseId());
    Collation written = Collation.named(clause.name());
    return clause.stored()
        ? known.resolveStored(written)
        : known.resolve(written, context.searchPath());
  }

  /// Returns the collation that a COLLATE clause means in the scope. In a table's own definition it
  /// has the table's version, so that no other ICU extends the table's indexes, and no query of
  /// another ICU matches their expressions.
  public static Collation meant(Collation collation, Scope scope) {
    TableDescriptor table = definingTable(scope);
    return table == null || collation.isByCodePoints() || of(table).isEmpty()
        ? collation
        : collation.withVersion(table.properties().collationVersion());
  }

  /// Returns a collation that the routine names, with the table's version, if the scope is a
  /// definition that another ICU computed. The routine itself would follow this node's ICU.
  public static @Nullable Collation staleIn(RoutineDescriptor routine, Scope scope) {
    TableDescriptor table = definingTable(scope);
    CatalogSnapshot catalog = scope.binding().context().catalog();
    if (table == null || !areStale(table, catalog)) {
      return null;
    }
    return RoutineCollations.of(List.of(routine), catalog).stream()
        .flatMap(name -> Stream.ofNullable(BuiltInCollations.find(name)))
        .map(it -> it.withVersion(table.properties().collationVersion()))
        .findFirst()
        .orElse(null);
  }

  private static @Nullable TableDescriptor definingTable(Scope scope) {
    List<RangeEntry> entries = scope.names().entries();
    boolean ofTable = scope.clause() == Clause.GENERATED || scope.clause() == Clause.CHECK;
    return ofTable && entries.size() == 1 ? entries.getFirst().table() : null;
  }
}
