package io.massifdb.catalog.extension;

import io.massifdb.expression.extension.Extension;
import org.jspecify.annotations.Nullable;

/// What CREATE EXTENSION has recorded in a database.
///
/// @param schemaId where its objects appear; 0 for `pg_catalog`

public record InstalledExtension(Extension extension, long schemaId, @Nullable String comment) {}
