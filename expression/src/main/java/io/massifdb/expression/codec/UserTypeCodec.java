package io.massifdb.expression.codec;

import io.massifdb.expression.bytes.ByteReader;
import io.massifdb.expression.bytes.ByteWriter;
import io.massifdb.expression.collation.Collation;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.type.DomainType;
import io.massifdb.expression.type.EnumType;
import io.massifdb.expression.type.RangeDefinition;
import io.massifdb.expression.type.RowType;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.UserType;
import java.util.List;

/// Encodes the definitions of user-defined types into programs and batches, because the receiver
/// has no catalog.
final class UserTypeCodec {
  private static final int ENUM = 0;
  private static final int ARRAY = 1;
  private static final int DOMAIN = 2;
  private static final int ROW = 3;
  private static final int COLLATED = 190;
  private static final int RANGE = 191;

  private UserTypeCodec() {}

  static boolean isNeeded(SqlType type) {
    return type.collation() != null
        || type.user() != null
        || type.isEnum()
        || type.hasFields()
        || (type.isArray() && type.elementType().range() != null);
  }

  static void write(ByteWriter out, SqlType type) {
    SqlType element = type.element();
    Collation collation = type.collation();
    if (collation != null) {
      out.writeByte(COLLATED);
      DatumCodec.writeType(out, type.withCollation(null));
      out.writeString(collation.name());
      out.writeString(collation.locale());
      out.writeByte(collation.deterministic() ? 1 : 0);
      out.writeString(collation.version());
      return;
    }
    switch (type.user()) {
      case EnumType labels -> {
        out.writeByte(ENUM);
        writeEnum(out, labels);
      }
      case DomainType domain -> {
        out.writeByte(DOMAIN);
        writeDomain(out, domain);
      }
      case RowType row -> {
        out.writeByte(ROW);
        writeRow(out, row);
      }
      case RangeDefinition range -> {
        out.writeByte(RANGE);
        writeRange(out, range);
      }
      case UserType.DomainArray _ -> {
        out.writeByte(ARRAY);
        DatumCodec.writeType(out, type.elementWithDomain());
      }
      case UserType.Name name -> throw new AssertionError("not looked up: " + name.name());
      case null -> {
        if (element == null) {
          throw new AssertionError("not a user's: " + type);
        }
        out.writeByte(ARRAY);
        DatumCodec.writeType(out, element);
      }
    }
  }

  static SqlType read(ByteReader in) {
    return switch (in.readByte()) {
      case ENUM -> SqlType.enumeration(readEnum(in));
      case ARRAY -> SqlType.declaredArray(DatumCodec.readType(in));
      case DOMAIN -> SqlType.domain(readDomain(in));
      case ROW -> SqlType.row(readRow(in));
      case RANGE ->
          new RangeDefinition(
                  DatumCodec.readType(in), readIdentity(in), readIdentity(in), in.readByte() != 0)
              .type();
      case COLLATED ->
          DatumCodec.readType(in)
              .withCollation(
                  new Collation(
                      in.readString(),
                      in.readString(),
                      in.readByte() != 0,
                      in.readString(),
                      false));
      default -> throw ByteReader.corrupted();
    };
  }

  private static void writeRange(ByteWriter out, RangeDefinition range) {
    DatumCodec.writeType(out, range.subtype());
    for (RangeDefinition.Identity half : List.of(range.range(), range.multirange())) {
      out.writeVarint(half.oid());
      out.writeVarint(half.arrayOid());
      out.writeString(half.name());
    }
    out.writeByte(range.isMultirange() ? 1 : 0);
  }

  private static RangeDefinition.Identity readIdentity(ByteReader in) {
    return new RangeDefinition.Identity(in.readCount(), in.readCount(), in.readString());
  }

  private static void writeRow(ByteWriter out, RowType row) {
    out.writeVarint(row.oid());
    out.writeVarint(row.arrayOid());
    out.writeString(row.name());
    out.writeVarint(row.fields().size());
    for (RowType.Field field : row.fields()) {
      out.writeString(field.name());
      DatumCodec.writeType(out, field.type());
    }
  }

  private static RowType readRow(ByteReader in) {
    int oid = in.readCount();
    int arrayOid = in.readCount();
    String name = in.readString();
    List<RowType.Field> fields =
        in.readList(() -> new RowType.Field(in.readString(), DatumCodec.readType(in)));
    return new RowType(oid, arrayOid, name, fields);
  }

  private static void writeEnum(ByteWriter out, EnumType labels) {
    out.writeVarint(labels.oid());
    out.writeVarint(labels.arrayOid());
    out.writeString(labels.name());
    out.writeVarint(labels.labels().size());
    for (EnumType.Label label : labels.labels()) {
      out.writeString(label.name());
      out.writeSigned(label.place());
    }
  }

  private static EnumType readEnum(ByteReader in) {
    int oid = in.readCount();
    int arrayOid = in.readCount();
    String name = in.readString();
    List<EnumType.Label> labels =
        in.readList(() -> new EnumType.Label(in.readString(), in.readSigned()));
    return new EnumType(oid, arrayOid, name, labels);
  }

  /// Omits the default value, which the receiver never needs.
  private static void writeDomain(ByteWriter out, DomainType domain) {
    out.writeVarint(domain.oid());
    out.writeVarint(domain.arrayOid());
    out.writeString(domain.name());
    DatumCodec.writeType(out, domain.base());
    out.writeByte(domain.notNull() ? 1 : 0);
    out.writeVarint(domain.checks().size());
    for (DomainType.Check check : domain.checks()) {
      out.writeString(check.name());
      out.writeString(check.sql());
      ExpressionCodec.write(out, Expression.of(check));
    }
  }

  private static DomainType readDomain(ByteReader in) {
    int oid = in.readCount();
    int arrayOid = in.readCount();
    String name = in.readString();
    SqlType base = DatumCodec.readType(in);
    boolean notNull = in.readByte() != 0;
    List<DomainType.Check> checks =
        in.readList(
            () -> new DomainType.Check(in.readString(), in.readString(), ExpressionCodec.read(in)));
    return new DomainType(oid, arrayOid, name, base, notNull, null, checks);
  }
}
