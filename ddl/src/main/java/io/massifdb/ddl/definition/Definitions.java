package io.massifdb.ddl.definition;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.Definition;
import io.massifdb.catalog.dependency.StoredText;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.TypeDescriptor;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.kvapi.FormatFeature;
import io.massifdb.sqlfrontend.deparse.Deparser;
import io.massifdb.sqlfrontend.deparse.Style;
import io.massifdb.sqlfrontend.parser.SqlParser;
import io.massifdb.sqlfrontend.tree.Expr;
import java.util.List;
import java.util.function.Function;

/** Keeps the texts of views, defaults, checks and index expressions in their stored form. */
public final class Definitions {
  private Definitions() {}

  /** With its definitions resolved under the context's catalog, which need not hold it yet. */
  public static TableDescriptor resolved(TableDescriptor table, DdlContext context) {
    Deparser deparser = context.deparser();
    return (TableDescriptor)
        Definition.rewritten(
            table, it -> StoredText.isResolved(it.text()) ? it.text() : deparser.stored(it));
  }

  /**
   * Resolves the expressions that a step of DDL has put into tables as they were written.
   *
   * @param context before the step
   */
  public static SchemaChange settled(SchemaChange change, DdlContext context) {
    CatalogSnapshot catalog = change.catalog();
    Deparser deparser = context.with(catalog).deparser();
    for (TableDescriptor table : change.catalog().tablesChangedSince(context.catalog())) {
      // What was as written before is of an earlier release, and could not be resolved.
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

  /** As in PostgreSQL, DEFAULT NULL is no default unless a conversion stands above it. */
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

  /** A definition with names in place of its references, to be resolved over other columns. */
  public static String byName(Definition definition, DdlContext context) {
    return context.deparser().shown(definition, Style.PLAIN);
  }

  /** Resolves what an earlier release kept as written in the context's database. */
  public static CatalogSnapshot migrated(DdlContext context) {
    CatalogSnapshot catalog = context.catalog();
    for (Relation found : context.catalog().unresolved(context.databaseId())) {
      Relation owner = catalog.relation(found.id()).orElseThrow();
      if (owner instanceof RoutineDescriptor routine) {
        catalog = withResolvedBody(routine, context.with(catalog));
      } else {
        catalog = rewritten(owner, context.deparser()::migrated, catalog);
      }
    }
    return catalog;
  }

  private static CatalogSnapshot withResolvedBody(RoutineDescriptor routine, DdlContext context) {
    if (!context.values().isActive(FormatFeature.RESOLVED_BODIES)) {
      return context.catalog();
    }
    String text = context.deparser().migrated(Definition.bodyOf(routine));
    return StoredText.isResolved(text)
        ? context
            .catalog()
            .with(
                routine.withBody(routine.body().resolved(text)).withVersion(routine.version() + 1))
        : context.catalog();
  }

  /** After a sequence got another id. */
  public static CatalogSnapshot following(long from, long to, CatalogSnapshot catalog) {
    CatalogSnapshot result = catalog;
    for (Definition dependent : catalog.dependents(from)) {
      Relation owner = result.relation(dependent.owner().id()).orElseThrow();
      result = rewritten(owner, it -> StoredText.moved(it.text(), from, to), result);
    }
    return result;
  }

  /** With other texts for the owner's definitions; those of a domain are in its columns too. */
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
