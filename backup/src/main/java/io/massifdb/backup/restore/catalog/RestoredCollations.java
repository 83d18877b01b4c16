package io.massifdb.backup.restore.catalog;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.DefinedCollation;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.catalog.name.CatalogCollations;
import io.massifdb.catalog.name.Recollation;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collation.Collation;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.SqlType;
import io.massifdb.systemcatalog.dependency.DependencyGraph;
import io.massifdb.systemcatalog.dependency.RecordedVersions;
import io.massifdb.systemcatalog.dependency.Referenced;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// The collations that restored tables bring into a database.
final class RestoredCollations {
  private RestoredCollations() {}

  /// Returns the schema with only the collations that the relations use.
  static SchemaDescriptor usedBy(
      Collection<Relation> relations, SchemaDescriptor schema, CatalogSnapshot source) {
    CatalogCollations known = new CatalogCollations(source, schema.databaseId());
    return schema.collations().isEmpty()
        ? schema
        : schema.withCollations(
            Each.filter(
                schema.collations(),
                defined ->
                    relations.stream()
                        .anyMatch(it ->
                            it.databaseId() == schema.databaseId()
                                && !new DependencyGraph(source)
                                    .dependents(
                                        it, new Referenced.OfCollation(defined.name())::equals)
                                    .isEmpty()
                                && known
                                    .defined(defined.name(), it.schemaId())
                                    .orElseThrow()
                                    .defined()
                                    .equals(defined))));
  }

  /// Returns the restored schema's collations that the corresponding target schema lacks.
  ///
  /// @throws SqlException 42710 if the database has one of the same name with other rules
  static List<DefinedCollation> lacking(SchemaDescriptor restored, CatalogSnapshot target) {
    CatalogCollations known = new CatalogCollations(target, restored.databaseId());
    List<DefinedCollation> lacking = new ArrayList<>();
    for (DefinedCollation wanted : restored.collations()) {
      CatalogCollations.Found present = known.defined(wanted.name(), restored.id()).orElse(null);
      if (present != null
          && !present.defined().collation().refreshed().equals(wanted.collation().refreshed())) {
        throw new SqlException(
            SqlState.DUPLICATE_OBJECT,
            "collation \"" + wanted.name() + "\" already exists with another definition",
            null,
            "Restore into another database WITH into_db.");
      }
      if (present == null || present.schema().id() != restored.id()) {
        lacking.add(wanted);
      }
    }
    return lacking;
  }

  /// Warns of restored objects that hold the keys of another ICU.
  static List<String> remarks(Selection selection) {
    return RecordedVersions.of(
            selection.source(), selection.chosen().schemas(), selection.chosen().relations())
        .stale()
        .entrySet()
        .stream()
        .map(it ->
            ("collation \"%s\" is restored with the keys of ICU %s, but this node has ICU %s: run"
                    + " ALTER DATABASE ... REFRESH COLLATION VERSION")
                .formatted(it.getKey(), it.getValue(), Collation.actualVersion()))
        .toList();
  }

  /// Whether keys that were built for one type are valid for the other. The versions are compared
  /// too, because a restored column takes over an existing type without getting new keys.
  static boolean areSame(SqlType one, SqlType other) {
    return versions(one).isEmpty()
        || versions(other).isEmpty()
        || versions(one).equals(versions(other));
  }

  private static Set<String> versions(SqlType type) {
    return Set.copyOf(Each.map(List.copyOf(Recollation.collations(type)), Collation::version));
  }

  /// Adds the missing collations to the corresponding target schema.
  static CatalogSnapshot added(SchemaDescriptor restored, CatalogSnapshot target) {
    List<DefinedCollation> lacking = lacking(restored, target);
    if (lacking.isEmpty()) {
      return target;
    }
    SchemaDescriptor present = target.schema(restored.id()).orElseThrow();
    return target.with(
        present.withCollations(
            Stream.concat(present.collations().stream(), lacking.stream()).toList()));
  }
}
