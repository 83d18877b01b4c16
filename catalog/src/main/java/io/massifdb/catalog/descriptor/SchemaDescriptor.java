package io.massifdb.catalog.descriptor;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.SystemSchemas;
import io.massifdb.catalog.grant.Privilege;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A schema of one database. `pg_catalog` and `information_schema` have no descriptor: they are
/// part of the program, see [SystemSchemas].
public record SchemaDescriptor(
    long id,
    long databaseId,
    String name,
    Owner owner,
    List<Privilege> privileges,
    long version,
    List<DefinedCollation> collations,
    ObjectComments comments)
    implements Descriptor, Commented {
  /// Begins the name of each schema that holds the temporary tables of a session.
  public static final String TEMPORARY_PREFIX = "pg_temp_";

  public SchemaDescriptor {
    requireNonNull(name);
    requireNonNull(owner);
    privileges = List.copyOf(privileges);
    collations = List.copyOf(collations);
  }

  public SchemaDescriptor(
      long id,
      long databaseId,
      String name,
      Owner owner,
      List<Privilege> privileges,
      long version) {
    this(id, databaseId, name, owner, privileges, version, List.of(), ObjectComments.NONE);
  }

  public SchemaDescriptor(long id, long databaseId, String name, Owner owner, long version) {
    this(id, databaseId, name, owner, List.of(), version);
  }

  @Override
  public SchemaDescriptor withVersion(long newVersion) {
    return new SchemaDescriptor(
        id, databaseId, name, owner, privileges, newVersion, collations, comments);
  }

  public SchemaDescriptor withName(String newName) {
    return new SchemaDescriptor(
        id, databaseId, newName, owner, privileges, version + 1, collations, comments);
  }

  public SchemaDescriptor withOwner(Owner newOwner) {
    return new SchemaDescriptor(
        id, databaseId, name, newOwner, privileges, version + 1, collations, comments);
  }

  public SchemaDescriptor withPrivileges(List<Privilege> newPrivileges) {
    return new SchemaDescriptor(
        id, databaseId, name, owner, newPrivileges, version + 1, collations, comments);
  }

  public SchemaDescriptor withCollations(List<DefinedCollation> newCollations) {
    return new SchemaDescriptor(
        id, databaseId, name, owner, privileges, version + 1, newCollations, comments);
  }

  @Override
  public SchemaDescriptor withComments(ObjectComments changed) {
    return new SchemaDescriptor(
        id, databaseId, name, owner, privileges, version, collations, changed);
  }

  /// The schema `public` has PostgreSQL's comment until it gets another, or the empty one for none.
  public @Nullable String comment() {
    String text =
        comments
            .on(ObjectComments.Target.WHOLE)
            .orElse(name.equals("public") ? "standard public schema" : "");
    return text.isEmpty() ? null : text;
  }

  public boolean isTemporary() {
    return name.startsWith(TEMPORARY_PREFIX);
  }
}
