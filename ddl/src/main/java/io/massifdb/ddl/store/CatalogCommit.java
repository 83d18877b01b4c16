package io.massifdb.ddl.store;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.Descriptor;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.expression.collect.Each;
import io.massifdb.kvapi.KeyValue;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The catalog change of one DDL transaction.
///
/// @param before the catalog of the previous commit
/// @param writes its descriptors and its log entry, in stored form
public record CatalogCommit(CatalogSnapshot before, CatalogSnapshot after, List<KeyValue> writes) {
  /// Whether it changes nothing but the schema of this name and what lies in it.
  boolean staysIn(String schemaName) {
    return !schemaName.isEmpty()
        && Each.all(
            after.changesSince(before),
            it -> isIn(schemaName, it.before(), before) && isIn(schemaName, it.after(), after));
  }

  private static boolean isIn(
      String schemaName, @Nullable Descriptor object, CatalogSnapshot catalog) {
    return switch (object) {
      case null -> true;
      case SchemaDescriptor schema -> schema.name().equals(schemaName);
      case Relation relation ->
          catalog
              .schema(relation.schemaId())
              .filter(it -> it.name().equals(schemaName))
              .isPresent();
      default -> false;
    };
  }
}
