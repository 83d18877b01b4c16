package io.massifdb.catalog.descriptor;

import io.massifdb.expression.call.Extension;
import org.jspecify.annotations.Nullable;

/// An extension installed in a database.
///
/// @param schemaId where its objects appear; 0 for `pg_catalog`
/// @param ownerId 0 if it was created before format 7; the database's owner then owns it
public record InstalledExtension(
    Extension extension, long schemaId, @Nullable String comment, long ownerId) {
  public InstalledExtension withOwner(long roleId) {
    return new InstalledExtension(extension, schemaId, comment, roleId);
  }
}
