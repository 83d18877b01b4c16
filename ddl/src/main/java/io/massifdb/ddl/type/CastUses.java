package io.massifdb.ddl.type;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.Definition;
import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.definition.Dependents;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.collect.Each;
import io.massifdb.sqlfrontend.bind.context.BindContext;
import io.massifdb.sqlfrontend.deparse.Deparser;
import io.massifdb.systemcatalog.dependency.Dependent;
import io.massifdb.systemcatalog.listing.ListedRelations;
import java.util.Collection;
import java.util.List;

/// Keeps stored definitions from leaving a conversion to a cast that calls a function.
public final class CastUses {
  private CastUses() {}

  /// Refuses a new cast that an existing definition would use, or that would make it ambiguous. The
  /// type's owner could otherwise change the keys of an index, or put code into another role's
  /// view.
  static void requireNoEffect(long castId, CatalogSnapshot after, DdlContext context) {
    Deparser before = context.deparser();
    Deparser deparser = context.with(after).deparser();
    for (Definition definition : definitions(context)) {
      if (deparser.isValid(definition)
          ? deparser.functionCasts(definition).contains(castId)
          : before.isValid(definition)) {
        throw new SqlException(
            SqlState.FEATURE_NOT_SUPPORTED,
            "a cast that would change the meaning of %s is not supported"
                .formatted(describe(definition)),
            null,
            "Drop that object, create the cast, and create the object again.");
      }
    }
  }

  /// A definition uses a cast only if its column has changed its type since it was stored.
  static void requireUnused(long castId, String cast, DdlContext context) {
    Deparser deparser = context.deparser();
    for (Definition definition : definitions(context)) {
      if (deparser.isValid(definition) && deparser.functionCasts(definition).contains(castId)) {
        throw new SqlException(
            SqlState.DEPENDENT_OBJECTS_STILL_EXIST,
            "cannot drop " + cast + " because " + describe(definition) + " requires it");
      }
    }
  }

  /// Refuses to add relations to an existing database whose casts would change their meaning.
  ///
  /// @param catalog has the relations
  public static void requireNoEffectOn(Collection<Relation> added, CatalogSnapshot catalog) {
    for (Relation relation : added) {
      DatabaseDescriptor database = catalog.database(relation.databaseId()).orElseThrow();
      if (!Each.any(database.casts().casts(), it -> it.functionId() != 0)) {
        continue;
      }
      Deparser deparser =
          new Deparser(
              BindContext.of(catalog, database.id(), ListedRelations.ALL), EvaluationContext.NONE);
      for (Definition definition : Definition.of(relation)) {
        if (deparser.isValid(definition) && !deparser.functionCasts(definition).isEmpty()) {
          throw new SqlException(
              SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
              "a cast of database \"%s\" would change the meaning of %s"
                  .formatted(database.name(), describe(definition)),
              null,
              "Drop the cast, or restore into another database WITH into_db.");
        }
      }
    }
  }

  private static List<Definition> definitions(DdlContext context) {
    return context.catalog().relations().stream()
        .filter(it -> it.databaseId() == context.databaseId())
        .flatMap(it -> Definition.of(it).stream())
        .toList();
  }

  private static String describe(Definition definition) {
    return Dependents.describe(new Dependent.OfDefinition(definition));
  }
}
