package io.massifdb.catalog.extension;

import io.massifdb.expression.search.Configuration;
import org.jspecify.annotations.Nullable;

/// What CREATE TEXT SEARCH CONFIGURATION has recorded in a database.
///
/// @param configuration its oid is counted within the database and survives a restore, since rows
///   and definitions may hold it

public record DefinedConfiguration(
    Configuration configuration, long schemaId, String owner, @Nullable String comment) {
  public long oid() {
    return configuration.oid();
  }

  public String name() {
    return configuration.name();
  }

  public DefinedConfiguration withOwner(String newOwner) {
    return new DefinedConfiguration(configuration, schemaId, newOwner, comment);
  }
}
