package io.massifdb.sqlfrontend.algebra;

import io.massifdb.expression.datatype.CommonType;
import io.massifdb.expression.memory.Headroom;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.kvapi.admission.Work;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rel.type.RelDataTypeField;
import org.apache.calcite.rel.type.RelDataTypeFieldImpl;
import org.apache.calcite.rel.type.RelDataTypeSystemImpl;
import org.apache.calcite.rel.type.RelRecordType;
import org.apache.calcite.rel.type.StructKind;
import org.apache.calcite.sql.SqlCollation;
import org.apache.calcite.sql.type.SqlTypeFactoryImpl;
import org.apache.calcite.sql.type.SqlTypeMappingRule;
import org.apache.calcite.sql.type.SqlTypeName;
import org.apache.calcite.sql.validate.SqlValidatorUtil;
import org.jspecify.annotations.Nullable;

/// Makes [ScalarType] of our types, and of the types that Calcite asks for by itself. Confined to
/// one thread.
public final class TypeFactory extends SqlTypeFactoryImpl {
  /// Caches types without modifiers, because interning builds a digest and takes a lock.
  private static final AtomicReferenceArray<@Nullable RelDataType> PLAIN =
      new AtomicReferenceArray<>(2 * TypeKind.values().length);

  private int steps;

  public TypeFactory() {
    super(new TypeSystem());
  }

  /// Yields, checks for cancellation and checks free heap. This happens here because the binder and
  /// Calcite's rules ask for types at every step.
  void checkpoint() {
    Work.checkpoint();
    Headroom.requireForStep(steps++);
  }

  /// Row types are compared by value. Calcite would keep each in two caches of the process, though
  /// most belong to one statement.
  @Override
  protected RelDataType canonize(
      StructKind kind, List<String> names, List<RelDataType> types, boolean nullable) {
    checkpoint();
    List<RelDataTypeField> fields = new ArrayList<>(names.size());
    for (int i = 0; i < names.size(); i++) {
      fields.add(new RelDataTypeFieldImpl(names.get(i), i, types.get(i)));
    }
    return new RelRecordType(kind, fields, nullable);
  }

  @SuppressWarnings("EnumOrdinal") // a place in a table
  public RelDataType type(SqlType type, boolean nullable) {
    checkpoint();
    if (type.statedCollation() != null) {
      return interned(type.plain(), nullable);
    }
    if (type.user() != null || type.isArray() || type.precision() >= 0 || type.scale() != -1) {
      return interned(type, nullable);
    }
    int place = 2 * type.kind().ordinal() + (nullable ? 1 : 0);
    RelDataType known = PLAIN.get(place);
    if (known == null) {
      known = interned(type, nullable);
      PLAIN.set(place, known);
    }
    return known;
  }

  private RelDataType interned(SqlType type, boolean nullable) {
    SqlType elementType = type.element();
    ScalarType element = elementType == null ? null : (ScalarType) type(elementType, true);
    return canonize(new ScalarType(type, nullable, element));
  }

  /// Our type behind Calcite's; UNKNOWN for the type of NULL.
  public static SqlType sqlType(RelDataType type) {
    if (type instanceof ScalarType scalar) {
      return scalar.sqlType();
    }
    return switch (type.getSqlTypeName()) {
      case NULL, ANY, UNKNOWN -> SqlType.UNKNOWN;
      default -> throw new AssertionError("no type of ours: " + type.getFullTypeString());
    };
  }

  /// A row of nullable fields; Calcite wants different names for them.
  public RelDataType row(List<String> names, List<SqlType> types) {
    return createStructType(
        types.stream().map(type -> type(type, true)).toList(),
        SqlValidatorUtil.uniquify(names, SqlValidatorUtil.F_SUGGESTER, true));
  }

  private static @Nullable SqlType ours(SqlTypeName name) {
    return switch (name) {
      case BOOLEAN -> SqlType.BOOLEAN;
      case TINYINT, SMALLINT -> SqlType.INT2;
      case INTEGER -> SqlType.INT4;
      case BIGINT -> SqlType.INT8;
      case DECIMAL -> SqlType.NUMERIC;
      case REAL -> SqlType.FLOAT4;
      case FLOAT, DOUBLE -> SqlType.FLOAT8;
      case CHAR, VARCHAR -> SqlType.TEXT;
      case BINARY, VARBINARY -> SqlType.BYTEA;
      case DATE -> SqlType.DATE;
      case TIME -> SqlType.TIME;
      case TIMESTAMP -> SqlType.TIMESTAMP;
      case TIMESTAMP_WITH_LOCAL_TIME_ZONE, TIMESTAMP_TZ -> SqlType.TIMESTAMPTZ;
      case UUID -> SqlType.UUID;
      default -> null;
    };
  }

  @Override
  public RelDataType createSqlType(SqlTypeName typeName) {
    SqlType type = ours(typeName);
    return type == null ? super.createSqlType(typeName) : type(type, false);
  }

  @Override
  public RelDataType createSqlType(SqlTypeName typeName, int precision) {
    SqlType type = ours(typeName);
    return type == null ? super.createSqlType(typeName, precision) : type(type, false);
  }

  @Override
  public RelDataType createSqlType(SqlTypeName typeName, int precision, int scale) {
    SqlType type = ours(typeName);
    return type == null ? super.createSqlType(typeName, precision, scale) : type(type, false);
  }

  @Override
  public RelDataType createArrayType(RelDataType elementType, long maxCardinality) {
    if (!(elementType instanceof ScalarType)) {
      return super.createArrayType(elementType, maxCardinality);
    }
    SqlType element = sqlType(elementType);
    return type(element.isArray() ? element : SqlType.array(element), false);
  }

  @Override
  public RelDataType createTypeWithNullability(RelDataType type, boolean nullable) {
    checkpoint();
    if (type instanceof ScalarType scalar) {
      return scalar.isNullable() == nullable ? scalar : type(scalar.sqlType(), nullable);
    }
    return type.isStruct() && !type.isNullable() && !nullable
        ? type
        : super.createTypeWithNullability(type, nullable);
  }

  @Override
  public RelDataType createTypeWithCharsetAndCollation(
      RelDataType type, Charset charset, SqlCollation collation) {
    return type instanceof ScalarType
        ? type
        : super.createTypeWithCharsetAndCollation(type, charset, collation);
  }

  @Override
  public Charset getDefaultCharset() {
    return StandardCharsets.UTF_8;
  }

  @Override
  public @Nullable RelDataType leastRestrictive(
      List<RelDataType> types, SqlTypeMappingRule mappingRule) {
    List<SqlType> scalars = new ArrayList<>();
    boolean nullable = false;
    for (RelDataType type : types) {
      boolean untyped = type.getSqlTypeName() == SqlTypeName.NULL;
      if (!untyped && !(type instanceof ScalarType)) {
        return super.leastRestrictive(types, mappingRule);
      }
      nullable |= untyped || type.isNullable();
      scalars.add(untyped ? SqlType.UNKNOWN : sqlType(type));
    }
    if (scalars.stream().allMatch(SqlType.UNKNOWN::equals)) {
      return type(SqlType.UNKNOWN, true);
    }
    SqlType common = CommonType.of(scalars);
    return common == null ? null : type(common, nullable);
  }

  /// PostgreSQL's limits of types.
  private static final class TypeSystem extends RelDataTypeSystemImpl {
    @Override
    public int getMaxPrecision(SqlTypeName typeName) {
      return switch (typeName) {
        case DECIMAL -> 1000;
        case TIME, TIMESTAMP, TIMESTAMP_WITH_LOCAL_TIME_ZONE -> 6;
        default -> super.getMaxPrecision(typeName);
      };
    }

    @Override
    public int getMaxScale(SqlTypeName typeName) {
      return typeName == SqlTypeName.DECIMAL ? 1000 : super.getMaxScale(typeName);
    }
  }
}
