package io.massifdb.expression.registry;

import io.massifdb.expression.call.Function;
import io.massifdb.expression.datatype.BuiltIns;
import io.massifdb.expression.datatype.DataType;
import io.massifdb.expression.datatype.bit.BitType;
import io.massifdb.expression.datatype.citext.CitextType;
import io.massifdb.expression.datatype.composite.ArrayType;
import io.massifdb.expression.datatype.composite.RecordType;
import io.massifdb.expression.datatype.cube.CubeType;
import io.massifdb.expression.datatype.datetime.DateType;
import io.massifdb.expression.datatype.datetime.IntervalType;
import io.massifdb.expression.datatype.datetime.TimeType;
import io.massifdb.expression.datatype.datetime.TimestampType;
import io.massifdb.expression.datatype.datetime.ZonedTimeType;
import io.massifdb.expression.datatype.embedding.EmbeddingType;
import io.massifdb.expression.datatype.geometry.ShapeType;
import io.massifdb.expression.datatype.hstore.HstoreType;
import io.massifdb.expression.datatype.intarray.IntQueryType;
import io.massifdb.expression.datatype.ltree.LtreeType;
import io.massifdb.expression.datatype.money.MoneyType;
import io.massifdb.expression.datatype.network.InetType;
import io.massifdb.expression.datatype.network.Macaddr8Type;
import io.massifdb.expression.datatype.network.MacaddrType;
import io.massifdb.expression.datatype.range.DefinedRanges;
import io.massifdb.expression.datatype.range.RangeType;
import io.massifdb.expression.datatype.scalar.BooleanType;
import io.massifdb.expression.datatype.scalar.ByteaType;
import io.massifdb.expression.datatype.scalar.FloatType;
import io.massifdb.expression.datatype.scalar.IntegerType;
import io.massifdb.expression.datatype.scalar.JsonType;
import io.massifdb.expression.datatype.scalar.LabelType;
import io.massifdb.expression.datatype.scalar.LsnType;
import io.massifdb.expression.datatype.scalar.NumericType;
import io.massifdb.expression.datatype.scalar.OidType;
import io.massifdb.expression.datatype.scalar.SnapshotType;
import io.massifdb.expression.datatype.scalar.StringType;
import io.massifdb.expression.datatype.scalar.TidType;
import io.massifdb.expression.datatype.scalar.UuidType;
import io.massifdb.expression.datatype.scalar.Xid8Type;
import io.massifdb.expression.datatype.search.TsQueryType;
import io.massifdb.expression.datatype.search.TsVectorType;
import io.massifdb.expression.datatype.xml.XmlType;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;

/// Names the [DataType] of each [TypeKind]. The compiler refuses a kind that has none.
public final class TypeLibrary implements BuiltIns {
  @Override
  public DataType newDataType(TypeKind kind) {
    return switch (kind) {
      case BOOLEAN -> new BooleanType();
      case INT2, INT4, INT8 -> new IntegerType();
      case NUMERIC -> new NumericType();
      case FLOAT4, FLOAT8 -> new FloatType();
      case TEXT, VARCHAR, CHAR, NAME, INTERNAL_CHAR -> new StringType();
      case UNKNOWN, CSTRING, PG_NODE_TREE, ACLITEM -> new StringType();
      case REFCURSOR -> new StringType.CursorName();
      case CITEXT -> new CitextType();
      case BYTEA -> new ByteaType();
      case UUID -> new UuidType();
      case TID -> new TidType();
      case PG_LSN -> new LsnType();
      case XID8 -> new Xid8Type();
      case PG_SNAPSHOT, TXID_SNAPSHOT -> new SnapshotType();
      case OID, XID, REGPROC, REGPROCEDURE, REGOPER, REGOPERATOR, REGCOLLATION -> new OidType();
      case REGCONFIG, REGDICTIONARY, REGCLASS, REGTYPE, REGROLE, REGNAMESPACE -> new OidType();
      case JSON, JSONB, JSONPATH -> new JsonType();
      case ENUM -> new LabelType();
      case DATE -> new DateType();
      case TIME -> new TimeType();
      case TIMETZ -> new ZonedTimeType();
      case TIMESTAMP, TIMESTAMPTZ -> new TimestampType();
      case INTERVAL -> new IntervalType();
      case INET, CIDR -> new InetType();
      case MACADDR -> new MacaddrType();
      case MACADDR8 -> new Macaddr8Type();
      case BIT, VARBIT -> new BitType();
      case XML -> new XmlType();
      case MONEY -> new MoneyType();
      case POINT, LSEG, PATH, BOX, POLYGON, LINE, CIRCLE -> new ShapeType();
      case TSVECTOR -> new TsVectorType();
      case TSQUERY -> new TsQueryType();
      case HSTORE -> new HstoreType();
      case VECTOR, HALFVEC -> new EmbeddingType(kind);
      case CUBE -> new CubeType();
      case QUERY_INT -> new IntQueryType();
      case LTREE -> LtreeType.ltree();
      case LQUERY -> LtreeType.lquery();
      case LTXTQUERY -> LtreeType.ltxtquery();
      case INT4RANGE, INT4MULTIRANGE ->
          RangeType.builtIn(SqlType.INT4, kind == TypeKind.INT4MULTIRANGE);
      case INT8RANGE, INT8MULTIRANGE ->
          RangeType.builtIn(SqlType.INT8, kind == TypeKind.INT8MULTIRANGE);
      case NUMRANGE, NUMMULTIRANGE ->
          RangeType.builtIn(SqlType.NUMERIC, kind == TypeKind.NUMMULTIRANGE);
      case DATERANGE, DATEMULTIRANGE ->
          RangeType.builtIn(SqlType.DATE, kind == TypeKind.DATEMULTIRANGE);
      case TSRANGE, TSMULTIRANGE ->
          RangeType.builtIn(SqlType.TIMESTAMP, kind == TypeKind.TSMULTIRANGE);
      case TSTZRANGE, TSTZMULTIRANGE ->
          RangeType.builtIn(SqlType.TIMESTAMPTZ, kind == TypeKind.TSTZMULTIRANGE);
      case RANGE, MULTIRANGE -> new DefinedRanges();
      case ARRAY, INT2VECTOR, OIDVECTOR -> new ArrayType();
      case RECORD -> new RecordType();
      case VOID, NAMED, TRIGGER, INTERNAL, ANY, ANYELEMENT, ANYARRAY -> new StringType.Pseudo();
      case EVENT_TRIGGER, PG_DDL_COMMAND -> new StringType.Pseudo();
      case ANYNONARRAY, ANYENUM, ANYRANGE, ANYMULTIRANGE, ANYCOMPATIBLE -> new StringType.Pseudo();
      case ANYCOMPATIBLEARRAY, ANYCOMPATIBLERANGE, ANYCOMPATIBLEMULTIRANGE ->
          new StringType.Pseudo();
    };
  }

  @Override
  public Function function(String signature) {
    return FunctionLibrary.bySignature(signature);
  }
}
