package io.massifdb.catalog.codec;

import static io.massifdb.catalog.codec.DescriptorCodec.map;

import com.google.protobuf.ByteString;
import io.massifdb.catalog.descriptor.NotNullConstraint;
import io.massifdb.catalog.descriptor.Owner;
import io.massifdb.catalog.descriptor.TypeDeclaration;
import io.massifdb.catalog.descriptor.TypeDescriptor;
import io.massifdb.catalog.grant.Privilege;
import io.massifdb.catalog.proto.CatalogProto.Collator;
import io.massifdb.catalog.proto.CatalogProto.Stored;
import io.massifdb.catalog.proto.CatalogProto.Type;
import io.massifdb.catalog.proto.CatalogProto.TypeDefinition;
import io.massifdb.expression.codec.ExpressionCodec;
import io.massifdb.expression.collation.Collation;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.type.DomainType;
import io.massifdb.expression.type.EnumType;
import io.massifdb.expression.type.RangeDefinition;
import io.massifdb.expression.type.RowType;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.expression.type.UserType;
import java.util.Optional;

/// The part of [DescriptorCodec] about types.
final class TypeCodec {
  private TypeCodec() {}

  static TypeDefinition encode(TypeDescriptor type) {
    TypeDefinition.Builder message = TypeDefinition.newBuilder();
    if (!type.privileges().equals(Privilege.USAGE_FOR_ALL)) {
      message.getUsageBuilder().addAllPrivileges(AccessCodec.encodeGrants(type.privileges()));
    }
    if (!type.notNull().equals(NotNullConstraint.UNNAMED)) {
      message.setNotNull(TableCodec.encodeNotNull(type.notNull()));
    }
    return message
        .setDatabaseId(type.databaseId())
        .setSchemaId(type.schemaId())
        .setOwner(type.owner().storedName())
        .setOwnerId(type.owner().roleId())
        .setBaseDomainId(type.baseDomainId())
        .addAllDroppedFields(type.droppedFields())
        .addAllUnvalidatedChecks(type.declaration().unvalidatedChecks())
        .setCodePointCollation(type.declaration().codePointCollation())
        .setType(encodeType(type.type()))
        .build();
  }

  static TypeDescriptor decode(Stored stored) {
    TypeDefinition type = stored.getType();
    return new TypeDescriptor(
        stored.getId(),
        type.getDatabaseId(),
        type.getSchemaId(),
        stored.getName(),
        decodeType(type.getType()),
        stored.getVersion(),
        new Owner(type.getOwnerId(), type.getOwner()),
        type.hasUsage()
            ? AccessCodec.decodeGrants(type.getUsage().getPrivilegesList())
            : Privilege.USAGE_FOR_ALL,
        type.getBaseDomainId(),
        DeclarationCodec.comments(stored.getCommentsList()),
        type.getDroppedFieldsList(),
        TableCodec.decodeNotNull(type.getNotNull()),
        new TypeDeclaration(type.getUnvalidatedChecksList(), type.getCodePointCollation()));
  }

  static Type encodeType(SqlType type) {
    Type.Builder message = Type.newBuilder();
    Collation collation = type.collation();
    if (collation != null) {
      message.setCollation(encodeCollation(collation));
    }
    DomainType domain = type.domain();
    RowType row = type.row();
    EnumType labels = type.labels();
    SqlType element = type.element();
    if (domain != null) {
      message.setDomain(encodeDomain(domain));
    } else if (type.user() instanceof UserType.DomainArray(DomainType ofElements)) {
      message.setDomainArray(encodeDomain(ofElements));
    } else if (type.user() instanceof RangeDefinition range) {
      message.setRange(encodeRange(range));
    } else if (row != null) {
      message.setRow(encodeRow(row));
    } else if (type.kind() == TypeKind.ENUM && labels != null) {
      message.setEnumeration(encodeEnum(labels));
    } else {
      Type.BuiltIn.Builder builtIn = message.getBuiltInBuilder();
      builtIn.setKind(type.kind().name()).setPrecision(type.precision()).setScale(type.scale());
      if (element != null) {
        builtIn.setElement(encodeType(element));
      }
    }
    return message.build();
  }

  static Collator encodeCollation(Collation collation) {
    return Collator.newBuilder()
        .setName(collation.name())
        .setLocale(collation.locale())
        .setDeterministic(collation.deterministic())
        .setVersion(collation.version())
        .build();
  }

  static Collation decodeCollation(Collator stored) {
    return new Collation(
        stored.getName(),
        stored.getLocale(),
        stored.getDeterministic(),
        stored.getVersion(),
        false);
  }

  static SqlType decodeType(Type type) {
    SqlType plain = decodeKind(type);
    return type.hasCollation() ? plain.withCollation(decodeCollation(type.getCollation())) : plain;
  }

  private static SqlType decodeKind(Type type) {
    return switch (type.getKindCase()) {
      case DOMAIN -> SqlType.domain(decodeDomain(type.getDomain()));
      case DOMAIN_ARRAY ->
          SqlType.declaredArray(SqlType.domain(decodeDomain(type.getDomainArray())));
      case RANGE -> decodeRange(type.getRange()).type();
      case ROW -> SqlType.row(decodeRow(type.getRow()));
      case ENUMERATION -> SqlType.enumeration(decodeEnum(type.getEnumeration()));
      case BUILT_IN -> {
        Type.BuiltIn builtIn = type.getBuiltIn();
        yield new SqlType(
            TypeKind.valueOf(builtIn.getKind()),
            builtIn.getPrecision(),
            builtIn.getScale(),
            builtIn.hasElement() ? decodeType(builtIn.getElement()) : null);
      }
      case KIND_NOT_SET -> throw new IllegalArgumentException("unknown kind of type");
    };
  }

  private static Type.Range.Builder encodeRange(RangeDefinition range) {
    return Type.Range.newBuilder()
        .setSubtype(encodeType(range.subtype()))
        .setRange(encodeIdentity(range.range()))
        .setMultirange(encodeIdentity(range.multirange()))
        .setIsMultirange(range.isMultirange());
  }

  private static RangeDefinition decodeRange(Type.Range range) {
    return new RangeDefinition(
        decodeType(range.getSubtype()),
        decodeIdentity(range.getRange()),
        decodeIdentity(range.getMultirange()),
        range.getIsMultirange());
  }

  private static Type.Range.Identity.Builder encodeIdentity(RangeDefinition.Identity half) {
    return Type.Range.Identity.newBuilder()
        .setOid(half.oid())
        .setArrayOid(half.arrayOid())
        .setName(half.name());
  }

  private static RangeDefinition.Identity decodeIdentity(Type.Range.Identity half) {
    return new RangeDefinition.Identity(half.getOid(), half.getArrayOid(), half.getName());
  }

  private static Type.Row.Builder encodeRow(RowType row) {
    Type.Row.Builder message =
        Type.Row.newBuilder().setOid(row.oid()).setArrayOid(row.arrayOid()).setName(row.name());
    for (RowType.Field field : row.fields()) {
      Type.Builder type = encodeType(field.type()).toBuilder();
      // Unlike a column, a field has no descriptor that could hold COLLATE "C".
      Collation stated = field.type().statedCollation();
      if (stated != null && stated.isByCodePoints() && row.isNamed() && !row.isOfTable()) {
        type.setCollation(encodeCollation(stated));
      }
      message.addFieldsBuilder().setName(field.name()).setType(type);
    }
    return message;
  }

  private static RowType decodeRow(Type.Row row) {
    return new RowType(
        row.getOid(),
        row.getArrayOid(),
        row.getName(),
        map(row.getFieldsList(), it -> new RowType.Field(it.getName(), decodeType(it.getType()))));
  }

  private static Type.Enumeration.Builder encodeEnum(EnumType type) {
    Type.Enumeration.Builder message =
        Type.Enumeration.newBuilder()
            .setOid(type.oid())
            .setArrayOid(type.arrayOid())
            .setName(type.name());
    for (EnumType.Label label : type.labels()) {
      message.addLabelsBuilder().setName(label.name()).setPlace(label.place());
    }
    return message;
  }

  private static EnumType decodeEnum(Type.Enumeration type) {
    return new EnumType(
        type.getOid(),
        type.getArrayOid(),
        type.getName(),
        map(type.getLabelsList(), it -> new EnumType.Label(it.getName(), it.getPlace())));
  }

  private static Type.Domain.Builder encodeDomain(DomainType domain) {
    Type.Domain.Builder message =
        Type.Domain.newBuilder()
            .setOid(domain.oid())
            .setArrayOid(domain.arrayOid())
            .setName(domain.name())
            .setBase(encodeType(domain.base()))
            .setNotNull(domain.notNull());
    Optional.ofNullable(domain.defaultSql()).ifPresent(message::setDefaultSql);
    for (DomainType.Check check : domain.checks()) {
      message
          .addChecksBuilder()
          .setName(check.name())
          .setSql(check.sql())
          .setExpression(ByteString.copyFrom(ExpressionCodec.encode(Expression.of(check))));
    }
    return message;
  }

  private static DomainType decodeDomain(Type.Domain domain) {
    return new DomainType(
        domain.getOid(),
        domain.getArrayOid(),
        domain.getName(),
        decodeType(domain.getBase()),
        domain.getNotNull(),
        domain.hasDefaultSql() ? domain.getDefaultSql() : null,
        map(
            domain.getChecksList(),
            it ->
                new DomainType.Check(
                    it.getName(),
                    it.getSql(),
                    ExpressionCodec.decode(it.getExpression().toByteArray()))));
  }
}
