package io.massifdb.systemcatalog.informationschema;

import io.massifdb.catalog.SystemSchemas;
import io.massifdb.catalog.descriptor.Owner;
import io.massifdb.catalog.descriptor.TypeDescriptor;
import io.massifdb.catalog.name.ArrayTypeNames;
import io.massifdb.expression.call.Extension;
import io.massifdb.expression.collation.Collation;
import io.massifdb.expression.function.system.TypeMeasures;
import io.massifdb.expression.type.DomainType;
import io.massifdb.expression.type.RowType;
import io.massifdb.expression.type.SqlType;
import io.massifdb.systemcatalog.builtin.TypeCatalog;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.database.RelationView;
import io.massifdb.systemcatalog.database.SystemRelationViews;
import io.massifdb.systemcatalog.extension.ExtensionCatalog;
import io.massifdb.systemcatalog.table.RowSet;
import java.util.Objects;
import java.util.Optional;

/// A type as the views of `information_schema` describe it.
record DescribedType(SqlType type, DatabaseView database) {
  /// The collation "C", which the type `name` has.
  private static final long C_COLLATION = 950;

  /// Whether it is an array itself, and not a domain over one.
  boolean isArray() {
    return type.isArray() && type.domain() == null;
  }

  DescribedType element() {
    return new DescribedType(type.elementWithDomain(), database);
  }

  /// The type that a domain is defined over, which may be another domain; else this type.
  DescribedType base() {
    if (type.domain() == null) {
      return this;
    }
    return new DescribedType(
        defined()
            .filter(it -> it.baseDomainId() != 0)
            .flatMap(it -> database.type(it.baseDomainId()))
            .map(TypeDescriptor::type)
            .orElse(type.base()),
        database);
  }

  /// The user's type or table row type that it is, or is an array of.
  private Optional<TypeDescriptor> defined() {
    SqlType named = isArray() ? type.elementWithDomain() : type;
    return named.user() == null ? Optional.empty() : database.type(named.catalogOid());
  }

  /// Whether the reading role has the rights of the type's owner.
  boolean isOwned() {
    Owner owner =
        defined().map(TypeDescriptor::owner).orElse(Owner.ofRole(DatabaseView.BOOTSTRAP_ROLE));
    return database.context().rights().owns(owner);
  }

  String schema() {
    RelationView system = SystemRelationViews.of(RowType.tableOf(type.catalogOid()));
    if (system != null) {
      return system.schema();
    }
    Extension owner = Extension.of(type);
    return defined()
        .map(it -> database.schemaName(it.schemaId()))
        .orElseGet(() ->
            owner == null
                ? SystemSchemas.PG_CATALOG
                : Objects.requireNonNullElse(
                    ExtensionCatalog.names(database).schema(owner), SystemSchemas.PUBLIC));
  }

  private String name() {
    return defined()
        .map(it -> isArray() ? ArrayTypeNames.of(it.id(), database.catalog()) : it.name())
        .orElseGet(() -> TypeCatalog.of(type).name());
  }

  /// The value of `data_type`.
  String dataType() {
    return isArray() ? "ARRAY" : spelled();
  }

  /// Like [#dataType], but with an array of a built-in type spelled out.
  String spelled() {
    if (!schema().equals(SystemSchemas.PG_CATALOG)) {
      return "USER-DEFINED";
    }
    if (isArray()) {
      return element().spelled() + "[]";
    }
    return type.user() instanceof RowType row ? row.name() : type.kind().sqlName();
  }

  RowSet.Row setName(RowSet.Row row, String prefix) {
    return StandardView.name(row, prefix, schema(), name(), database);
  }

  /// Sets the lengths and precisions. A domain has none of its own.
  RowSet.Row setMeasures(RowSet.Row row) {
    return type.domain() != null
        ? row
        : row.set("character_maximum_length", TypeMeasures.characterLength(type))
            .set("character_octet_length", TypeMeasures.octetLength(type))
            .set("numeric_precision", TypeMeasures.numericPrecision(type))
            .set("numeric_precision_radix", TypeMeasures.numericRadix(type))
            .set("numeric_scale", TypeMeasures.numericScale(type))
            .set("datetime_precision", TypeMeasures.datetimePrecision(type))
            .set("interval_type", TypeMeasures.intervalFields(type));
  }

  /// Sets the collation, unless it is the default one.
  ///
  /// @param declared a column's collation if that orders by code points, else empty
  void setCollation(RowSet.Row row, String declared, long schemaId) {
    Collation collation = type.collation();
    String name = collation != null ? collation.name() : declared;
    if (name.isEmpty() && TypeCatalog.of(type).collation() == C_COLLATION) {
      name = "C";
    }
    if (!name.isEmpty() && !name.equals("default")) {
      String schema =
          database
              .collations()
              .defined(name, schemaId)
              .map(it -> it.schema().name())
              .orElse(SystemSchemas.PG_CATALOG);
      StandardView.name(row, "collation", schema, name, database);
    }
  }

  boolean refusesNull() {
    DomainType domain = type.domain();
    return domain != null && domain.notNull();
  }
}
