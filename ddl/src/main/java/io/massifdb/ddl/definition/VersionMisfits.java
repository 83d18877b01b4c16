package io.massifdb.ddl.definition;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.Definition;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.Descriptor;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.descriptor.SequenceDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.TypeDescriptor;
import io.massifdb.catalog.routine.RoutineParameter;
import io.massifdb.expression.PostgresVersion;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.RowType;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.bind.context.BindContext;
import io.massifdb.sqlfrontend.deparse.Deparser;
import io.massifdb.systemcatalog.database.RelationView;
import io.massifdb.systemcatalog.database.SystemRelationViews;
import io.massifdb.systemcatalog.listing.ListedRelations;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds the objects that rely on a system table as another version of PostgreSQL has it. They keep
/// a cluster from moving up, and a backup from being restored into a cluster of the other version.
public final class VersionMisfits {
  private static final int NAMED_MAX = 20;

  private VersionMisfits() {}

  /// Returns the catalog in which the routines among `relations` have the row types of its version.
  ///
  /// @throws SqlException 55000 if one of the relations would still not work
  public static CatalogSnapshot settled(
      Collection<Relation> relations, CatalogSnapshot catalog, String hint) {
    CatalogSnapshot settled = catalog;
    for (Relation relation : relations) {
      // A standard body has its stars expanded, so it cannot follow.
      if (relation instanceof RoutineDescriptor routine
          && !routine.body().isResolved()
          && hasOtherSystemRow(routine, catalog)) {
        settled =
            settled.with(
                routine
                    .withTypes(it -> rowsAt(catalog.postgresVersion(), it))
                    .withVersion(routine.version() + 1));
      }
    }
    List<Relation> misfits = new ArrayList<>();
    for (Relation relation : relations) {
      if (isMisfit(settled.relation(relation.id()).orElseThrow(), settled, catalog)) {
        misfits.add(relation);
      }
    }
    requireNone(misfits, catalog, hint);
    return settled;
  }

  private static void requireNone(List<Relation> misfits, CatalogSnapshot catalog, String hint) {
    if (!misfits.isEmpty()) {
      throw new SqlException(
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
          "some objects use system tables in a form that PostgreSQL %s does not have"
              .formatted(catalog.postgresVersion()),
          listed(Each.map(misfits, it -> describe(it, catalog))),
          hint);
    }
  }

  /// The detail of an error, with a line for each of the first objects.
  static String listed(List<String> objects) {
    return objects.stream().limit(NAMED_MAX).collect(Collectors.joining("\n"))
        + (objects.size() > NAMED_MAX ? "\nand " + (objects.size() - NAMED_MAX) + " others" : "");
  }

  static String describe(Relation relation, CatalogSnapshot catalog) {
    return "%s %s.%s of database %s"
        .formatted(
            relation.kindName(),
            catalog.schema(relation.schemaId()).map(Descriptor::name).orElse(""),
            relation.name(),
            catalog.database(relation.databaseId()).map(Descriptor::name).orElse(""));
  }

  /// An earlier release may have left a definition broken at every version, which is no misfit.
  ///
  /// @param original is `settled` itself unless a routine's types have changed, which any
  ///   definition may use
  private static boolean isMisfit(
      Relation relation, CatalogSnapshot settled, CatalogSnapshot original) {
    return hasOtherSystemRow(relation, settled)
        || Each.any(
            Definition.of(relation),
            it ->
                (settled != original
                        || it.text().contains("pg_")
                        || it.text().contains("information_schema"))
                    && !binds(it, settled)
                    && Stream.of(PostgresVersion.values())
                        .anyMatch(other -> binds(it, original.at(other))));
  }

  private static SqlType rowsAt(PostgresVersion version, SqlType type) {
    if (type.domain() != null || !hasOtherSystemRow(type, version)) {
      return type;
    }
    if (type.isArray()) {
      return SqlType.declaredArray(rowsAt(version, type.elementWithDomain()));
    }
    RowType row = requireNonNull(type.row());
    if (!row.isNamed()) {
      return SqlType.row(
          RowType.of(
              Each.map(
                  row.fields(), it -> new RowType.Field(it.name(), rowsAt(version, it.type())))));
    }
    RelationView table = SystemRelationViews.of(row.oid(), version);
    return table == null
        ? type
        : SqlType.row(
            ListedRelations.ALL.rowType(table.schema(), table.name(), version).orElseThrow());
  }

  private static boolean hasOtherSystemRow(Relation relation, CatalogSnapshot catalog) {
    return typesOf(relation).anyMatch(type -> hasOtherSystemRow(type, catalog.postgresVersion()));
  }

  private static boolean binds(Definition definition, CatalogSnapshot catalog) {
    BindContext context =
        BindContext.of(catalog, definition.owner().databaseId(), ListedRelations.ALL);
    return new Deparser(context, EvaluationContext.NONE).isValid(definition);
  }

  private static Stream<SqlType> typesOf(Relation relation) {
    return switch (relation) {
      case TableDescriptor table -> table.visibleColumns().stream().map(ColumnDescriptor::type);
      case RoutineDescriptor routine ->
          Stream.concat(
              Stream.of(routine.result()),
              routine.parameters().stream().map(RoutineParameter::type));
      case TypeDescriptor type -> Stream.of(type.type());
      case SequenceDescriptor _ -> Stream.empty();
    };
  }

  /// A descriptor stores the fields that a system table's row had when it was written.
  private static boolean hasOtherSystemRow(SqlType type, PostgresVersion version) {
    RowType row = (type.isArray() ? type.elementType() : type).row();
    if (row == null) {
      return false;
    }
    if (!row.isOfSystem()) {
      return Each.any(row.types(), it -> hasOtherSystemRow(it, version));
    }
    RelationView table = SystemRelationViews.of(row.oid(), version);
    return table == null
        || !Each.map(table.attributes(), it -> it.name() + " " + it.type().kind())
            .equals(Each.map(row.fields(), it -> it.name() + " " + it.type().kind()));
  }
}
