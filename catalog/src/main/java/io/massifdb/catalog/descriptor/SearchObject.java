package io.massifdb.catalog.descriptor;

import io.massifdb.expression.type.TypeKind;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// A text search configuration or dictionary that a user defined. Its oid is counted within the
/// database and survives a restore, since rows and definitions may hold it.
public sealed interface SearchObject permits DefinedConfiguration, DefinedDictionary {
  enum Kind {
    CONFIGURATION(TypeKind.REGCONFIG),
    DICTIONARY(TypeKind.REGDICTIONARY);

    private final TypeKind reference;

    Kind(TypeKind reference) {
      this.reference = reference;
    }

    /// The type of the values that name one.
    public TypeKind reference() {
      return reference;
    }

    public static Kind of(TypeKind reference) {
      return reference == TypeKind.REGCONFIG ? CONFIGURATION : DICTIONARY;
    }

    public String noun() {
      return "text search " + name().toLowerCase(Locale.ROOT);
    }
  }

  record Header(long oid, String name, long schemaId, Owner owner, @Nullable String comment) {
    public Header withName(long newSchemaId, String newName) {
      return new Header(oid, newName, newSchemaId, owner, comment);
    }

    public Header withOwner(Owner newOwner) {
      return new Header(oid, name, schemaId, newOwner, comment);
    }

    public Header withComment(@Nullable String text) {
      return new Header(oid, name, schemaId, owner, text);
    }
  }

  Kind kind();

  Header header();

  SearchObject with(Header header);

  default long oid() {
    return header().oid();
  }

  default String name() {
    return header().name();
  }

  default long schemaId() {
    return header().schemaId();
  }

  default Owner owner() {
    return header().owner();
  }

  default SearchObject withOwner(Owner newOwner) {
    return with(header().withOwner(newOwner));
  }

  default String description() {
    return kind().noun() + " " + name();
  }
}
