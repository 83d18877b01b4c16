package io.massifdb.expression.type;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collation.Collation;
import io.massifdb.expression.collect.Each;
import io.massifdb.kvapi.FormatFeature;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// A type of a value: its kind, its modifiers, and the element type of an array. Whether a column
/// admits NULL is not part of its type.
///
/// @param precision digits of numeric, length of varchar and char, fractional digits of times; of
///   an array those of its elements; -1 = none given
/// @param scale scale of numeric; -1 when there is no precision (a numeric scale may be negative);
///   of interval its fields ([IntervalFields])
/// @param element element type of an ARRAY, without modifiers, else null
/// @param user what makes it one of the users' own types: of an ENUM, of a domain, or of a NAMED
///   type that is still to be looked up; else null
/// @param stated the collation of a string as a statement has it; see [#collation]
public record SqlType(
    TypeKind kind,
    int precision,
    int scale,
    @Nullable SqlType element,
    @Nullable UserType user,
    @Nullable Collation stated) {
  public static final SqlType BOOLEAN = of(TypeKind.BOOLEAN);
  public static final SqlType INT2 = of(TypeKind.INT2);
  public static final SqlType INT4 = of(TypeKind.INT4);
  public static final SqlType INT8 = of(TypeKind.INT8);
  public static final SqlType NUMERIC = of(TypeKind.NUMERIC);
  public static final SqlType FLOAT4 = of(TypeKind.FLOAT4);
  public static final SqlType FLOAT8 = of(TypeKind.FLOAT8);
  public static final SqlType TEXT = of(TypeKind.TEXT);
  public static final SqlType VARCHAR = of(TypeKind.VARCHAR);
  public static final SqlType CHAR = of(TypeKind.CHAR);
  public static final SqlType NAME = of(TypeKind.NAME);
  public static final SqlType INTERNAL_CHAR = of(TypeKind.INTERNAL_CHAR);
  public static final SqlType BYTEA = of(TypeKind.BYTEA);
  public static final SqlType DATE = of(TypeKind.DATE);
  public static final SqlType TIME = of(TypeKind.TIME);
  public static final SqlType TIMETZ = of(TypeKind.TIMETZ);
  public static final SqlType TIMESTAMP = of(TypeKind.TIMESTAMP);
  public static final SqlType TIMESTAMPTZ = of(TypeKind.TIMESTAMPTZ);
  public static final SqlType INTERVAL = of(TypeKind.INTERVAL);
  public static final SqlType UUID = of(TypeKind.UUID);
  public static final SqlType OID = of(TypeKind.OID);
  public static final SqlType XID = of(TypeKind.XID);
  public static final SqlType REGPROC = of(TypeKind.REGPROC);
  public static final SqlType REGCLASS = of(TypeKind.REGCLASS);
  public static final SqlType REGTYPE = of(TypeKind.REGTYPE);
  public static final SqlType REGROLE = of(TypeKind.REGROLE);
  public static final SqlType REGNAMESPACE = of(TypeKind.REGNAMESPACE);
  public static final SqlType JSON = of(TypeKind.JSON);
  public static final SqlType JSONB = of(TypeKind.JSONB);
  public static final SqlType INT2VECTOR = of(TypeKind.INT2VECTOR);
  public static final SqlType OIDVECTOR = of(TypeKind.OIDVECTOR);
  public static final SqlType RECORD = of(TypeKind.RECORD);
  public static final SqlType UNKNOWN = of(TypeKind.UNKNOWN);
  public static final SqlType VOID = of(TypeKind.VOID);

  private static final Map<Integer, SqlType> BY_OID = byOid();
  private static final Map<String, TypeKind> BY_NAME = byName();

  public SqlType(TypeKind kind, int precision, int scale, @Nullable SqlType element) {
    this(kind, precision, scale, element, null);
  }

  public SqlType(
      TypeKind kind, int precision, int scale, @Nullable SqlType element, @Nullable UserType user) {
    this(kind, precision, scale, element, user, null);
  }

  public SqlType {
    if (kind == TypeKind.ENUM && user == null) {
      throw new AssertionError("an enum has labels");
    }
    if ((kind == TypeKind.ARRAY) != (element != null)) {
      throw new AssertionError("an array, and only an array, has an element type: " + kind);
    }
  }

  public static SqlType of(TypeKind kind) {
    return new SqlType(kind, -1, -1, null);
  }

  public static SqlType numeric(int precision, int scale) {
    return new SqlType(TypeKind.NUMERIC, precision, scale, null);
  }

  public static SqlType varchar(int length) {
    return new SqlType(TypeKind.VARCHAR, length, -1, null);
  }

  public static SqlType character(int length) {
    return new SqlType(TypeKind.CHAR, length, -1, null);
  }

  public static SqlType enumeration(EnumType labels) {
    return new SqlType(TypeKind.ENUM, -1, -1, null, labels);
  }

  public static SqlType domain(DomainType domain) {
    SqlType base = domain.base();
    return new SqlType(base.kind, base.precision, base.scale, base.element, domain, base.stated);
  }

  public static SqlType row(RowType fields) {
    return new SqlType(TypeKind.RECORD, -1, -1, null, fields);
  }

  /// A type that is still to be looked up in the catalog.
  public static SqlType named(List<String> name) {
    return new SqlType(TypeKind.NAMED, -1, -1, null, new UserType.Name(name));
  }

  public static SqlType array(SqlType element) {
    return new SqlType(TypeKind.ARRAY, -1, -1, element.withoutModifiers());
  }

  /// An array type as it is declared: the element's modifiers and domain hold for each element.
  public static SqlType declaredArray(SqlType element) {
    UserType user =
        element.user instanceof DomainType domain ? new UserType.DomainArray(domain) : null;
    return new SqlType(
        TypeKind.ARRAY, element.precision, element.scale, element.withoutModifiers(), user);
  }

  /// The type with this `pg_type.oid` and modifier (-1 = none); UNKNOWN's own oid for 0.
  public static @Nullable SqlType fromOid(int oid, int typmod) {
    SqlType plain = BY_OID.get(oid);
    return plain == null || typmod < 0 ? plain : plain.withTypmod(typmod);
  }

  /// The type of this name: `typname` of the catalogue or a name of the SQL standard, without
  /// modifiers, in lower case; `[]` behind makes an array. Null when there is none.
  public static @Nullable SqlType fromName(String name) {
    String plain = name.trim();
    if (plain.endsWith("[]")) {
      SqlType element = fromName(plain.substring(0, plain.length() - 2));
      return element == null || element.isArray() ? element : array(element);
    }
    if (plain.startsWith("_")) {
      SqlType element = fromName(plain.substring(1));
      return element == null ? null : array(element);
    }
    TypeKind kind = BY_NAME.get(plain.toLowerCase(Locale.ROOT));
    return kind == null ? null : of(kind);
  }

  /// As [#fromName], but null where only the catalog can tell: an extension's type may be missing,
  /// and a user's type may hide a built-in one.
  public static @Nullable SqlType fromSettledName(String name, Predicate<String> hides) {
    SqlType type = fromName(name);
    return type == null
            || (type.element == null ? type : type.element).kind.yieldsToUserTypes()
            || TypeSpelling.isHidden(name, hides)
        ? null
        : type;
  }

  public int oid() {
    if (element != null) {
      return element.arrayOid();
    }
    RowType row = row();
    if (row != null && row.isNamed()) {
      return row.oid();
    }
    RangeDefinition range = range();
    if (range != null) {
      return range.own().oid();
    }
    EnumType labels = labels();
    return labels == null ? kind.oid() : labels.oid();
  }

  /// The identifier by which the catalogue knows the type: of a domain its own, where [#oid] is
  /// that of the type below, which clients see.
  public int catalogOid() {
    if (user instanceof UserType.DomainArray(DomainType domain)) {
      return domain.arrayOid();
    }
    return user instanceof DomainType domain ? domain.oid() : oid();
  }

  /// The labels of an enum, or of a domain over one; else null.
  public @Nullable EnumType labels() {
    return switch (user) {
      case EnumType labels -> labels;
      case DomainType domain -> domain.base().labels();
      case RowType _, RangeDefinition _, UserType.Name _, UserType.DomainArray _ -> null;
      case null -> null;
    };
  }

  /// The fields of a row, where they are known; else null.
  public @Nullable RowType row() {
    return user instanceof DomainType domain
        ? domain.base().row()
        : user instanceof RowType row ? row : null;
  }

  /// Returns the definition of a user-defined range or multirange type, or of a domain over one;
  /// else null.
  public @Nullable RangeDefinition range() {
    return user instanceof DomainType domain
        ? domain.base().range()
        : user instanceof RangeDefinition range ? range : null;
  }

  public @Nullable DomainType domain() {
    return user instanceof DomainType domain ? domain : null;
  }

  /// Replaces each table row type by an anonymous row with the same fields. Descriptors store types
  /// this way, except for the columns of tables and the parts of users' types, which follow changes
  /// of the table.
  public SqlType withoutTableNames() {
    if (element != null && element.user instanceof RowType && user == null) {
      SqlType plain = element.withoutTableNames();
      return plain.equals(element) ? this : array(plain);
    }
    if (!(user instanceof RowType row) || (row.isNamed() && !row.isOfTable()) || row.isOfSystem()) {
      return this;
    }
    return row(
        RowType.of(
            Each.map(
                row.fields(),
                field -> new RowType.Field(field.name(), field.type().withoutTableNames()))));
  }

  /// The ids of the tables whose row types it is made of.
  public List<Long> rowTypeTables() {
    if (element != null) {
      return element.rowTypeTables();
    }
    if (!(base().user instanceof RowType row)) {
      return List.of();
    }
    List<Long> ids =
        new ArrayList<>(
            row.isOfTable() && !row.isOfSystem() ? List.of((long) row.oid()) : List.of());
    row.types().forEach(field -> ids.addAll(field.rowTypeTables()));
    return Collections.unmodifiableList(ids);
  }

  /// Returns the base type of a domain, or else this type.
  public SqlType base() {
    return user instanceof DomainType domain ? domain.base() : this;
  }

  /// The identifier of the type of arrays of this type; 0 for an array.
  public int arrayOid() {
    RowType row = row();
    if (row != null && row.isNamed()) {
      return row.arrayOid();
    }
    RangeDefinition range = range();
    if (range != null) {
      return range.own().arrayOid();
    }
    EnumType labels = labels();
    return labels == null ? kind.arrayOid() : labels.arrayOid();
  }

  /// `atttypmod` of a column of this type.
  public int typmod() {
    if (element != null) {
      return declaredElement().typmod();
    }
    if (kind == TypeKind.INTERVAL && scale != IntervalFields.ALL) {
      return (scale << 16) | (precision & 0xffff);
    }
    if (precision < 0) {
      return -1;
    }
    return switch (kind) {
      case NUMERIC -> ((precision << 16) | (scale & 0x7ff)) + 4;
      case VARCHAR, CHAR -> precision + 4;
      case INTERVAL -> (IntervalFields.ALL_IN_MODIFIER << 16) | precision;
      default -> precision;
    };
  }

  private SqlType withTypmod(int typmod) {
    if (element != null) {
      return declaredArray(element.withTypmod(typmod));
    }
    return switch (kind) {
      case NUMERIC -> {
        int packed = typmod - 4;
        yield new SqlType(kind, (packed >> 16) & 0xffff, ((packed & 0x7ff) ^ 1024) - 1024, null);
      }
      case VARCHAR, CHAR -> new SqlType(kind, typmod - 4, -1, null);
      case INTERVAL -> {
        int fraction = typmod & 0xffff;
        int fields = typmod >> 16;
        yield new SqlType(
            kind,
            fraction == 0xffff ? -1 : fraction,
            fields == IntervalFields.ALL_IN_MODIFIER ? IntervalFields.ALL : fields,
            null);
      }
      case TIME, TIMETZ, TIMESTAMP, TIMESTAMPTZ -> new SqlType(kind, typmod, -1, null);
      default -> kind.hasPlainModifier() ? new SqlType(kind, typmod, -1, null) : this;
    };
  }

  /// The same type without length, precision and scale, and without the conditions of a domain.
  public SqlType withoutModifiers() {
    if (user instanceof DomainType domain) {
      return domain.base().withoutModifiers().withCollation(statedCollation());
    }
    if (user instanceof UserType.DomainArray) {
      return array(elementType());
    }
    return precision < 0 && scale < 0 ? this : new SqlType(kind, -1, -1, element, user, stated);
  }

  /// The same type with a length or a number of dimensions; -1 for none.
  public SqlType withPrecision(int other) {
    return new SqlType(kind, other, scale, element, user, stated);
  }

  /// Returns the type used to parse text before modifiers are applied. An interval keeps its
  /// fields, because they give a bare number its unit.
  public SqlType asRead() {
    return kind == TypeKind.INTERVAL ? this : withoutModifiers();
  }

  /// The text that `format_type(oid, typmod)` gives.
  public String sqlName() {
    if (user != null) {
      return user.name();
    }
    if (element != null) {
      return declaredElement().sqlName() + "[]";
    }
    if (kind == TypeKind.INTERVAL && scale != IntervalFields.ALL) {
      return "interval "
          + IntervalFields.text(scale)
          + (precision < 0 ? "" : "(" + precision + ")");
    }
    if (precision < 0) {
      return kind == TypeKind.CHAR ? "bpchar" : kind == TypeKind.BIT ? "\"bit\"" : kind.sqlName();
    }
    return switch (kind) {
      case NUMERIC -> "numeric(" + precision + "," + scale + ")";
      case TIME -> "time(" + precision + ") without time zone";
      case TIMETZ -> "time(" + precision + ") with time zone";
      case TIMESTAMP -> "timestamp(" + precision + ") without time zone";
      case TIMESTAMPTZ -> "timestamp(" + precision + ") with time zone";
      case VARCHAR, CHAR, INTERVAL -> kind.sqlName() + "(" + precision + ")";
      default -> kind.hasPlainModifier() ? kind.sqlName() + "(" + precision + ")" : kind.sqlName();
    };
  }

  /// The name that error messages use: as [#sqlName] without modifiers.
  public String displayName() {
    if (user != null) {
      return user.name();
    }
    return element != null ? element.displayName() + "[]" : kind.sqlName();
  }

  /// The 22P02 of a text that is no value of this type.
  public SqlException invalidInput(String text) {
    return new SqlException(
        SqlState.INVALID_TEXT_REPRESENTATION,
        "invalid input syntax for type " + displayName() + ": \"" + text + "\"");
  }

  public boolean isArray() {
    return element != null;
  }

  /// Whether it is `int2vector` or `oidvector`.
  public boolean isVector() {
    return kind == TypeKind.INT2VECTOR || kind == TypeKind.OIDVECTOR;
  }

  /// The element type of an array or of the vectors of the catalogue.
  public SqlType elementType() {
    if (element != null) {
      return element;
    }
    return switch (kind) {
      case INT2VECTOR -> INT2;
      case OIDVECTOR -> OID;
      default -> throw new AssertionError(kind + " has no elements");
    };
  }

  /// The element type of an array with the modifiers that the array was declared with.
  public SqlType declaredElement() {
    SqlType plain = elementType();
    return precision < 0 && scale < 0
        ? plain
        : new SqlType(plain.kind, precision, scale, plain.element, plain.user, plain.stated);
  }

  /// The element type of an array as it was declared, which may be a domain.
  public SqlType elementWithDomain() {
    return base().user instanceof UserType.DomainArray(DomainType domain)
        ? domain(domain)
        : declaredElement();
  }

  /// Whether elements or fields, at any depth, are of a domain.
  public boolean hasDomainParts() {
    RowType row = row();
    List<SqlType> parts =
        row != null ? row.types() : isArray() ? List.of(elementWithDomain()) : List.of();
    return Each.any(parts, part -> part.domain() != null || part.hasDomainParts());
  }

  /// The feature that a node needs to know the type and all its parts.
  public FormatFeature feature() {
    FormatFeature feature = element == null ? kind.feature() : element.feature();
    RowType row = row();
    for (SqlType field : row == null ? List.<SqlType>of() : row.types()) {
      feature = FormatFeature.later(feature, field.feature());
    }
    return feature;
  }

  /// Whether it is a string that can have a collation, or an array of such.
  public boolean isCollatable() {
    return element != null
        ? element.isCollatable()
        : kind == TypeKind.TEXT || kind == TypeKind.VARCHAR || kind == TypeKind.CHAR;
  }

  /// Whether it is `jsonb` or `citext`, or an array of one. They take no COLLATE, but their strings
  /// sort by the database's locale, whose collation the type carries while it is compared.
  public boolean sortsByLocale() {
    return element != null
        ? element.sortsByLocale()
        : kind == TypeKind.JSONB || kind == TypeKind.CITEXT;
  }

  /// Returns the collation of a string or of an array's elements; null for code point order.
  public @Nullable Collation collation() {
    Collation said = statedCollation();
    return said == null || said.isByCodePoints() ? null : said.withExplicit(false);
  }

  /// Whether strings that differ can be equal under the type's collation.
  public boolean isNondeterministic() {
    Collation said = statedCollation();
    return said != null && !said.deterministic();
  }

  /// Like [#collation], but keeps what only the parser and binder need: "C", and whether COLLATE
  /// was explicit.
  public @Nullable Collation statedCollation() {
    return element != null ? element.stated : stated;
  }

  public SqlType withCollation(@Nullable Collation other) {
    if (Objects.equals(other, statedCollation())) {
      return this;
    }
    return element != null
        ? new SqlType(kind, precision, scale, element.withCollation(other), user)
        : new SqlType(kind, precision, scale, null, user, other);
  }

  /// Reduces the [#statedCollation] to the [#collation].
  public SqlType plain() {
    return withCollation(collation());
  }

  /// Same type and collation when modifiers are left aside.
  public boolean sameKind(SqlType other) {
    if (element != null && other.element != null) {
      return element.sameKind(other.element);
    }
    EnumType labels = labels();
    EnumType others = other.labels();
    if (labels != null && others != null) {
      return labels.oid() == others.oid();
    }
    RowType row = row();
    RowType otherRow = other.row();
    if (row != null && otherRow != null) {
      return row.oid() == otherRow.oid();
    }
    return kind == other.kind
        && Objects.equals(collation(), other.collation())
        && (range() == null || oid() == other.oid());
  }

  public String label(long place) {
    return labelled().label(place);
  }

  /// The value of an enum's label; 22P02 when there is none.
  public Long place(String label) {
    return labelled().place(label);
  }

  private EnumType labelled() {
    EnumType labels = labels();
    if (labels == null) {
      throw new AssertionError(kind + " has no labels");
    }
    return labels;
  }

  /// Whether it is a row with known fields, or an array of such rows.
  public boolean hasFields() {
    return element != null ? element.hasFields() : row() != null;
  }

  /// Whether it is an enum or an array of one: a type whose oid only the catalog knows.
  public boolean isEnum() {
    return element != null ? element.isEnum() : labels() != null;
  }

  @Override
  public String toString() {
    return sqlName();
  }

  private static Map<Integer, SqlType> byOid() {
    Map<Integer, SqlType> types = new LinkedHashMap<>();
    for (TypeKind kind : TypeKind.values()) {
      if (kind.oid() == 0) {
        continue;
      }
      SqlType type = of(kind);
      types.put(kind.oid(), type);
      if (kind.arrayOid() != 0) {
        types.put(kind.arrayOid(), array(type));
      }
    }
    return types;
  }

  private static Map<String, TypeKind> byName() {
    Map<String, TypeKind> kinds = new LinkedHashMap<>();
    for (TypeKind kind : TypeKind.values()) {
      if (kind.oid() != 0) {
        kinds.put(kind.catalogName(), kind);
        kinds.putIfAbsent(kind.sqlName(), kind);
      }
    }
    kinds.put("int", TypeKind.INT4);

    kinds.put("dec", TypeKind.NUMERIC);
    kinds.put("decimal", TypeKind.NUMERIC);
    kinds.put("float", TypeKind.FLOAT8);
    return kinds;
  }
}
