package io.massifdb.catalog.descriptor;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.grant.Privilege;
import io.massifdb.expression.type.DomainType;
import io.massifdb.expression.type.SqlType;
import java.util.List;

/// A type that a user defined: an enum, a domain or a composite type. It shares the name space of
/// relations, as it does in PostgreSQL, where each table has a type of its name.
///
/// Columns hold their type with all of its definition, so that whoever has a row and its table can
/// read it. A change of a type is therefore a change of every table with a column of it, in the
/// same transaction.
///
/// @param id the `pg_type` oid
/// @param type of the type itself
/// @param baseDomainId the domain over which this domain was declared, or 0. The type holds copies
///   of that domain's constraints
/// @param droppedFields the numbers that a composite type's dropped fields had, ascending
/// @param notNull the name of a domain's NOT NULL, if it has one
public record TypeDescriptor(
    long id,
    long databaseId,
    long schemaId,
    String name,
    SqlType type,
    long version,
    Owner owner,
    List<Privilege> privileges,
    long baseDomainId,
    ObjectComments comments,
    List<Integer> droppedFields,
    NotNullConstraint notNull,
    TypeDeclaration declaration)
    implements Relation, Commented {

  public TypeDescriptor {
    requireNonNull(name);
    requireNonNull(owner);
    privileges = List.copyOf(privileges);
    droppedFields = List.copyOf(droppedFields);
    if (type.catalogOid() != id) {
      throw new IllegalArgumentException("a type of another: " + name);
    }
  }

  /// A type that has lost no field.
  public TypeDescriptor(
      long id,
      long databaseId,
      long schemaId,
      String name,
      SqlType type,
      long version,
      Owner owner,
      List<Privilege> privileges,
      long baseDomainId,
      ObjectComments comments) {
    this(
        id,
        databaseId,
        schemaId,
        name,
        type,
        version,
        owner,
        privileges,
        baseDomainId,
        comments,
        List.of(),
        NotNullConstraint.UNNAMED,
        TypeDeclaration.NONE);
  }

  /// A type that everybody may use.
  public TypeDescriptor(
      long id,
      long databaseId,
      long schemaId,
      String name,
      SqlType type,
      long version,
      Owner owner) {
    this(
        id,
        databaseId,
        schemaId,
        name,
        type,
        version,
        owner,
        Privilege.USAGE_FOR_ALL,
        0,
        ObjectComments.NONE);
  }

  public TypeDescriptor withPrivileges(List<Privilege> changed) {
    return new TypeDescriptor(
        id,
        databaseId,
        schemaId,
        name,
        type,
        version + 1,
        owner,
        changed,
        baseDomainId,
        comments,
        droppedFields,
        notNull,
        declaration);
  }

  public TypeDescriptor withBaseDomain(long baseId) {
    return new TypeDescriptor(
        id,
        databaseId,
        schemaId,
        name,
        type,
        version,
        owner,
        privileges,
        baseId,
        comments,
        droppedFields,
        notNull,
        declaration);
  }

  @Override
  public TypeDescriptor withComments(ObjectComments changed) {
    return new TypeDescriptor(
        id,
        databaseId,
        schemaId,
        name,
        type,
        version,
        owner,
        privileges,
        baseDomainId,
        changed,
        droppedFields,
        notNull,
        declaration);
  }

  public TypeDescriptor withDroppedFields(List<Integer> numbers) {
    return new TypeDescriptor(
        id,
        databaseId,
        schemaId,
        name,
        type,
        version,
        owner,
        privileges,
        baseDomainId,
        comments,
        numbers.stream().sorted().toList(),
        notNull,
        declaration);
  }

  public TypeDescriptor withNotNull(NotNullConstraint changed) {
    return new TypeDescriptor(
        id,
        databaseId,
        schemaId,
        name,
        type,
        version,
        owner,
        privileges,
        baseDomainId,
        comments,
        droppedFields,
        changed,
        declaration);
  }

  public TypeDescriptor withDeclaration(TypeDeclaration changed) {
    return new TypeDescriptor(
        id,
        databaseId,
        schemaId,
        name,
        type,
        version,
        owner,
        privileges,
        baseDomainId,
        comments,
        droppedFields,
        notNull,
        changed);
  }

  /// The `attnum` of a composite type's field.
  ///
  /// @param place among the present fields, from 0
  public int fieldNumber(int place) {
    int number = place + 1;
    for (int dropped : droppedFields) {
      number += dropped <= number ? 1 : 0;
    }
    return number;
  }

  public boolean isDomain() {
    return type.domain() != null;
  }

  public int arrayOid() {
    DomainType domain = type.domain();
    return domain != null ? domain.arrayOid() : type.arrayOid();
  }

  public TypeDescriptor with(String newName, long newSchemaId, SqlType newType, Owner newOwner) {
    return new TypeDescriptor(
        id,
        databaseId,
        newSchemaId,
        newName,
        newType,
        version + 1,
        newOwner,
        privileges,
        baseDomainId,
        comments,
        droppedFields,
        notNull,
        declaration);
  }

  @Override
  public TypeDescriptor withVersion(long newVersion) {
    return new TypeDescriptor(
        id,
        databaseId,
        schemaId,
        name,
        type,
        newVersion,
        owner,
        privileges,
        baseDomainId,
        comments,
        droppedFields,
        notNull,
        declaration);
  }

  public TypeDescriptor withType(SqlType newType) {
    return with(name, schemaId, newType, owner);
  }
}
