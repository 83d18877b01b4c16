package io.massifdb.catalog.descriptor;

import static io.massifdb.catalog.descriptor.DescriptorCodec.list;
import static io.massifdb.catalog.descriptor.DescriptorCodec.requiredText;
import static io.massifdb.catalog.descriptor.DescriptorCodec.text;

import io.massifdb.expression.codec.ExpressionCodec;
import io.massifdb.expression.type.DomainType;
import io.massifdb.expression.type.EnumType;
import io.massifdb.expression.type.RowType;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.expression.type.UserType;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;

/// The part of [DescriptorCodec] about types.
final class TypeCodec {
  private static final String DOMAIN = "DOMAIN";
  private static final String DOMAIN_ARRAY = "DOMAIN_ARRAY";
  private static final String ROW = "ROW";

  private TypeCodec() {}

  static void write(TypeDescriptor type, DataOutputStream out) throws IOException {
    out.writeLong(type.id());
    out.writeLong(type.databaseId());
    out.writeLong(type.schemaId());
    text(type.name(), out);
    writeType(type.type(), out);
    out.writeLong(type.version());
    text(type.owner(), out);
  }

  static TypeDescriptor read(DataInputStream in) throws IOException {
    return new TypeDescriptor(
        in.readLong(),
        in.readLong(),
        in.readLong(),
        requiredText(in),
        readType(in),
        in.readLong(),
        requiredText(in));
  }

  static void writeType(SqlType type, DataOutputStream out) throws IOException {
    DomainType domain = type.domain();
    if (domain != null) {
      text(DOMAIN, out);
      writeDomain(domain, out);
      return;
    }
    if (type.user() instanceof UserType.DomainArray(DomainType element)) {
      text(DOMAIN_ARRAY, out);
      writeDomain(element, out);
      return;
    }
    RowType row = type.row();
    if (row != null) {
      text(ROW, out);
      writeRow(row, out);
      return;
    }
    text(type.kind().name(), out);
    EnumType labels = type.labels();
    if (type.kind() == TypeKind.ENUM && labels != null) {
      writeEnum(labels, out);
      return;
    }
    out.writeInt(type.precision());
    out.writeInt(type.scale());
    SqlType element = type.element();
    out.writeBoolean(element != null);
    if (element != null) {
      writeType(element, out);
    }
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

  private static void writeRow(RowType row, DataOutputStream out) throws IOException {
    out.writeInt(row.oid());
    out.writeInt(row.arrayOid());
    text(row.name(), out);
    list(
        row.fields(),
        (field, to) -> {
          text(field.name(), to);
          writeType(field.type(), to);
        },
        out);
  }

  private static RowType readRow(DataInputStream in) throws IOException {
    return new RowType(
        in.readInt(),
        in.readInt(),
        requiredText(in),
        list(from -> new RowType.Field(requiredText(from), readType(from)), in));
  }

  private static void writeEnum(EnumType type, DataOutputStream out) throws IOException {
    out.writeInt(type.oid());
    out.writeInt(type.arrayOid());
    text(type.name(), out);
    list(
        type.labels(),
        (label, to) -> {
          text(label.name(), to);
          to.writeLong(label.place());
        },
        out);
  }

  private static EnumType readEnum(DataInputStream in) throws IOException {
    return new EnumType(
        in.readInt(),
        in.readInt(),
        requiredText(in),
        list(from -> new EnumType.Label(requiredText(from), from.readLong()), in));
  }

  private static void writeDomain(DomainType domain, DataOutputStream out) throws IOException {
    out.writeInt(domain.oid());
    out.writeInt(domain.arrayOid());
    text(domain.name(), out);
    writeType(domain.base(), out);
    out.writeBoolean(domain.notNull());
    text(domain.defaultSql(), out);
    list(
        domain.checks(),
        (check, to) -> {
          text(check.name(), to);
          text(check.sql(), to);
          byte[] condition = ExpressionCodec.encode(check.condition());
          to.writeInt(condition.length);
          to.write(condition);
        },
        out);
  }

  private static DomainType readDomain(DataInputStream in) throws IOException {
    return new DomainType(
        in.readInt(),
        in.readInt(),
        requiredText(in),
        readType(in),
        in.readBoolean(),
        text(in),
        list(TypeCodec::readCheck, in));
  }

  private static DomainType.Check readCheck(DataInputStream in) throws IOException {
    String name = requiredText(in);
    String sql = requiredText(in);
    return new DomainType.Check(name, sql, ExpressionCodec.decode(in.readNBytes(in.readInt())));
  }
}
