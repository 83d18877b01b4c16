package io.massifdb.catalog.codec;

import static io.massifdb.catalog.codec.LegacyDescriptors.list;
import static io.massifdb.catalog.codec.LegacyDescriptors.requiredText;
import static io.massifdb.catalog.codec.LegacyDescriptors.text;

import io.massifdb.catalog.descriptor.Owner;
import io.massifdb.catalog.descriptor.TypeDescriptor;
import io.massifdb.expression.codec.ExpressionCodec;
import io.massifdb.expression.type.DomainType;
import io.massifdb.expression.type.EnumType;
import io.massifdb.expression.type.RowType;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import java.io.DataInputStream;
import java.io.IOException;

/// The part of [LegacyDescriptors] about types.
final class LegacyTypes {
  private static final String DOMAIN = "DOMAIN";
  private static final String DOMAIN_ARRAY = "DOMAIN_ARRAY";
  private static final String ROW = "ROW";

  private LegacyTypes() {}

  static TypeDescriptor read(DataInputStream in) throws IOException {
    return new TypeDescriptor(
        in.readLong(),
        in.readLong(),
        in.readLong(),
        requiredText(in),
        readType(in),
        in.readLong(),
        Owner.named(requiredText(in)));
  }

  static SqlType readType(DataInputStream in) throws IOException {
    String name = requiredText(in);
    if (name.equals(DOMAIN)) {
      return SqlType.domain(readDomain(in));
    }
    if (name.equals(DOMAIN_ARRAY)) {
      return SqlType.declaredArray(SqlType.domain(readDomain(in)));
    }
    if (name.equals(ROW)) {
      return SqlType.row(readRow(in));
    }
    TypeKind kind = TypeKind.valueOf(name);
    if (kind == TypeKind.ENUM) {
      return SqlType.enumeration(readEnum(in));
    }
    int precision = in.readInt();
    int scale = in.readInt();
    return new SqlType(kind, precision, scale, in.readBoolean() ? readType(in) : null);
  }

  private static RowType readRow(DataInputStream in) throws IOException {
    return new RowType(
        in.readInt(),
        in.readInt(),
        requiredText(in),
        list(from -> new RowType.Field(requiredText(from), readType(from)), in));
  }

  private static EnumType readEnum(DataInputStream in) throws IOException {
    return new EnumType(
        in.readInt(),
        in.readInt(),
        requiredText(in),
        list(from -> new EnumType.Label(requiredText(from), from.readLong()), in));
  }

  private static DomainType readDomain(DataInputStream in) throws IOException {
    return new DomainType(
        in.readInt(),
        in.readInt(),
        requiredText(in),
        readType(in),
        in.readBoolean(),
        text(in),
        list(LegacyTypes::readCheck, in));
  }

  private static DomainType.Check readCheck(DataInputStream in) throws IOException {
    String name = requiredText(in);
    String sql = requiredText(in);
    return new DomainType.Check(name, sql, ExpressionCodec.decode(in.readNBytes(in.readInt())));
  }
}
