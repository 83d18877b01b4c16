package io.massifdb.expression.datatype.scalar;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.bytes.ByteReader;
import io.massifdb.expression.bytes.ByteWriter;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.call.Extension;
import io.massifdb.expression.datatype.DataType;
import io.massifdb.expression.datatype.search.Configurations;
import io.massifdb.expression.text.TextEncoding;
import io.massifdb.expression.text.Texts;
import io.massifdb.expression.type.OmittedNames;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.expression.type.TypeSpelling;
import java.util.List;

/// `oid`, `xid`, and the aliases of `oid` whose text is a name in the catalog, such as `regclass`.
public final class OidType implements DataType {
  @Override
  public Object parse(String text, SqlType type, EvaluationContext context) {
    return type.kind().isRegistered() ? parseRegistered(text, type, context) : parseOid(text, type);
  }

  private static Long parseOid(String text, SqlType type) {
    return IntegerType.parse(text, type, Integer.MIN_VALUE, 0xffff_ffffL) & 0xffff_ffffL;
  }

  private static Long parseRegistered(String text, SqlType type, EvaluationContext context) {
    String name = Texts.trim(text);
    if (name.equals("-") && type.kind() != TypeKind.REGOPER) {
      return 0L;
    }
    if (isNumber(name)) {
      return parseOid(name, SqlType.OID);
    }
    if (type.kind() == TypeKind.REGTYPE) {
      SqlType named = SqlType.fromSettledName(name, context::hidesType);
      if (named != null) {
        return (long) named.oid();
      }
    }
    Long builtIn = Configurations.oid(type.kind(), name);
    if (builtIn != null) {
      return builtIn;
    }
    Long oid = context.catalog().lookUp(type.kind(), name);
    if (oid == null && context.movesToFind(type.kind(), name)) {
      oid = context.catalog().lookUp(type.kind(), name);
    }
    if (oid == null) {
      throw undefined(type.kind(), name);
    }
    return oid;
  }

  private static boolean isNumber(String name) {
    for (int i = 0; i < name.length(); i++) {
      if (name.charAt(i) < '0' || name.charAt(i) > '9') {
        return false;
      }
    }
    return !name.isEmpty();
  }

  /// Splits a name that was not found. It serves only to choose the error.
  private static List<String> parts(String name) {
    return List.of(name.replace("\"", "").replace("[]", "").split("\\.", -1));
  }

  private static SqlException undefined(TypeKind kind, String name) {
    String quoted = "\"" + name + "\" does not exist";
    return switch (kind) {
      case REGCLASS -> OmittedNames.noRelation(parts(name), name);
      case REGTYPE -> OmittedNames.noType(parts(name), name);
      case REGROLE -> new SqlException(SqlState.UNDEFINED_OBJECT, "role " + quoted);
      case REGCONFIG ->
          new SqlException(SqlState.UNDEFINED_OBJECT, "text search configuration " + quoted);
      case REGDICTIONARY ->
          new SqlException(SqlState.UNDEFINED_OBJECT, "text search dictionary " + quoted);
      case REGCOLLATION -> new SqlException(SqlState.UNDEFINED_OBJECT, "collation " + quoted);
      case REGOPER, REGOPERATOR ->
          new SqlException(SqlState.UNDEFINED_FUNCTION, "operator does not exist: " + name);
      case REGNAMESPACE -> new SqlException(SqlState.INVALID_SCHEMA_NAME, "schema " + quoted);
      default -> new SqlException(SqlState.UNDEFINED_FUNCTION, "function " + quoted);
    };
  }

  @Override
  public String format(Object value, SqlType type, EvaluationContext context) {
    return type.kind().isRegistered() && !context.showsOids()
        ? formatRegistered((Long) value, type.kind(), context)
        : value.toString();
  }

  private static String formatRegistered(long oid, TypeKind kind, EvaluationContext context) {
    if (oid == 0) {
      return kind == TypeKind.REGOPER || kind == TypeKind.REGOPERATOR ? "0" : "-";
    }
    if (kind == TypeKind.REGTYPE) {
      SqlType type = SqlType.fromOid((int) oid, -1);
      if (type != null && Extension.of(type) == null) {
        return TypeSpelling.reachable(type.displayName(), context::hidesType);
      }
      // Only the catalog knows whether an extension's type needs its schema.
      if (type != null && !context.hasCatalog()) {
        return type.displayName();
      }
    }
    String name = context.catalog().display(kind, oid);
    return name == null ? Long.toString(oid) : name;
  }

  @Override
  public void send(ByteWriter out, Object value, SqlType type, TextEncoding encoding) {
    out.writeInt(((Long) value).intValue());
  }

  @Override
  public Object receive(ByteReader in, SqlType type, TextEncoding encoding) {
    return Integer.toUnsignedLong(in.readInt());
  }

  @Override
  public Object convert(
      Object value, SqlType from, SqlType to, boolean explicit, EvaluationContext context) {
    long number = (Long) value;
    if (number < Integer.MIN_VALUE || number > 0xffff_ffffL) {
      throw new SqlException(SqlState.NUMERIC_VALUE_OUT_OF_RANGE, "OID out of range");
    }
    return number & 0xffff_ffffL;
  }
}
