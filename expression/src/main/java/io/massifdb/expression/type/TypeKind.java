package io.massifdb.expression.type;

import static io.massifdb.kvapi.FormatFeature.BASE;

import io.massifdb.kvapi.FormatFeature;
import org.jspecify.annotations.Nullable;

/// The types of PostgreSQL that MassifDB knows, with what `pg_type` says about them: identifiers,
/// names, category (the letter of `typcategory`), whether the type is preferred in its category,
/// and the width (`typlen`). All that a type does with its values is in its `DataType`.
///
/// The types of the first release name no [FormatFeature]. Every later type names one, which is
/// `BASE` once the previous release knows the type.
public enum TypeKind {
  BOOLEAN(16, 1000, "bool", "boolean", 'B', true, 1, Datum.BOOLEAN),
  INT2(21, 1005, "int2", "smallint", 'N', false, 2, Datum.LONG),
  INT4(23, 1007, "int4", "integer", 'N', false, 4, Datum.LONG),
  INT8(20, 1016, "int8", "bigint", 'N', false, 8, Datum.LONG),
  NUMERIC(1700, 1231, "numeric", 'N', -1, Datum.NUMERIC),
  FLOAT4(700, 1021, "float4", "real", 'N', false, 4, Datum.DOUBLE),
  FLOAT8(701, 1022, "float8", "double precision", 'N', true, 8, Datum.DOUBLE),
  TEXT(25, 1009, "text", "text", 'S', true, -1, Datum.TEXT),
  VARCHAR(1043, 1015, "varchar", "character varying", 'S', false, -1, Datum.TEXT),
  CHAR(1042, 1014, "bpchar", "character", 'S', false, -1, Datum.TEXT),
  NAME(19, 1003, "name", 'S', 64, Datum.TEXT),
  INTERNAL_CHAR(18, 1002, "char", "\"char\"", 'Z', false, 1, Datum.TEXT),
  BYTEA(17, 1001, "bytea", 'U', -1, Datum.BYTES),
  DATE(1082, 1182, "date", 'D', 4, Datum.LONG),
  TIME(1083, 1183, "time", "time without time zone", 'D', false, 8, Datum.LONG),
  TIMETZ(1266, 1270, "timetz", "time with time zone", 'D', false, 12, Datum.LONG),
  TIMESTAMP(1114, 1115, "timestamp", "timestamp without time zone", 'D', false, 8, Datum.LONG),
  TIMESTAMPTZ(1184, 1185, "timestamptz", "timestamp with time zone", 'D', true, 8, Datum.LONG),
  INTERVAL(1186, 1187, "interval", "interval", 'T', true, 16, Datum.INTERVAL),
  INET(869, 1041, "inet", "inet", 'I', true, -1, Datum.BYTES),
  CIDR(650, 651, "cidr", 'I', -1, Datum.BYTES),
  MACADDR(829, 1040, "macaddr", 'U', 6, Datum.BYTES),
  PG_LSN(3220, 3221, "pg_lsn", 'U', 8, Datum.BYTES),
  UUID(2950, 2951, "uuid", 'U', 16, Datum.UUID),
  OID(26, 1028, "oid", "oid", 'N', true, 4, Datum.LONG),
  XID(28, 1011, "xid", 'U', 4, Datum.LONG),
  TID(27, 1010, "tid", 'U', 6, Datum.BYTES, BASE),
  REGPROC(24, 1008, "regproc", 'N', 4, Datum.LONG),
  REGPROCEDURE(2202, 2207, "regprocedure", 'N', 4, Datum.LONG),
  REGOPER(2203, 2208, "regoper", 'N', 4, Datum.LONG),
  REGOPERATOR(2204, 2209, "regoperator", 'N', 4, Datum.LONG),
  REGCOLLATION(4191, 4192, "regcollation", 'N', 4, Datum.LONG),
  REGCONFIG(3734, 3735, "regconfig", 'N', 4, Datum.LONG, BASE),
  REGDICTIONARY(3769, 3770, "regdictionary", 'N', 4, Datum.LONG, BASE),
  REGCLASS(2205, 2210, "regclass", 'N', 4, Datum.LONG),
  REGTYPE(2206, 2211, "regtype", 'N', 4, Datum.LONG),
  REGROLE(4096, 4097, "regrole", 'N', 4, Datum.LONG),
  REGNAMESPACE(4089, 4090, "regnamespace", 'N', 4, Datum.LONG),
  JSON(114, 199, "json", 'U', -1, Datum.TEXT),
  JSONB(3802, 3807, "jsonb", 'U', -1, Datum.TEXT),
  JSONPATH(4072, 4073, "jsonpath", 'U', -1, Datum.TEXT),
  PG_NODE_TREE(194, 0, "pg_node_tree", 'Z', -1, Datum.TEXT),
  ACLITEM(1033, 1034, "aclitem", 'U', 12, Datum.TEXT),
  BIT(1560, 1561, "bit", 'V', -1, Datum.BYTES, BASE),
  VARBIT(1562, 1563, "varbit", "bit varying", 'V', true, -1, Datum.BYTES, BASE),
  MACADDR8(774, 775, "macaddr8", 'U', 8, Datum.BYTES, BASE),
  XML(142, 143, "xml", 'U', -1, Datum.TEXT, BASE),
  MONEY(790, 791, "money", 'N', 8, Datum.LONG, BASE),
  INT4RANGE(3904, 3905, "int4range", 'R', -1, Datum.BYTES, BASE),
  INT8RANGE(3926, 3927, "int8range", 'R', -1, Datum.BYTES, BASE),
  NUMRANGE(3906, 3907, "numrange", 'R', -1, Datum.BYTES, BASE),
  DATERANGE(3912, 3913, "daterange", 'R', -1, Datum.BYTES, BASE),
  TSRANGE(3908, 3909, "tsrange", 'R', -1, Datum.BYTES, BASE),
  TSTZRANGE(3910, 3911, "tstzrange", 'R', -1, Datum.BYTES, BASE),
  INT4MULTIRANGE(4451, 6150, "int4multirange", 'R', -1, Datum.BYTES, BASE),
  INT8MULTIRANGE(4536, 6157, "int8multirange", 'R', -1, Datum.BYTES, BASE),
  NUMMULTIRANGE(4532, 6151, "nummultirange", 'R', -1, Datum.BYTES, BASE),
  DATEMULTIRANGE(4535, 6155, "datemultirange", 'R', -1, Datum.BYTES, BASE),
  TSMULTIRANGE(4533, 6152, "tsmultirange", 'R', -1, Datum.BYTES, BASE),
  TSTZMULTIRANGE(4534, 6153, "tstzmultirange", 'R', -1, Datum.BYTES, BASE),
  /// A user-defined range type, described by [SqlType#range].
  RANGE(0, 0, "anyrange", 'R', -1, Datum.BYTES, BASE),
  MULTIRANGE(0, 0, "anymultirange", 'R', -1, Datum.BYTES, BASE),
  POINT(600, 1017, "point", 'G', 16, Datum.BYTES, BASE),
  LSEG(601, 1018, "lseg", 'G', 32, Datum.BYTES, BASE),
  PATH(602, 1019, "path", 'G', -1, Datum.BYTES, BASE),
  BOX(603, 1020, "box", 'G', 32, Datum.BYTES, BASE),
  POLYGON(604, 1027, "polygon", 'G', -1, Datum.BYTES, BASE),
  LINE(628, 629, "line", 'G', 24, Datum.BYTES, BASE),
  CIRCLE(718, 719, "circle", 'G', 24, Datum.BYTES, BASE),
  REFCURSOR(1790, 2201, "refcursor", 'U', -1, Datum.TEXT, BASE),
  XID8(5069, 271, "xid8", 'U', 8, Datum.BYTES, FormatFeature.TRANSACTION_SNAPSHOTS),
  PG_SNAPSHOT(5038, 5039, "pg_snapshot", 'U', -1, Datum.TEXT, FormatFeature.TRANSACTION_SNAPSHOTS),
  TXID_SNAPSHOT(
      2970, 2949, "txid_snapshot", 'U', -1, Datum.TEXT, FormatFeature.TRANSACTION_SNAPSHOTS),
  CITEXT(8000, 8001, "citext", 'S', -1, Datum.TEXT, BASE),
  TSVECTOR(3614, 3643, "tsvector", 'U', -1, Datum.BYTES, BASE),
  TSQUERY(3615, 3645, "tsquery", 'U', -1, Datum.BYTES, BASE),
  HSTORE(8010, 8011, "hstore", 'U', -1, Datum.BYTES, BASE),
  LTREE(8012, 8013, "ltree", 'U', -1, Datum.TEXT, BASE),
  LQUERY(8014, 8015, "lquery", 'U', -1, Datum.TEXT, BASE),
  LTXTQUERY(8016, 8017, "ltxtquery", 'U', -1, Datum.TEXT, BASE),
  VECTOR(8018, 8019, "vector", 'U', -1, Datum.BYTES, BASE),
  HALFVEC(8020, 8021, "halfvec", 'U', -1, Datum.BYTES, BASE),
  CUBE(8022, 8023, "cube", 'U', -1, Datum.BYTES, FormatFeature.MORE_EXTENSIONS),
  QUERY_INT(8024, 8025, "query_int", 'U', -1, Datum.BYTES, FormatFeature.MORE_EXTENSIONS),
  ARRAY(0, 0, "anyarray", 'A', -1, Datum.ARRAY),
  /// A user-defined enum, described by [SqlType#labels].
  ENUM(0, 0, "anyenum", 'E', 4, Datum.LONG),
  /// A name that is not looked up yet.
  NAMED(0, 0, "unknown", 'X', -2, Datum.TEXT),
  INT2VECTOR(22, 1006, "int2vector", 'A', -1, Datum.ARRAY),
  OIDVECTOR(30, 1013, "oidvector", 'A', -1, Datum.ARRAY),
  RECORD(2249, 2287, "record", 'P', -1, Datum.RECORD),
  UNKNOWN(705, 0, "unknown", 'X', -2, Datum.TEXT),
  CSTRING(2275, 1263, "cstring", 'P', -2, Datum.TEXT),
  VOID(2278, 0, "void", 'P', 4, Datum.TEXT),
  TRIGGER(2279, 0, "trigger", 'P', 4, Datum.TEXT),
  EVENT_TRIGGER(3838, 0, "event_trigger", 'P', 4, Datum.TEXT, FormatFeature.EVENT_TRIGGERS),
  PG_DDL_COMMAND(32, 0, "pg_ddl_command", 'P', 8, Datum.TEXT, FormatFeature.EVENT_TRIGGERS),
  INTERNAL(2281, 0, "internal", 'P', 8, Datum.TEXT),
  ANY(2276, 0, "any", "\"any\"", 'P', false, 4, Datum.ANY),
  ANYELEMENT(2283, 0, "anyelement", 'P', 4, Datum.ANY),
  ANYARRAY(2277, 0, "anyarray", 'P', -1, Datum.ANY),
  ANYNONARRAY(2776, 0, "anynonarray", 'P', 4, Datum.ANY),
  ANYENUM(3500, 0, "anyenum", 'P', 4, Datum.LONG),
  ANYRANGE(3831, 0, "anyrange", 'P', -1, Datum.TEXT),
  ANYMULTIRANGE(4537, 0, "anymultirange", 'P', -1, Datum.TEXT),
  ANYCOMPATIBLERANGE(5080, 0, "anycompatiblerange", 'P', -1, Datum.TEXT),
  ANYCOMPATIBLEMULTIRANGE(4538, 0, "anycompatiblemultirange", 'P', -1, Datum.TEXT),
  ANYCOMPATIBLE(5077, 0, "anycompatible", 'P', 4, Datum.ANY),
  ANYCOMPATIBLEARRAY(5078, 0, "anycompatiblearray", 'P', -1, Datum.ANY);

  /// How values of a type are held in vectors.
  public enum Representation {
    LONG,
    DOUBLE,
    BYTES,
    OBJECT
  }

  /// The Java class of a value. It decides how rows, keys and messages store the value.
  public enum Datum {
    BOOLEAN(Representation.LONG),
    LONG(Representation.LONG),
    DOUBLE(Representation.DOUBLE),
    TEXT(Representation.BYTES),
    /// A `byte[]`, in PostgreSQL's order when compared without signs, unless it has a `KeyOrder`.
    BYTES(Representation.BYTES),
    UUID(Representation.BYTES),
    NUMERIC(Representation.OBJECT),
    INTERVAL(Representation.OBJECT),
    ARRAY(Representation.OBJECT),
    RECORD(Representation.OBJECT),
    /// The type stands for others, and no value of it is stored.
    ANY(Representation.OBJECT);

    private final Representation representation;

    Datum(Representation representation) {
      this.representation = representation;
    }
  }

  private final int oid;
  private final int arrayOid;
  private final String catalogName;
  private final String sqlName;
  private final char category;
  private final boolean preferred;
  private final int length;
  private final Datum datum;
  private final @Nullable FormatFeature feature;

  TypeKind(int oid, int arrayOid, String name, char category, int length, Datum datum) {
    this(oid, arrayOid, name, name, category, false, length, datum, null);
  }

  TypeKind(
      int oid,
      int arrayOid,
      String catalogName,
      String sqlName,
      char category,
      boolean preferred,
      int length,
      Datum datum) {
    this(oid, arrayOid, catalogName, sqlName, category, preferred, length, datum, null);
  }

  TypeKind(
      int oid,
      int arrayOid,
      String name,
      char category,
      int length,
      Datum datum,
      FormatFeature feature) {
    this(oid, arrayOid, name, name, category, false, length, datum, feature);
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
      @Nullable FormatFeature feature) {
    this.oid = oid;
    this.arrayOid = arrayOid;
    this.catalogName = catalogName;
    this.sqlName = sqlName;
    this.category = category;
    this.preferred = preferred;
    this.length = length;
    this.datum = datum;
    this.feature = feature;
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
    return datum.representation;
  }

  public Datum datum() {
    return datum;
  }

  /// The feature that a node needs to know the type.
  public FormatFeature feature() {
    return feature == null ? BASE : feature;
  }

  /// Whether the type came after users could define types, or belongs to an extension. Only the
  /// catalog can then tell what its name means.
  public boolean yieldsToUserTypes() {
    return feature != null;
  }

  /// Types whose value is a Java String.
  public boolean isText() {
    return datum == Datum.TEXT;
  }

  /// Types whose value is a Java `byte[]`.
  public boolean isBytes() {
    return datum == Datum.BYTES;
  }

  /// `pg_type.typdelim`: what separates elements in the text of an array.
  public char delimiter() {
    return this == BOX ? ';' : ',';
  }

  /// Whether a release after the first added the type, other than as an alias of `oid`. Such a type
  /// gets its comparison operators, shards and kernels without being listed anywhere.
  public boolean isAdded() {
    return feature != null && !isRegistered();
  }

  /// Whether it is pgvector's `vector` or `halfvec`.
  public boolean isEmbedding() {
    return this == VECTOR || this == HALFVEC;
  }

  /// Whether the type's modifier is simply its number of bits or of dimensions.
  boolean hasPlainModifier() {
    return category == 'V' || isEmbedding();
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
