package io.massifdb.systemcatalog.database;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.Definition;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.Owner;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.name.CatalogTypes;
import io.massifdb.expression.collation.Collation;
import io.massifdb.expression.type.SqlType;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Anything that has a row in `pg_class`, whether it comes from a descriptor or is a system table.
///
/// @param descriptor null for a system table; the table of an index
/// @param index what this is if it is an index, else null
public record RelationView(
    long oid,
    long schemaId,
    String schema,
    String name,
    Kind kind,
    Owner owner,
    List<Attribute> attributes,
    @Nullable Relation descriptor,
    @Nullable IndexDescriptor index) {

  /// `pg_class.relkind`.
  public enum Kind {
    TABLE("r"),
    VIEW("v"),
    MATERIALIZED_VIEW("m"),
    SEQUENCE("S"),
    COMPOSITE_TYPE("c"),
    INDEX("i");

    private final String letter;

    Kind(String letter) {
      this.letter = letter;
    }

    public String letter() {
      return letter;
    }
  }

  /// One column of a relation.
  ///
  /// @param value its default or its expression; the sequence of an identity column is none
  /// @param sequenceId the sequence that the column owns, 0 for none
  public record Attribute(
      int number,
      String name,
      SqlType type,
      boolean required,
      @Nullable Definition value,
      long sequenceId,
      ColumnDescriptor.Filling filling) {
    Attribute(int number, String name, SqlType type, boolean required) {
      this(number, name, type, required, null, 0, ColumnDescriptor.Filling.DEFAULT);
    }

    public boolean isGenerated() {
      return filling.isGenerated();
    }

    /// `pg_attribute.attgenerated`.
    public String generation() {
      return filling == ColumnDescriptor.Filling.GENERATED_VIRTUAL ? "v" : isGenerated() ? "s" : "";
    }

    /// `pg_attribute.attidentity`.
    public String identity() {
      return switch (filling) {
        case DEFAULT, GENERATED, GENERATED_VIRTUAL, VIRTUAL -> "";
        case IDENTITY_ALWAYS -> "a";
        case IDENTITY_BY_DEFAULT -> "d";
      };
    }
  }

  public boolean isSystem() {
    return descriptor == null;
  }

  /// Returns the user's table or view, or null for any other relation.
  public @Nullable TableDescriptor table() {
    return index == null && descriptor instanceof TableDescriptor table ? table : null;
  }

  public boolean hasColumnsOfItsOwn() {
    return kind == Kind.TABLE || kind == Kind.VIEW || kind == Kind.MATERIALIZED_VIEW;
  }

  /// Returns "C" or its like if the column or field was declared with such a collation.
  public String codePointCollation(Attribute attribute, CatalogSnapshot catalog) {
    TableDescriptor table = table();
    if (table != null) {
      return table.column(attribute.name()).map(ColumnDescriptor::codePointCollation).orElse("");
    }
    Collation stated = attribute.type().statedCollation();
    return stated != null && stated.isByCodePoints()
        ? stated.name()
        : CatalogTypes.codePointCollation(attribute.type(), catalog);
  }
}
