package io.massifdb.catalog.codec;

import io.massifdb.catalog.descriptor.CheckConstraint;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.descriptor.DatabaseLimits;
import io.massifdb.catalog.descriptor.Declarations;
import io.massifdb.catalog.descriptor.DefaultSetting;
import io.massifdb.catalog.descriptor.Descriptor;
import io.massifdb.catalog.descriptor.ForeignKey;
import io.massifdb.catalog.descriptor.IndexColumn;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.Inheritance;
import io.massifdb.catalog.descriptor.Installations;
import io.massifdb.catalog.descriptor.LanguagePrivileges;
import io.massifdb.catalog.descriptor.ObjectComments;
import io.massifdb.catalog.descriptor.Owner;
import io.massifdb.catalog.descriptor.Partitioning;
import io.massifdb.catalog.descriptor.RoleDescriptor;
import io.massifdb.catalog.descriptor.RowRewrites;
import io.massifdb.catalog.descriptor.RowSecurity;
import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.catalog.descriptor.SchemaState;
import io.massifdb.catalog.descriptor.SequenceDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.TableProperties;
import io.massifdb.catalog.descriptor.TableReplication;
import io.massifdb.catalog.descriptor.TableTriggers;
import io.massifdb.catalog.descriptor.Tenancy;
import io.massifdb.catalog.descriptor.ZoneConfiguration;
import io.massifdb.catalog.grant.DefaultPrivileges;
import io.massifdb.catalog.grant.Membership;
import io.massifdb.catalog.grant.Privilege;
import io.massifdb.expression.collation.DatabaseLocale;
import io.massifdb.expression.datatype.Casts;
import io.massifdb.expression.datatype.UserCasts;
import io.massifdb.expression.datatype.UserCasts.UserCast;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Reads the descriptors that format versions 1 and 2 wrote.
///
/// Layout: the byte 3, one byte for the kind (1 database, 2 schema, 3 table or view, 4 sequence, 5
/// role, 6 type), then the components that the record had, in their order. int and long are
/// big-endian, a string is its length in bytes (int, -1 = null) and UTF-8, a list its size (int)
/// and its elements, an enum constant its name. The lists that stand behind the version of a
/// database or role may be missing.
final class LegacyDescriptors {
  static final byte ENCODING = 3;

  /// Format 2 stored VALID UNTIL and the limits of a database among the settings, under this id.
  private static final long NO_DATABASE = -1;

  private static final String VALID_UNTIL = "massif.valid_until";
  private static final String ALLOW_CONNECTIONS = "massif.allow_connections";
  private static final String CONNECTION_LIMIT = "massif.connection_limit";

  private LegacyDescriptors() {}

  interface Reading<T> {
    T read(DataInputStream in) throws IOException;
  }

  static Descriptor decode(byte[] bytes) throws IOException {
    DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes, 1, bytes.length - 1));
    int kind = in.readUnsignedByte();
    Descriptor descriptor =
        switch (kind) {
          case 1 -> readDatabase(in);
          case 2 -> readSchema(in);
          case 3 -> readTable(in);
          case 4 -> readSequence(in);
          case 5 -> readRole(in);
          case 6 -> LegacyTypes.read(in);
          default -> throw new IOException("unknown kind of descriptor: " + kind);
        };
    if (in.available() > 0) {
      throw new IOException("descriptor has " + in.available() + " bytes too many");
    }
    return descriptor;
  }

  private static SchemaDescriptor readSchema(DataInputStream in) throws IOException {
    return new SchemaDescriptor(
        in.readLong(),
        in.readLong(),
        requiredText(in),
        Owner.named(requiredText(in)),
        list(LegacyDescriptors::readPrivilege, in),
        in.readLong());
  }

  private static DatabaseDescriptor readDatabase(DataInputStream in) throws IOException {
    long id = in.readLong();
    String name = requiredText(in);
    String owner = requiredText(in);
    List<Privilege> privileges = list(LegacyDescriptors::readPrivilege, in);
    long version = in.readLong();
    List<DefaultSetting> stored = laterList(LegacyDescriptors::readSetting, in);
    return new DatabaseDescriptor(
        id,
        name,
        Owner.named(owner),
        privileges,
        version,
        settings(stored),
        laterList(LegacyDescriptors::readDefaults, in),
        new UserCasts(laterList(LegacyDescriptors::readCast, in)),
        limits(stored),
        List.of(),
        Installations.NONE,
        ZoneConfiguration.INHERITED,
        LanguagePrivileges.INITIAL,
        ObjectComments.NONE,
        DatabaseLocale.CODE_POINTS,
        List.of());
  }

  private static TableProperties readProperties(DataInputStream in) throws IOException {
    return new TableProperties(
        TableProperties.OnCommit.valueOf(requiredText(in)),
        in.readBoolean(),
        new ObjectComments(
            list(
                from ->
                    new ObjectComments.Comment(
                        ObjectComments.Target.named(requiredText(from), requiredText(from)),
                        requiredText(from)),
                in)),
        list(LegacyDescriptors::readPrivilege, in),
        // The last field of a table, missing in descriptors that predate the option.
        in.available() == 0
            ? TableProperties.CheckOption.NONE
            : TableProperties.CheckOption.valueOf(requiredText(in)),
        RowSecurity.NONE,
        TableTriggers.NONE,
        TableReplication.NONE,
        ZoneConfiguration.INHERITED,
        Partitioning.NONE,
        Inheritance.NONE,
        Declarations.NONE,
        RowRewrites.NONE,
        Tenancy.NONE,
        null,
        TableProperties.FIRST_ICU);
  }

  private static DefaultSetting readSetting(DataInputStream in) throws IOException {
    return new DefaultSetting(in.readLong(), requiredText(in), requiredText(in));
  }

  private static DefaultPrivileges readDefaults(DataInputStream in) throws IOException {
    return new DefaultPrivileges(
        in.readLong(),
        in.readLong(),
        in.readLong(),
        DefaultPrivileges.Kind.valueOf(requiredText(in)),
        list(LegacyDescriptors::readPrivilege, in));
  }

  private static UserCast readCast(DataInputStream in) throws IOException {
    return new UserCast(
        in.readLong(), in.readLong(), in.readLong(), Casts.Context.valueOf(requiredText(in)), 0);
  }

  private static Privilege readPrivilege(DataInputStream in) throws IOException {
    return new Privilege(
        in.readLong(), requiredText(in), in.readInt(), in.readBoolean(), in.readLong());
  }

  private static TableDescriptor readTable(DataInputStream in) throws IOException {
    return new TableDescriptor(
        in.readLong(),
        in.readLong(),
        in.readLong(),
        requiredText(in),
        TableDescriptor.Kind.valueOf(requiredText(in)),
        list(LegacyDescriptors::readColumn, in),
        readIndex(in),
        list(LegacyDescriptors::readIndex, in),
        list(LegacyDescriptors::readCheck, in),
        list(LegacyDescriptors::readForeignKey, in),
        in.readInt(),
        in.readInt(),
        in.readLong(),
        text(in),
        Owner.named(requiredText(in)),
        readProperties(in));
  }

  private static ColumnDescriptor readColumn(DataInputStream in) throws IOException {
    return new ColumnDescriptor(
        in.readInt(),
        requiredText(in),
        LegacyTypes.readType(in),
        in.readBoolean(),
        text(in),
        in.readBoolean(),
        SchemaState.valueOf(requiredText(in)),
        in.readLong(),
        ColumnDescriptor.Filling.valueOf(requiredText(in)),
        text(in),
        "",
        null);
  }

  private static IndexDescriptor readIndex(DataInputStream in) throws IOException {
    return new IndexDescriptor(
        in.readInt(),
        in.readLong(),
        requiredText(in),
        in.readBoolean(),
        list(from -> new IndexColumn(from.readInt(), from.readBoolean(), from.readBoolean()), in),
        list(DataInputStream::readInt, in),
        SchemaState.valueOf(requiredText(in)),
        in.readBoolean(),
        text(in),
        in.readInt(),
        in.readBoolean(),
        ForeignKey.Timing.NOT_DEFERRABLE,
        in.readBoolean(),
        null,
        false,
        List.of());
  }

  private static CheckConstraint readCheck(DataInputStream in) throws IOException {
    return new CheckConstraint(
        requiredText(in),
        requiredText(in),
        list(DataInputStream::readInt, in),
        in.readBoolean(),
        true,
        /* noInherit= */ false);
  }

  private static ForeignKey readForeignKey(DataInputStream in) throws IOException {
    long oid = in.readLong();
    String name = requiredText(in);
    List<Integer> columns = list(DataInputStream::readInt, in);
    long parent = in.readLong();
    List<Integer> referenced = list(DataInputStream::readInt, in);
    // The action, then the ids of the columns that it sets.
    String[] onDelete = requiredText(in).split(" ", -1);
    return new ForeignKey(
        oid,
        name,
        columns,
        parent,
        referenced,
        ForeignKey.Action.valueOf(onDelete[0]),
        ForeignKey.Action.valueOf(requiredText(in)),
        in.readBoolean(),
        ForeignKey.Timing.valueOf(requiredText(in)),
        in.readBoolean(),
        Arrays.stream(onDelete).skip(1).map(Integer::valueOf).toList());
  }

  private static SequenceDescriptor readSequence(DataInputStream in) throws IOException {
    return new SequenceDescriptor(
        in.readLong(),
        in.readLong(),
        in.readLong(),
        requiredText(in),
        in.readLong(),
        in.readLong(),
        in.readLong(),
        in.readLong(),
        in.readLong(),
        in.readBoolean(),
        in.readLong(),
        in.readInt(),
        in.readLong(),
        Owner.named(requiredText(in)),
        list(LegacyDescriptors::readPrivilege, in),
        null,
        false,
        ObjectComments.NONE);
  }

  private static RoleDescriptor readRole(DataInputStream in) throws IOException {
    long id = in.readLong();
    String name = requiredText(in);
    boolean login = in.readBoolean();
    boolean superuser = in.readBoolean();
    boolean createDatabase = in.readBoolean();
    boolean createRole = in.readBoolean();
    boolean inherit = in.readBoolean();
    int connectionLimit = in.readInt();
    String verifier = text(in);
    List<Membership> memberOf =
        list(from -> new Membership(from.readLong(), from.readBoolean(), from.readLong()), in);
    long version = in.readLong();
    List<DefaultSetting> stored = laterList(LegacyDescriptors::readSetting, in);
    return new RoleDescriptor(
        id,
        name,
        login,
        superuser,
        createDatabase,
        createRole,
        inherit,
        connectionLimit,
        verifier,
        memberOf,
        version,
        settings(stored),
        validUntil(stored),
        false,
        false,
        ObjectComments.NONE);
  }

  static @Nullable String text(DataInputStream in) throws IOException {
    int length = in.readInt();
    if (length < 0) {
      return null;
    }
    byte[] utf8 = in.readNBytes(length);
    if (utf8.length < length) {
      throw new IOException("descriptor ends within a string");
    }
    return new String(utf8, StandardCharsets.UTF_8);
  }

  static String requiredText(DataInputStream in) throws IOException {
    String value = text(in);
    if (value == null) {
      throw new IOException("descriptor lacks a string");
    }
    return value;
  }

  static <T> List<T> list(Reading<T> reading, DataInputStream in) throws IOException {
    int size = in.readInt();
    List<T> values = new ArrayList<>();
    for (int i = 0; i < size; i++) {
      values.add(reading.read(in));
    }
    return values;
  }

  /// A list at the end that descriptors of earlier builds do not have.
  private static <T> List<T> laterList(Reading<T> reading, DataInputStream in) throws IOException {
    return in.available() == 0 ? List.of() : list(reading, in);
  }

  /// The real settings among the stored ones.
  private static List<DefaultSetting> settings(List<DefaultSetting> stored) {
    return DefaultSetting.with(stored, NO_DATABASE, null, null);
  }

  private static @Nullable Long validUntil(List<DefaultSetting> stored) {
    String micros = attribute(stored, VALID_UNTIL);
    return micros == null ? null : Long.valueOf(micros);
  }

  private static DatabaseLimits limits(List<DefaultSetting> stored) {
    String connections = attribute(stored, CONNECTION_LIMIT);
    return new DatabaseLimits(
        !"false".equals(attribute(stored, ALLOW_CONNECTIONS)),
        connections == null ? -1 : Integer.parseInt(connections));
  }

  private static @Nullable String attribute(List<DefaultSetting> stored, String name) {
    return stored.stream()
        .filter(it -> it.databaseId() == NO_DATABASE && it.name().equals(name))
        .map(DefaultSetting::value)
        .findFirst()
        .orElse(null);
  }
}
