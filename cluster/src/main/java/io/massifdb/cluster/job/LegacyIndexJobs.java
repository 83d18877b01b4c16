package io.massifdb.cluster.job;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.massifdb.cluster.meta.MetaEntries;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.Timestamp;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// Reads and finishes the index jobs that formats before version 12 stored: unversioned entries
/// under `0x01 0x76` and the id. `docs/internals/formats/catalog.md` gives the bytes.
///
/// That form knows only running, succeeded and failed jobs, so users cannot pause or cancel these.
/// The node's id stands in for the epoch of the claim. This weaker fence suffices, because each
/// step of an index job checks the state of the index in its own transaction. Thread-safe.
final class LegacyIndexJobs {
  private static final Key PREFIX = Key.of(0x01, 0x76);

  private final MetaEntries entries;

  LegacyIndexJobs(MetaEntries entries) {
    this.entries = entries;
  }

  Optional<Job> find(long id) {
    return Optional.ofNullable(entries.get(JobStore.key(PREFIX, id))).map(LegacyIndexJobs::decode);
  }

  Stream<Job> all() {
    return entries.scan(PREFIX).stream().map(it -> decode(Objects.requireNonNull(it.value())));
  }

  /// Changes an unfinished job; empty if there is none.
  Optional<Job> update(long id, UnaryOperator<Job> change) {
    Key key = JobStore.key(PREFIX, id);
    while (true) {
      byte[] stored = entries.get(key);
      if (stored == null || decode(stored).status().isFinished()) {
        return Optional.empty();
      }
      byte[] changed = encode(change.apply(decode(stored)));
      if (entries.compareAndSet(key, stored, changed)) {
        return Optional.of(decode(changed));
      }
    }
  }

  void forget(long id) {
    Key key = JobStore.key(PREFIX, id);
    byte[] stored = entries.get(key);
    if (stored != null) {
      var _ = entries.compareAndRemove(key, stored);
    }
  }

  /// A job that reverts after a failure is stored as a running job with an error.
  static byte[] encode(Job job) {
    boolean reverts = job.status() == JobStatus.REVERTING;
    if (job.status() == JobStatus.PAUSED || (reverts && job.errorState().isEmpty())) {
      throw new SqlException(
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
          "cannot pause or cancel job %d: it began before the upgrade was finalized"
              .formatted(job.id()),
          null,
          "Cancel its statement with pg_cancel_backend.");
    }
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (DataOutputStream out = new DataOutputStream(bytes)) {
      out.writeLong(job.id());
      out.writeUTF(job.kind().name());
      out.writeUTF((reverts ? JobStatus.RUNNING : job.status()).name());
      out.writeLong(job.target().tableId());
      out.writeInt(job.target().indexId());
      out.writeUTF(job.description());
      out.writeLong(job.progress().rows());
      out.writeInt(-1);
      out.writeInt(job.node());
      out.writeLong(Timestamp.ofMillis(job.claim().untilMillis()).value());
      out.writeLong(job.startedMillis());
      out.writeLong(job.finishedMillis());
      // Only a text that is not empty marks a running job as failed.
      String error = job.error().isEmpty() ? job.errorState() : job.error();
      out.writeUTF(error + new String(job.result(), UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return bytes.toByteArray();
  }

  static Job decode(byte[] bytes) {
    try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes))) {
      long id = in.readLong();
      JobKind kind = JobKind.valueOf(in.readUTF());
      JobStatus status = JobStatus.valueOf(in.readUTF());
      Job.Target target = new Job.Target(in.readLong(), in.readInt());
      String statement = in.readUTF();
      JobProgress progress = new JobProgress(0, in.readLong(), 0);
      // Early releases stored the key at which the scan went on. A scan now begins anew.
      in.skipNBytes(Math.max(in.readInt(), 0));
      int node = in.readInt();
      Job.Claim claim = new Job.Claim(node, node, new Timestamp(in.readLong()).millis());
      long started = in.readLong();
      long finished = in.readLong();
      String text = in.readUTF();
      if (status == JobStatus.RUNNING && !text.isEmpty()) {
        status = JobStatus.REVERTING;
      }
      Job.Outcome outcome =
          status == JobStatus.FAILED || status == JobStatus.REVERTING
              ? Job.Outcome.failure(
                  new SqlException(SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE, text))
              : Job.Outcome.success(text.getBytes(UTF_8));
      return new Job(
          id,
          kind,
          statement,
          "",
          target,
          0,
          started,
          status,
          claim,
          progress,
          kind.isIrreversible(),
          outcome.at(finished));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
