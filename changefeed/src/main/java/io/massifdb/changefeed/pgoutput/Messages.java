package io.massifdb.changefeed.pgoutput;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.publication.ReplicaIdentity;
import io.massifdb.changefeed.slot.Lsn;
import io.massifdb.execution.journal.JournalEntry;
import io.massifdb.expression.bytes.ByteWriter;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.codec.BinaryFormat;
import io.massifdb.expression.datatype.TextFormat;
import io.massifdb.expression.text.TextEncoding;
import io.massifdb.expression.type.RowType;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.expression.value.DateTimes;
import io.massifdb.kvapi.Timestamp;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Writes the plugin's messages, as the chapter "Logical Replication Message Formats" of
/// PostgreSQL's manual lays them out.
///
/// @param values how the client's session writes values as text
public record Messages(boolean binary, TextEncoding encoding, EvaluationContext values) {
  /// Clients know the types below this oid without being told.
  private static final int FIRST_UNKNOWN_OID = 10_000;

  /// A table as the client is told about it.
  ///
  /// @param keyIds the columns whose old values an update or a delete sends
  /// @param flaggedIds the columns that its description marks as the replica identity
  public record Table(
      TableDescriptor descriptor,
      String schema,
      List<ColumnDescriptor> columns,
      List<Integer> keyIds,
      List<Integer> flaggedIds) {}

  /// Derived from the timestamp, so it is the same on every replay. It is not unique.
  public static int xid(Timestamp commit) {
    long firstNormal = 3;
    return (int)
        (firstNormal + (commit.millis() * 1024 + commit.counter()) % ((1L << 32) - firstNormal));
  }

  public static byte[] begin(Timestamp commit) {
    ByteWriter out = start('B');
    out.writeLong(Lsn.commit(commit));
    out.writeLong(micros(commit));
    out.writeInt(xid(commit));
    return out.toBytes();
  }

  public static byte[] commit(Timestamp commit) {
    ByteWriter out = start('C');
    out.writeByte(0);
    out.writeLong(Lsn.commit(commit));
    out.writeLong(Lsn.of(commit));
    out.writeLong(micros(commit));
    return out.toBytes();
  }

  /// The Type messages that a table's columns need, and then its Relation message.
  public List<byte[]> describe(Table table, CatalogSnapshot catalog) {
    List<byte[]> messages = new ArrayList<>();
    ByteWriter out = start('R');
    out.writeInt((int) table.descriptor().id());
    string(out, table.schema());
    string(out, table.descriptor().name());
    out.writeByte(table.descriptor().properties().replication().identity().letter());
    out.writeShort(table.columns().size());
    for (ColumnDescriptor column : table.columns()) {
      SqlType type = column.type();
      if (Integer.toUnsignedLong(type.catalogOid()) >= FIRST_UNKNOWN_OID) {
        messages.add(type(type, catalog));
      }
      out.writeByte(table.flaggedIds().contains(column.id()) ? 1 : 0);
      string(out, column.name());
      out.writeInt(type.catalogOid());
      out.writeInt(type.domain() == null ? type.typmod() : -1);
    }
    messages.add(out.toBytes());
    return messages;
  }

  /// A row holds the values of the table's published columns.
  public byte[] insert(Table table, @Nullable Object[] row) {
    ByteWriter out = start('I', table);
    tuple(out, 'N', table, row);
    return out.toBytes();
  }

  /// @param old null when the client can find the row by its new values
  public byte[] update(Table table, @Nullable Object @Nullable [] old, @Nullable Object[] row) {
    ByteWriter out = start('U', table);
    if (old != null) {
      oldTuple(out, table, old);
    }
    tuple(out, 'N', table, row);
    return out.toBytes();
  }

  public byte[] delete(Table table, @Nullable Object[] old) {
    ByteWriter out = start('D', table);
    oldTuple(out, table, old);
    return out.toBytes();
  }

  public static byte[] truncate(List<Table> tables, JournalEntry.TruncateOptions options) {
    ByteWriter out = start('T');
    out.writeInt(tables.size());
    out.writeByte((options.cascade() ? 1 : 0) | (options.restartIdentity() ? 2 : 0));
    tables.forEach(table -> out.writeInt((int) table.descriptor().id()));
    return out.toBytes();
  }

  /// A domain is described by its base type. The empty schema means `pg_catalog`.
  private byte[] type(SqlType type, CatalogSnapshot catalog) {
    SqlType base = type.base();
    boolean array = base.kind() == TypeKind.ARRAY;
    SqlType named = array ? base.elementType() : base;
    Optional<Relation> own =
        named.user() == null
            ? Optional.empty()
            : catalog
                .relation(named.catalogOid())
                .or(() -> catalog.relation(RowType.tableOf(named.catalogOid())));
    ByteWriter out = start('Y');
    out.writeInt(type.catalogOid());
    string(
        out,
        own.flatMap(it -> catalog.schema(it.schemaId())).map(SchemaDescriptor::name).orElse(""));
    string(out, (array ? "_" : "") + own.map(Relation::name).orElse(named.kind().catalogName()));
    return out.toBytes();
  }

  private void oldTuple(ByteWriter out, Table table, @Nullable Object[] row) {
    boolean whole = ReplicaIdentity.isFull(table.descriptor()) || table.keyIds().isEmpty();
    tuple(out, whole ? 'O' : 'K', table, row);
  }

  private void tuple(ByteWriter out, char kind, Table table, @Nullable Object[] row) {
    out.writeByte(kind);
    out.writeShort(row.length);
    for (int i = 0; i < row.length; i++) {
      ColumnDescriptor column = table.columns().get(i);
      Object value = kind == 'K' && !table.keyIds().contains(column.id()) ? null : row[i];
      if (value == null) {
        out.writeByte('n');
        continue;
      }
      byte[] bytes =
          binary
              ? BinaryFormat.encode(value, column.type(), encoding)
              : encoding.encode(TextFormat.format(value, column.type(), values));
      out.writeByte(binary ? 'b' : 't');
      out.writeInt(bytes.length);
      out.writeBytes(bytes);
    }
  }

  private void string(ByteWriter out, String text) {
    out.writeBytes(encoding.encode(text));
    out.writeByte(0);
  }

  private static long micros(Timestamp commit) {
    return commit.millis() * 1000 - DateTimes.MICROS_2000;
  }

  private static ByteWriter start(char kind, Table table) {
    ByteWriter out = start(kind);
    out.writeInt((int) table.descriptor().id());
    return out;
  }

  private static ByteWriter start(char kind) {
    ByteWriter out = new ByteWriter(64);
    out.writeByte(kind);
    return out;
  }
}
