package io.massifdb.ddl.definition;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.Definition;
import io.massifdb.catalog.dependency.StoredText;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.TypeDescriptor;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.sqlfrontend.deparse.Deparser;
import io.massifdb.sqlfrontend.deparse.Style;
import io.massifdb.sqlfrontend.parser.SqlParser;
import io.massifdb.sqlfrontend.tree.Expr;
import java.util.List;
import java.util.function.Function;

/// Converts the texts of views, defaults, checks and index expressions to their stored form, in
/// which names are resolved.
public final class Definitions {
  private Definitions() {}

  /// Resolves the table's definitions in the context's catalog, which need not contain the table
  /// yet.
  public static TableDescriptor resolved(TableDescriptor table, DdlContext context) {
    Deparser deparser = context.deparser();
    return (TableDescriptor)
        Definition.rewritten(
            table, it -> StoredText.isResolved(it.text()) ? it.text() : deparser.stored(it));
  }

  /// Resolves the expressions that a DDL step has stored in tables as the user wrote them.
  ///
  /// @param context the context before the step
  public static SchemaChange resolveChanged(SchemaChange change, DdlContext context) {
    CatalogSnapshot catalog = change.catalog();
    Deparser deparser = context.with(catalog).deparser();
    for (TableDescriptor table : change.catalog().tablesChangedSince(context.catalog())) {
      // A text that was already unresolved comes from an earlier release and could not be migrated.
      List<Definition> old =
          context.catalog().table(table.id()).map(Definition::of).orElse(List.of());
      TableDescriptor settled =
          (TableDescriptor)
              Definition.rewritten(
                  table,
                  it ->
                      StoredText.isResolved(it.text())
                              || old.stream().anyMatch(before -> isSame(before, it))
                          ? it.text()
                          : deparser.stored(it));
      if (!settled.equals(table)) {
        catalog = catalog.with(withoutNullDefaults(settled));
      }
    }
    return change.then(SchemaChange.of(catalog));
  }

  private static boolean isSame(Definition first, Definition second) {
    return first.text().equals(second.text())
        && (first.kind() == Definition.Kind.CHECK || first.number() == second.number());
  }

  /// As in PostgreSQL, DEFAULT NULL means no default, unless the column's type needs a conversion
  /// of it.
  private static TableDescriptor withoutNullDefaults(TableDescriptor table) {
    TableDescriptor result = table;
    for (ColumnDescriptor column : table.columns()) {
      String text = column.defaultSql();
      if (!column.isGenerated()
          && text != null
          && StoredText.isResolved(text)
          && column.type().equals(column.type().withoutModifiers())
          && SqlParser.parseExpression(text).node() instanceof Expr.Cast cast
          && cast.operand() instanceof Expr.Literal literal
          && literal.kind() == Expr.Literal.Kind.NULL) {
        result = result.withColumn(column.id(), it -> it.withDefault(null));
      }
    }
    return result;
  }

  /// Returns a definition with names in place of its references, so that it can be resolved against
  /// other columns.
  public static String byName(Definition definition, DdlContext context) {
    return context.deparser().shown(definition, Style.PLAIN);
  }

  /// Updates the definitions that refer to a sequence whose id has changed.
  public static CatalogSnapshot withSequenceRenumbered(
      long from, long to, CatalogSnapshot catalog) {
    CatalogSnapshot result = catalog;
    for (Definition dependent : catalog.dependents(from)) {
      Relation owner = result.relation(dependent.owner().id()).orElseThrow();
      result = rewritten(owner, it -> StoredText.moved(it.text(), from, to), result);
    }
    return result;
  }

  /// Rewrites the owner's definitions. For a domain it also updates the copies in columns of that
  /// type.
  public static CatalogSnapshot rewritten(
      Relation owner, Function<Definition, String> change, CatalogSnapshot catalog) {
    Relation changed = Definition.rewritten(owner, change);
    if (changed.equals(owner)) {
      return catalog;
    }
    return owner instanceof TypeDescriptor domain
        ? TypeUses.redefined(domain, ((TypeDescriptor) changed).type(), catalog)
        : catalog.with((Relation) changed.withVersion(owner.version() + 1));
  }
}
