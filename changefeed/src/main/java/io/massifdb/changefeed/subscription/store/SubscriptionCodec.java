package io.massifdb.changefeed.subscription.store;

import io.massifdb.catalog.descriptor.Owner;
import io.massifdb.changefeed.subscription.source.ConnectionInfo;
import io.massifdb.expression.bytes.ByteReader;
import io.massifdb.expression.bytes.ByteWriter;
import io.massifdb.systemcatalog.state.SubscriptionStatus;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The bytes of the records that [SubscriptionStore] keeps; see
/// `docs/internals/formats/replication.md`. A reader ignores bytes after the fields that it knows.
final class SubscriptionCodec {
  private SubscriptionCodec() {}

  static byte[] encode(Subscription subscription) {
    ByteWriter out = new ByteWriter(256);
    numbers(
        out,
        subscription.id(),
        subscription.databaseId(),
        subscription.owner().roleId(),
        subscription.jobId(),
        subscription.skipLsn(),
        subscription.revision());
    out.writeString(subscription.name());
    out.writeString(subscription.owner().storedName());
    out.writeString(subscription.connection().secretText());
    out.writeList(subscription.publications(), out::writeString);
    SubscriptionStatus.Options options = subscription.options();
    out.writeString(Objects.requireNonNullElse(options.slot(), ""));
    out.writeByte(options.binary() ? 1 : 0);
    out.writeByte(options.streaming() ? 1 : 0);
    out.writeString(options.synchronousCommit());
    out.writeByte(options.disableOnError() ? 1 : 0);
    out.writeString(Objects.requireNonNullElse(subscription.comment(), ""));
    SubscriptionStatus.Additions additions = options.additions();
    if (!additions.equals(SubscriptionStatus.Additions.DEFAULT)) {
      out.writeByte(additions.parallel() ? 1 : 0);
      out.writeByte(additions.localOnly() ? 1 : 0);
      out.writeByte(additions.passwordRequired() ? 1 : 0);
      out.writeByte(additions.failover() ? 1 : 0);
    }
    return out.toBytes();
  }

  static Subscription subscription(byte[] bytes) {
    ByteReader in = new ByteReader(bytes);
    long id = in.readLong();
    long databaseId = in.readLong();
    long roleId = in.readLong();
    long jobId = in.readLong();
    long skipLsn = in.readLong();
    long revision = in.readLong();
    String name = in.readString();
    Owner owner = new Owner(roleId, in.readString());
    ConnectionInfo connection = ConnectionInfo.parse(in.readString());
    List<String> publications = in.readList(in::readString);
    String slot = optional(in);
    boolean binary = flag(in);
    boolean streaming = flag(in);
    String synchronousCommit = in.readString();
    boolean disableOnError = flag(in);
    String comment = optional(in);
    SubscriptionStatus.Additions additions =
        in.atEnd()
            ? SubscriptionStatus.Additions.DEFAULT
            : new SubscriptionStatus.Additions(flag(in), flag(in), flag(in), flag(in));
    return new Subscription(
        id,
        databaseId,
        name,
        owner,
        connection,
        publications,
        new SubscriptionStatus.Options(
            slot, binary, streaming, synchronousCommit, disableOnError, additions),
        jobId,
        skipLsn,
        comment,
        revision);
  }

  static byte[] encode(SubscribedTable table) {
    ByteWriter out = new ByteWriter(64);
    out.writeLong(table.id());
    out.writeString(table.schema());
    out.writeString(table.name());
    out.writeString(table.state().name());
    out.writeLong(table.lsn());
    return out.toBytes();
  }

  static SubscribedTable table(byte[] bytes) {
    ByteReader in = new ByteReader(bytes);
    return new SubscribedTable(
        in.readLong(),
        in.readString(),
        in.readString(),
        SubscribedTable.State.valueOf(in.readString()),
        in.readLong());
  }

  static byte[] encode(FormerTable table) {
    ByteWriter out = new ByteWriter(64);
    out.writeLong(table.id());
    out.writeString(table.schema());
    out.writeString(table.name());
    out.writeString(table.source());
    return out.toBytes();
  }

  static FormerTable formerTable(byte[] bytes) {
    ByteReader in = new ByteReader(bytes);
    return new FormerTable(in.readLong(), in.readString(), in.readString(), in.readString());
  }

  static byte[] encode(Origin origin) {
    ByteWriter out = new ByteWriter(32);
    out.writeString(origin.systemId());
    out.writeLong(origin.lsn());
    return out.toBytes();
  }

  static Origin origin(byte @Nullable [] bytes) {
    if (bytes == null) {
      return Origin.NONE;
    }
    ByteReader in = new ByteReader(bytes);
    return new Origin(in.readString(), in.readLong());
  }

  static byte[] encode(WorkerReport report) {
    ByteWriter out = new ByteWriter(128);
    SubscriptionStatus.Stream stream = report.stream();
    SubscriptionStatus.Counts counts = report.counts();
    numbers(
        out,
        report.micros(),
        report.processId(),
        stream.receivedLsn(),
        stream.sentMicros(),
        stream.receivedMicros(),
        stream.confirmedLsn(),
        stream.confirmedMicros(),
        report.appliedMicros(),
        counts.applyErrors(),
        counts.syncErrors(),
        counts.missingDeletes());
    SubscriptionStatus.Failure failure = report.failure();
    out.writeByte(failure == null ? 0 : 1);
    if (failure != null) {
      out.writeString(failure.sqlState());
      out.writeString(failure.text());
      numbers(out, failure.micros(), failure.lsn());
    }
    return out.toBytes();
  }

  static WorkerReport report(byte @Nullable [] bytes) {
    if (bytes == null) {
      return WorkerReport.NONE;
    }
    ByteReader in = new ByteReader(bytes);
    return new WorkerReport(
        in.readLong(),
        (int) in.readLong(),
        new SubscriptionStatus.Stream(
            in.readLong(), in.readLong(), in.readLong(), in.readLong(), in.readLong()),
        in.readLong(),
        new SubscriptionStatus.Counts(in.readLong(), in.readLong(), in.readLong()),
        in.readByte() == 0
            ? null
            : new SubscriptionStatus.Failure(
                in.readString(), in.readString(), in.readLong(), in.readLong()));
  }

  private static void numbers(ByteWriter out, long... numbers) {
    for (long number : numbers) {
      out.writeLong(number);
    }
  }

  private static boolean flag(ByteReader in) {
    return in.readByte() == 1;
  }

  private static @Nullable String optional(ByteReader in) {
    String text = in.readString();
    return text.isEmpty() ? null : text;
  }
}
