package io.massifdb.expression.type;

import static io.massifdb.expression.type.TypeKind.Representation.BYTES;
import static io.massifdb.expression.type.TypeKind.Representation.DOUBLE;
import static io.massifdb.expression.type.TypeKind.Representation.LONG;
import static io.massifdb.expression.type.TypeKind.Representation.OBJECT;

import io.massifdb.expression.datatype.DataType;
import io.massifdb.expression.datatype.DataType.Datum;
import io.massifdb.expression.datatype.bit.BitType;
import io.massifdb.expression.datatype.citext.CitextType;
import io.massifdb.expression.datatype.geometry.ShapeType;
import io.massifdb.expression.datatype.hstore.HstoreType;
import io.massifdb.expression.datatype.ltree.LtreeType;
import io.massifdb.expression.datatype.money.MoneyType;
import io.massifdb.expression.datatype.network.Macaddr8Type;
import io.massifdb.expression.datatype.range.DefinedRanges;
import io.massifdb.expression.datatype.range.RangeType;
import io.massifdb.expression.datatype.scalar.CursorNameType;
import io.massifdb.expression.datatype.search.TsQueryType;
import io.massifdb.expression.datatype.search.TsVectorType;
import io.massifdb.expression.datatype.xml.XmlType;
import io.massifdb.expression.vector.Vector;
import io.massifdb.kvapi.FormatFeature;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The types of PostgreSQL that MassifDB knows, with what `pg_type` says about them: identifiers,
/// names, category (the letter of `typcategory`), whether the type is preferred in its category,
/// and the width (`typlen`). The representation says which [Vector] and which Java class hold a
/// value.
@SuppressWarnings("ImmutableEnumChecker") // a DataType has no state
public enum TypeKind {
  BOOLEAN(16, 1000, "bool", "boolean", 'B', true, 1, LONG),
  INT2(21, 1005, "int2", "smallint", 'N', false, 2, LONG),
  INT4(23, 1007, "int4", "integer", 'N', false, 4, LONG),
  INT8(20, 1016, "int8", "bigint", 'N', false, 8, LONG),
  NUMERIC(1700, 1231, "numeric", "numeric", 'N', false, -1, OBJECT),
  FLOAT4(700, 1021, "float4", "real", 'N', false, 4, DOUBLE),
  FLOAT8(701, 1022, "float8", "double precision", 'N', true, 8, DOUBLE),
  TEXT(25, 1009, "text", "text", 'S', true, -1, BYTES),
  VARCHAR(1043, 1015, "varchar", "character varying", 'S', false, -1, BYTES),
  CHAR(1042, 1014, "bpchar", "character", 'S', false, -1, BYTES),
  NAME(19, 1003, "name", "name", 'S', false, 64, BYTES),
  INTERNAL_CHAR(18, 1002, "char", "\"char\"", 'Z', false, 1, BYTES),
  BYTEA(17, 1001, "bytea", "bytea", 'U', false, -1, BYTES),
  DATE(1082, 1182, "date", "date", 'D', false, 4, LONG),
  TIME(1083, 1183, "time", "time without time zone", 'D', false, 8, LONG),
  TIMETZ(1266, 1270, "timetz", "time with time zone", 'D', false, 12, LONG),
  TIMESTAMP(1114, 1115, "timestamp", "timestamp without time zone", 'D', false, 8, LONG),
  TIMESTAMPTZ(1184, 1185, "timestamptz", "timestamp with time zone", 'D', true, 8, LONG),
  INTERVAL(1186, 1187, "interval", "interval", 'T', true, 16, OBJECT),
  INET(869, 1041, "inet", "inet", 'I', true, -1, BYTES),
  CIDR(650, 651, "cidr", "cidr", 'I', false, -1, BYTES),
  MACADDR(829, 1040, "macaddr", "macaddr", 'U', false, 6, BYTES),
  PG_LSN(3220, 3221, "pg_lsn", "pg_lsn", 'U', false, 8, BYTES),
  UUID(2950, 2951, "uuid", "uuid", 'U', false, 16, BYTES),
  OID(26, 1028, "oid", "oid", 'N', true, 4, LONG),
  XID(28, 1011, "xid", "xid", 'U', false, 4, LONG),
  REGPROC(24, 1008, "regproc", "regproc", 'N', false, 4, LONG),
  REGPROCEDURE(2202, 2207, "regprocedure", "regprocedure", 'N', false, 4, LONG),
  REGOPER(2203, 2208, "regoper", "regoper", 'N', false, 4, LONG),
  REGOPERATOR(2204, 2209, "regoperator", "regoperator", 'N', false, 4, LONG),
  REGCOLLATION(4191, 4192, "regcollation", "regcollation", 'N', false, 4, LONG),
  REGCONFIG(3734, 3735, "regconfig", "regconfig", 'N', false, 4, LONG),
  REGDICTIONARY(3769, 3770, "regdictionary", "regdictionary", 'N', false, 4, LONG),
  REGCLASS(2205, 2210, "regclass", "regclass", 'N', false, 4, LONG),
  REGTYPE(2206, 2211, "regtype", "regtype", 'N', false, 4, LONG),
  REGROLE(4096, 4097, "regrole", "regrole", 'N', false, 4, LONG),
  REGNAMESPACE(4089, 4090, "regnamespace", "regnamespace", 'N', false, 4, LONG),
  JSON(114, 199, "json", "json", 'U', false, -1, BYTES),
  JSONB(3802, 3807, "jsonb", "jsonb", 'U', false, -1, BYTES),
  JSONPATH(4072, 4073, "jsonpath", "jsonpath", 'U', false, -1, BYTES),
  PG_NODE_TREE(194, 0, "pg_node_tree", "pg_node_tree", 'Z', false, -1, BYTES),
  ACLITEM(1033, 1034, "aclitem", "aclitem", 'U', false, 12, BYTES),
  BIT(1560, 1561, "bit", 'V', -1, BitType::new),
  VARBIT(1562, 1563, "varbit", "bit varying", 'V', true, -1, Datum.BYTES, BitType::new),
  MACADDR8(774, 775, "macaddr8", 'U', 8, Macaddr8Type::new),
  XML(142, 143, "xml", 'U', -1, Datum.TEXT, XmlType::new),
  MONEY(790, 791, "money", 'N', 8, Datum.LONG, MoneyType::new),
  INT4RANGE(3904, 3905, "int4range", 'R', -1, () -> RangeType.ofRanges(SqlType.INT4)),
  INT8RANGE(3926, 3927, "int8range", 'R', -1, () -> RangeType.ofRanges(SqlType.INT8)),
  NUMRANGE(3906, 3907, "numrange", 'R', -1, () -> RangeType.ofRanges(SqlType.NUMERIC)),
  DATERANGE(3912, 3913, "daterange", 'R', -1, () -> RangeType.ofRanges(SqlType.DATE)),
  TSRANGE(3908, 3909, "tsrange", 'R', -1, () -> RangeType.ofRanges(SqlType.TIMESTAMP)),
  TSTZRANGE(3910, 3911, "tstzrange", 'R', -1, () -> RangeType.ofRanges(SqlType.TIMESTAMPTZ)),
  INT4MULTIRANGE(
      4451, 6150, "int4multirange", 'R', -1, () -> RangeType.ofMultiranges(SqlType.INT4)),
  INT8MULTIRANGE(
      4536, 6157, "int8multirange", 'R', -1, () -> RangeType.ofMultiranges(SqlType.INT8)),
  NUMMULTIRANGE(
      4532, 6151, "nummultirange", 'R', -1, () -> RangeType.ofMultiranges(SqlType.NUMERIC)),
  DATEMULTIRANGE(
      4535, 6155, "datemultirange", 'R', -1, () -> RangeType.ofMultiranges(SqlType.DATE)),
  TSMULTIRANGE(
      4533, 6152, "tsmultirange", 'R', -1, () -> RangeType.ofMultiranges(SqlType.TIMESTAMP)),
  TSTZMULTIRANGE(
      4534, 6153, "tstzmultirange", 'R', -1, () -> RangeType.ofMultiranges(SqlType.TIMESTAMPTZ)),
  /// A user's: which one, [SqlType#range] says.
  RANGE(0, 0, "anyrange", 'R', -1, DefinedRanges::new),
  MULTIRANGE(0, 0, "anymultirange", 'R', -1, DefinedRanges::new),
  POINT(600, 1017, "point", 'G', 16, ShapeType::new),
  LSEG(601, 1018, "lseg", 'G', 32, ShapeType::new),
  PATH(602, 1019, "path", 'G', -1, ShapeType::new),
  BOX(603, 1020, "box", 'G', 32, ShapeType::new),
  POLYGON(604, 1027, "polygon", 'G', -1, ShapeType::new),
  LINE(628, 629, "line", 'G', 24, ShapeType::new),
  CIRCLE(718, 719, "circle", 'G', 24, ShapeType::new),
  REFCURSOR(1790, 2201, "refcursor", 'U', -1, Datum.TEXT, CursorNameType::new),
  CITEXT(8000, 8001, "citext", 'S', -1, Datum.TEXT, CitextType::new),
  TSVECTOR(3614, 3643, "tsvector", 'U', -1, Datum.BYTES, TsVectorType::new),
  TSQUERY(3615, 3645, "tsquery", 'U', -1, Datum.BYTES, TsQueryType::new),
  HSTORE(8010, 8011, "hstore", 'U', -1, Datum.BYTES, HstoreType::new),
  LTREE(8012, 8013, "ltree", 'U', -1, Datum.TEXT, LtreeType::ltree),
  LQUERY(8014, 8015, "lquery", 'U', -1, Datum.TEXT, LtreeType::lquery),
  LTXTQUERY(8016, 8017, "ltxtquery", 'U', -1, Datum.TEXT, LtreeType::ltxtquery),
  ARRAY(0, 0, "anyarray", "anyarray", 'A', false, -1, OBJECT),
  /// A type of a user's: which one, [SqlType#labels] says.
  ENUM(0, 0, "anyenum", "anyenum", 'E', false, 4, LONG),
  /// A name that is not looked up yet.
  NAMED(0, 0, "unknown", "unknown", 'X', false, -2, BYTES),
  INT2VECTOR(22, 1006, "int2vector", "int2vector", 'A', false, -1, OBJECT),
  OIDVECTOR(30, 1013, "oidvector", "oidvector", 'A', false, -1, OBJECT),
  RECORD(2249, 2287, "record", "record", 'P', false, -1, OBJECT),
  UNKNOWN(705, 0, "unknown", "unknown", 'X', false, -2, BYTES),
  CSTRING(2275, 1263, "cstring", "cstring", 'P', false, -2, BYTES),
  VOID(2278, 0, "void", "void", 'P', false, 4, BYTES),
  TRIGGER(2279, 0, "trigger", "trigger", 'P', false, 4, BYTES),
  INTERNAL(2281, 0, "internal", "internal", 'P', false, 8, BYTES),
  ANY(2276, 0, "any", "\"any\"", 'P', false, 4, OBJECT),
  ANYELEMENT(2283, 0, "anyelement", "anyelement", 'P', false, 4, OBJECT),
  ANYARRAY(2277, 0, "anyarray", "anyarray", 'P', false, -1, OBJECT),
  ANYNONARRAY(2776, 0, "anynonarray", "anynonarray", 'P', false, 4, OBJECT),
  ANYENUM(3500, 0, "anyenum", "anyenum", 'P', false, 4, LONG),
  ANYRANGE(3831, 0, "anyrange", "anyrange", 'P', false, -1, BYTES),
  ANYMULTIRANGE(4537, 0, "anymultirange", "anymultirange", 'P', false, -1, BYTES),
  ANYCOMPATIBLERANGE(5080, 0, "anycompatiblerange", "anycompatiblerange", 'P', false, -1, BYTES),
  ANYCOMPATIBLEMULTIRANGE(
      4538, 0, "anycompatiblemultirange", "anycompatiblemultirange", 'P', false, -1, BYTES),
  ANYCOMPATIBLE(5077, 0, "anycompatible", "anycompatible", 'P', false, 4, OBJECT),
  ANYCOMPATIBLEARRAY(5078, 0, "anycompatiblearray", "anycompatiblearray", 'P', false, -1, OBJECT);

  /// How values of a type are held in vectors.
  public enum Representation {
    LONG,
    DOUBLE,
    BYTES,
    OBJECT
  }

  private final int oid;
  private final int arrayOid;
  private final String catalogName;
  private final String sqlName;
  private final char category;
  private final boolean preferred;
  private final int length;
  private final Representation representation;
  private @Nullable Datum datum;
  private @Nullable Supplier<DataType> maker;
  private @Nullable DataType dataType;

  TypeKind(
      int oid, int arrayOid, String name, char category, int length, Supplier<DataType> maker) {
    this(oid, arrayOid, name, category, length, Datum.BYTES, maker);
  }

  TypeKind(
      int oid,
      int arrayOid,
      String name,
      char category,
      int length,
      Datum datum,
      Supplier<DataType> maker) {
    this(oid, arrayOid, name, name, category, false, length, datum, maker);
  }

  TypeKind(
      int oid,
      int arrayOid,
      String catalogName,
      String sqlName,
      char category,
      boolean preferred,
      int length,
      Datum datum,
      Supplier<DataType> maker) {
    this(
        oid,
        arrayOid,
        catalogName,
        sqlName,
        category,
        preferred,
        length,
        datum == Datum.LONG ? LONG : BYTES);
    this.datum = datum;
    this.maker = maker;
  }

  TypeKind(
      int oid,
      int arrayOid,
      String catalogName,
      String sqlName,
      char category,
      boolean preferred,
      int length,
      Representation representation) {
    this.oid = oid;
    this.arrayOid = arrayOid;
    this.catalogName = catalogName;
    this.sqlName = sqlName;
    this.category = category;
    this.preferred = preferred;
    this.length = length;
    this.representation = representation;
  }

  /// `pg_type.oid`; 0 for [#ARRAY], whose identifier follows from its element.
  public int oid() {
    return oid;
  }

  /// `pg_type.typarray`.
  public int arrayOid() {
    return arrayOid;
  }

  /// `pg_type.typname`.
  public String catalogName() {
    return catalogName;
  }

  /// The name that SQL uses, as `format_type` prints it without modifiers.
  public String sqlName() {
    return sqlName;
  }

  /// `pg_type.typcategory`.
  public char category() {
    return category;
  }

  /// `pg_type.typispreferred`.
  public boolean preferred() {
    return preferred;
  }

  /// `pg_type.typlen`.
  public int length() {
    return length;
  }

  public Representation representation() {
    return representation;
  }

  /// Null for the types that the codecs, casts and comparisons know by themselves.
  public @Nullable DataType dataType() {
    // Made late, since its class may name other types. Two threads may each make one.
    if (dataType == null && maker != null) {
      dataType = maker.get();
    }
    return dataType;
  }

  /// The feature that a node needs to know the type. New types are [DataType]s, and one that this
  /// method does not list fails at its first use instead of passing for an older one.
  public FormatFeature feature() {
    return switch (this) {
      case REGCONFIG,
          REGDICTIONARY,
          BIT,
          VARBIT,
          MACADDR8,
          XML,
          MONEY,
          INT4RANGE,
          INT8RANGE,
          NUMRANGE,
          DATERANGE,
          TSRANGE,
          TSTZRANGE,
          INT4MULTIRANGE,
          INT8MULTIRANGE,
          NUMMULTIRANGE,
          DATEMULTIRANGE,
          TSMULTIRANGE,
          TSTZMULTIRANGE,
          RANGE,
          MULTIRANGE,
          POINT,
          LSEG,
          PATH,
          BOX,
          POLYGON,
          LINE,
          CIRCLE,
          REFCURSOR,
          CITEXT,
          TSVECTOR,
          TSQUERY,
          HSTORE,
          LTREE,
          LQUERY,
          LTXTQUERY ->
          FormatFeature.APPLICATION_TYPES;
      default -> {
        if (maker != null) {
          throw new AssertionError("the type " + this + " has no format feature");
        }
        yield FormatFeature.BASE;
      }
    };
  }

  /// Types whose value is a Java String.
  public boolean isText() {
    return representation == BYTES && !isBytes() && this != UUID;
  }

  /// Types whose value is a Java `byte[]`, in PostgreSQL's order when compared without signs unless
  /// they have a [KeyOrder].
  public boolean isBytes() {
    return switch (this) {
      case BYTEA, INET, CIDR, MACADDR, PG_LSN -> true;
      default -> datum == Datum.BYTES;
    };
  }

  /// `pg_type.typdelim`: what separates elements in the text of an array.
  public char delimiter() {
    return this == BOX ? ';' : ',';
  }

  /// Whether it is a [DataType] whose values cannot be sorted, grouped or hashed.
  public boolean isUnordered() {
    DataType own = dataType();
    return own != null && !own.isOrdered();
  }

  public boolean isInteger() {
    return this == INT2 || this == INT4 || this == INT8;
  }

  /// Aliases of `oid` whose text form is a name in the catalogue.
  public boolean isRegistered() {
    return switch (this) {
      case REGPROC,
          REGPROCEDURE,
          REGOPER,
          REGOPERATOR,
          REGCOLLATION,
          REGCONFIG,
          REGDICTIONARY,
          REGCLASS,
          REGTYPE,
          REGROLE,
          REGNAMESPACE ->
          true;
      default -> false;
    };
  }

  /// Types that stand for others in signatures of polymorphic functions.
  public boolean isPolymorphic() {
    return switch (this) {
      case ANYRANGE, ANYMULTIRANGE, ANYCOMPATIBLERANGE, ANYCOMPATIBLEMULTIRANGE -> true;
      case ANY, ANYELEMENT, ANYARRAY, ANYNONARRAY, ANYENUM, ANYCOMPATIBLE, ANYCOMPATIBLEARRAY ->
          true;
      default -> false;
    };
  }
}
