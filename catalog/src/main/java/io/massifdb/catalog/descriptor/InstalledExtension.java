package io.massifdb.catalog.descriptor;

import io.massifdb.expression.call.Extension;
import io.massifdb.expression.call.Function;
import io.massifdb.expression.registry.ExtensionOperators;
import io.massifdb.expression.registry.FunctionLibrary;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// An extension installed in a database.
///
/// @param schemaId where its objects appear; 0 for `pg_catalog`
/// @param ownerId 0 if it was created before format 7; the database's owner then owns it
/// @param grants on its functions and types
public record InstalledExtension(
    Extension extension,
    long schemaId,
    @Nullable String comment,
    long ownerId,
    BuiltInGrants grants) {

  public InstalledExtension(
      Extension extension, long schemaId, @Nullable String comment, long ownerId) {
    this(extension, schemaId, comment, ownerId, BuiltInGrants.INITIAL);
  }

  public InstalledExtension withOwner(long roleId) {
    return new InstalledExtension(extension, schemaId, comment, roleId, grants);
  }

  public InstalledExtension withSchema(long id) {
    return new InstalledExtension(extension, id, comment, ownerId, grants);
  }

  public InstalledExtension withComment(@Nullable String text) {
    return new InstalledExtension(extension, schemaId, text, ownerId, grants);
  }

  /// The functions that a call can name, and those behind its operators.
  public List<Function> functions() {
    return Stream.concat(
            FunctionLibrary.functions().stream(), ExtensionOperators.standIns().stream())
        .filter(it ->
            Extension.of(it) == extension && !it.isOperator() && !FunctionLibrary.isInternal(it))
        .toList();
  }

  public List<SqlType> types() {
    return Stream.of(TypeKind.values())
        .filter(it -> Extension.of(it) == extension)
        .map(SqlType::of)
        .toList();
  }

  public InstalledExtension withGrants(BuiltInGrants changed) {
    return new InstalledExtension(extension, schemaId, comment, ownerId, changed);
  }
}
