package io.massifdb.expression.call;

import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.kvapi.FormatFeature;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// An extension of PostgreSQL's whose code is built in. CREATE EXTENSION makes its names known in a
/// database.
public enum Extension {
  BTREE_GIN("1.3", "support for indexing common datatypes in GIN"),
  BTREE_GIST("1.7", "support for indexing common datatypes in GiST"),
  CITEXT("1.6", "data type for case-insensitive character strings"),
  HSTORE("1.8", "data type for storing sets of (key, value) pairs"),
  LTREE("1.2", "data type for hierarchical tree-like structures"),
  MODDATETIME("1.0", "functions for tracking last modification time"),
  PG_STAT_STATEMENTS(
      "1.10", "track planning and execution statistics of all SQL statements executed"),
  PG_TRGM("1.6", "text similarity measurement and index searching based on trigrams"),
  PGCRYPTO("1.3", "cryptographic functions"),
  PLPGSQL("1.0", "PL/pgSQL procedural language"),
  UNACCENT("1.1", "text search dictionary that removes accents"),
  UUID_OSSP("1.1", "generate universally unique identifiers (UUIDs)"),
  BLOOM("1.0", "bloom access method - signature file based index"),
  VECTOR("0.8.1", "vector data type and ivfflat and hnsw access methods"),
  CUBE("1.5", "data type for multidimensional cubes"),
  EARTHDISTANCE("1.2", "calculate great-circle distances on the surface of the Earth"),
  FUZZYSTRMATCH("1.2", "determine similarities and distance between strings"),
  INTARRAY("1.5", "functions, operators, and index support for 1-D arrays of integers"),
  TABLEFUNC("1.0", "functions that manipulate whole tables, including crosstab");

  /// Functions that need no CREATE EXTENSION, since format version 5 had them without.
  private static final Map<String, Extension> ALWAYS_KNOWN =
      Map.of("digest", PGCRYPTO, "hmac", PGCRYPTO, "uuid_generate_v4", UUID_OSSP);

  private final String version;
  private final String comment;

  Extension(String version, String comment) {
    this.version = version;
    this.comment = comment;
  }

  public String sqlName() {
    return this == UUID_OSSP ? "uuid-ossp" : name().toLowerCase(Locale.ROOT);
  }

  public String version() {
    return version;
  }

  public String comment() {
    return comment;
  }

  /// What a node needs to know the extension.
  public FormatFeature feature() {
    return switch (this) {
      case CUBE, EARTHDISTANCE, FUZZYSTRMATCH, INTARRAY, TABLEFUNC -> FormatFeature.MORE_EXTENSIONS;
      default -> FormatFeature.BASE;
    };
  }

  /// The extensions that a database must have before this one.
  public List<Extension> required() {
    return this == EARTHDISTANCE ? List.of(CUBE) : List.of();
  }

  /// The names of its domains and composite types, which are ordinary types in its schema.
  public List<String> definedTypes() {
    return switch (this) {
      case EARTHDISTANCE -> List.of("earth");
      case TABLEFUNC ->
          List.of("tablefunc_crosstab_2", "tablefunc_crosstab_3", "tablefunc_crosstab_4");
      default -> List.of();
    };
  }

  /// Whether the extension's objects are in `pg_catalog` of every database, created or not.
  public boolean isPermanent() {
    return this == PLPGSQL || this == PG_STAT_STATEMENTS;
  }

  /// Whether CREATE and DROP EXTENSION accept it regardless of privileges.
  public boolean isAlwaysAccepted() {
    return isPermanent() || ALWAYS_KNOWN.containsValue(this);
  }

  public static Set<String> alwaysKnownFunctions() {
    return ALWAYS_KNOWN.keySet();
  }

  public static @Nullable Extension named(String name) {
    return Stream.of(values()).filter(it -> it.sqlName().equals(name)).findFirst().orElse(null);
  }

  /// Returns the extension that defines the type or its element type; null for a core type.
  public static @Nullable Extension of(SqlType type) {
    return of((type.isArray() ? type.elementType() : type).kind());
  }

  public static @Nullable Extension of(TypeKind kind) {
    return switch (kind.catalogName()) {
      case "citext" -> CITEXT;
      case "cube" -> CUBE;
      case "query_int" -> INTARRAY;
      case "hstore" -> HSTORE;
      case "ltree", "lquery", "ltxtquery" -> LTREE;
      case "vector", "halfvec" -> VECTOR;
      default -> null;
    };
  }

  /// Returns the extension that defines the function or operator; null for a core one.
  public static @Nullable Extension of(Function function) {
    return function.origin() instanceof Function.Origin.OfExtension(Extension owner) ? owner : null;
  }
}
