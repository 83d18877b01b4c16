package io.massifdb.catalog.codec;

import io.massifdb.catalog.descriptor.ClusterDescriptor;
import io.massifdb.catalog.descriptor.Commented;
import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.descriptor.Descriptor;
import io.massifdb.catalog.descriptor.Owner;
import io.massifdb.catalog.descriptor.RoleDescriptor;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.catalog.descriptor.SequenceDescriptor;
import io.massifdb.catalog.descriptor.SequencePosition;
import io.massifdb.catalog.descriptor.SequenceRestart;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.TypeDescriptor;
import io.massifdb.catalog.proto.CatalogProto.Cluster;
import io.massifdb.catalog.proto.CatalogProto.Sequence;
import io.massifdb.catalog.proto.CatalogProto.Stored;
import io.massifdb.expression.PostgresVersion;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Function;

/// The bytes of a descriptor: the byte 4, then a `Stored` message of `descriptor.proto`. Bytes that
/// begin with 3 are of an earlier release ([LegacyDescriptors]); they are read, never written.
public final class DescriptorCodec {
  private static final byte ENCODING = 4;

  private DescriptorCodec() {}

  public static byte[] encode(Descriptor descriptor) {
    byte[] message = message(descriptor).toByteArray();
    return ByteBuffer.allocate(1 + message.length).put(ENCODING).put(message).array();
  }

  static Stored message(Descriptor descriptor) {
    Stored.Builder stored =
        Stored.newBuilder()
            .setId(descriptor.id())
            .setVersion(descriptor.version())
            .setName(descriptor.name());
    switch (descriptor) {
      case DatabaseDescriptor database -> stored.setDatabase(AccessCodec.encode(database));
      case SchemaDescriptor schema -> stored.setSchema(AccessCodec.encode(schema));
      case ClusterDescriptor cluster -> stored.setCluster(encodeCluster(cluster));
      case RoleDescriptor role -> stored.setRole(AccessCodec.encode(role));
      case TableDescriptor table -> stored.setTable(TableCodec.encode(table));
      case SequenceDescriptor sequence -> stored.setSequence(encodeSequence(sequence));
      case RoutineDescriptor routine -> stored.setRoutine(RoutineCodec.encode(routine));
      case TypeDescriptor type -> stored.setType(TypeCodec.encode(type));
    }
    // A table has had a field of its own for them from the start.
    if (descriptor instanceof Commented commented && !(descriptor instanceof TableDescriptor)) {
      stored.addAllComments(DeclarationCodec.encode(commented.comments()));
    }
    return stored.build();
  }

  /// Whether an earlier release wrote these bytes.
  static boolean isLegacy(byte[] bytes) {
    return bytes.length > 0 && bytes[0] == LegacyDescriptors.ENCODING;
  }

  /// @throws AssertionError if the bytes are damaged
  public static Descriptor decode(byte[] bytes) {
    try {
      if (isLegacy(bytes)) {
        return LegacyDescriptors.decode(bytes);
      }
      if (bytes.length == 0 || bytes[0] != ENCODING) {
        throw new IOException("unknown encoding");
      }
      return decode(Stored.parser().parseFrom(bytes, 1, bytes.length - 1));
    } catch (IOException | IllegalArgumentException e) {
      throw new AssertionError("descriptor is damaged", e);
    }
  }

  static Descriptor decode(Stored stored) {
    return switch (stored.getKindCase()) {
      case DATABASE -> AccessCodec.decodeDatabase(stored);
      case SCHEMA -> AccessCodec.decodeSchema(stored);
      case ROLE -> AccessCodec.decodeRole(stored);
      case TABLE -> TableCodec.decode(stored);
      case SEQUENCE -> decodeSequence(stored);
      case ROUTINE -> RoutineCodec.decode(stored);
      case TYPE -> TypeCodec.decode(stored);
      case CLUSTER -> decodeCluster(stored);
      case KIND_NOT_SET -> throw new IllegalArgumentException("unknown kind of descriptor");
    };
  }

  private static Cluster encodeCluster(ClusterDescriptor cluster) {
    PostgresVersion version = cluster.postgresVersion();
    return Cluster.newBuilder()
        .setZone(ZoneCodec.encode(cluster.zone()))
        .setPostgresqlVersion(version == PostgresVersion.UNSTATED ? 0 : version.major())
        .build();
  }

  private static ClusterDescriptor decodeCluster(Stored stored) {
    int major = stored.getCluster().getPostgresqlVersion();
    return new ClusterDescriptor(
        ZoneCodec.decode(stored.getCluster().getZone()),
        major == 0 ? PostgresVersion.UNSTATED : PostgresVersion.parse(Integer.toString(major)),
        stored.getVersion());
  }

  private static Sequence encodeSequence(SequenceDescriptor sequence) {
    SqlType type = sequence.declaredType();
    Sequence.Builder message = Sequence.newBuilder();
    SequenceRestart restart = sequence.restart();
    if (restart != null) {
      message
          .getRestartBuilder()
          .setSets(restart.sets())
          .setValue(restart.position().value())
          .setCalled(restart.position().called());
    }
    return message
        .setType(type == null ? "" : type.kind().name())
        .setUnlogged(sequence.unlogged())
        .setDatabaseId(sequence.databaseId())
        .setSchemaId(sequence.schemaId())
        .setOwner(sequence.owner().storedName())
        .setOwnerId(sequence.owner().roleId())
        .addAllPrivileges(AccessCodec.encodeGrants(sequence.privileges()))
        .setStart(sequence.start())
        .setIncrement(sequence.increment())
        .setMinimum(sequence.minimum())
        .setMaximum(sequence.maximum())
        .setCache(sequence.cache())
        .setCycle(sequence.cycle())
        .setOwnerTableId(sequence.ownerTableId())
        .setOwnerColumnId(sequence.ownerColumnId())
        .build();
  }

  private static SequenceDescriptor decodeSequence(Stored stored) {
    Sequence sequence = stored.getSequence();
    return new SequenceDescriptor(
        stored.getId(),
        sequence.getDatabaseId(),
        sequence.getSchemaId(),
        stored.getName(),
        sequence.getStart(),
        sequence.getIncrement(),
        sequence.getMinimum(),
        sequence.getMaximum(),
        sequence.getCache(),
        sequence.getCycle(),
        sequence.getOwnerTableId(),
        sequence.getOwnerColumnId(),
        stored.getVersion(),
        new Owner(sequence.getOwnerId(), sequence.getOwner()),
        AccessCodec.decodeGrants(sequence.getPrivilegesList()),
        sequence.getType().isEmpty() ? null : SqlType.of(TypeKind.valueOf(sequence.getType())),
        sequence.getUnlogged(),
        DeclarationCodec.comments(stored.getCommentsList()),
        sequence.hasRestart() ? decodeRestart(sequence.getRestart()) : null);
  }

  private static SequenceRestart decodeRestart(Sequence.Restart restart) {
    return new SequenceRestart(
        restart.getSets(), new SequencePosition(restart.getValue(), restart.getCalled()));
  }

  static <A, B> List<B> map(List<A> values, Function<A, B> function) {
    return values.stream().map(function).toList();
  }
}
