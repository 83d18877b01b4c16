package io.massifdb.backup.export;

import io.massifdb.backup.manifest.BackupJobCodec;
import io.massifdb.backup.manifest.BackupSpec;
import io.massifdb.backup.manifest.ExportPart;
import io.massifdb.backup.manifest.Exported;
import io.massifdb.cluster.job.JobErrors;
import io.massifdb.cluster.job.Pauses;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeId;
import io.massifdb.kvapi.archive.Destination;
import io.massifdb.kvapi.port.LeaseView;
import io.massifdb.kvapi.seam.Scheduler;
import io.massifdb.sqlengine.state.peers.NodeQuestions;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The client and server sides of the requests that a backup's coordinator sends to the nodes,
/// itself included. Thread-safe.
final class ExportCalls {
  private static final Logger LOG = LoggerFactory.getLogger(ExportCalls.class);
  private static final String SURVEY = "backup survey";
  private static final String EXPORT = "backup export";
  private static final Duration SURVEY_TIMEOUT = Duration.ofSeconds(5);

  /// An export closes its file after ten seconds; the remaining time is for storing the file.
  private static final Duration EXPORT_TIMEOUT = Duration.ofMinutes(1);

  private static final int PROBE_BYTES_MAX = 1024;

  private final BackupServices services;
  private final Backups backups;
  private final LeaseView leases;
  private final Scheduler scheduler;
  private final NodeId self;
  private final NodeQuestions questions;

  ExportCalls(
      BackupServices services,
      Backups backups,
      NodeId self,
      LeaseView leases,
      Scheduler scheduler) {
    this.services = services;
    this.backups = backups;
    this.self = self;
    this.leases = leases;
    this.scheduler = scheduler;
    this.questions = services.backends().questions();
  }

  void register() {
    questions.answer(SURVEY, question -> reply(() -> answerSurvey(question)));
    questions.answer(
        EXPORT, question -> join(inBackground(() -> reply(() -> answerExport(question)))));
  }

  /// Checks that every node that replies sees the coordinator's files, and picks the node to export
  /// each range: its leaseholder, or this node if none claims the lease.
  Map<Long, NodeId> survey(BackupSpec spec, Destination destination, List<Long> ranges) {
    // A new name each time: a network file system may remember that a name was missing.
    String probe = RangeExport.newFileName(spec, backups.random());
    destination.put(probe, spec.name().getBytes(StandardCharsets.UTF_8));
    byte[] question = BackupJobCodec.encode(new BackupJobCodec.Survey(spec.uri(), probe, ranges));
    Map<Long, NodeId> nodes = new HashMap<>();
    ranges.forEach(range -> nodes.put(range, self));
    questions
        .ask(SURVEY, question, SURVEY_TIMEOUT)
        .byNode()
        .forEach((node, reply) ->
            BackupJobCodec.decodeRanges(BackupJobCodec.content(reply))
                .forEach(range -> nodes.put(range, node)));
    return nodes;
  }

  private byte[] answerSurvey(byte[] question) {
    BackupJobCodec.Survey survey = BackupJobCodec.decodeSurvey(question);
    Destination destination = backups.open(survey.uri());
    if (destination.get(survey.file(), PROBE_BYTES_MAX).isEmpty()) {
      throw new SqlException(
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
          destination.location()
              + " is not the same place on all nodes: use a shared file system or S3");
    }
    return BackupJobCodec.encodeRanges(
        survey.ranges().stream()
            .filter(range -> leases.leaseTerm(new RangeId(range)).isPresent())
            .toList());
  }

  /// Asks the node to export the parts from their beginning, up to one file's worth.
  Exported export(NodeId node, BackupSpec spec, List<ExportPart> parts) {
    byte[] question = BackupJobCodec.encode(new BackupJobCodec.Export(spec, parts));
    byte[] reply = questions.ask(node, EXPORT, question, EXPORT_TIMEOUT).byNode().get(node);
    if (reply == null) {
      throw new SqlException(
          SqlState.CONNECTION_FAILURE, "node " + node.value() + " did not answer");
    }
    return BackupJobCodec.decodeExported(BackupJobCodec.content(reply));
  }

  private byte[] answerExport(byte[] question) {
    BackupJobCodec.Export export = BackupJobCodec.decodeExport(question);
    return BackupJobCodec.encode(
        new RangeExport(services, backups, export.spec()).run(export.parts()));
  }

  private byte[] reply(Supplier<byte[]> work) {
    try {
      return BackupJobCodec.success(work.get());
    } catch (RuntimeException e) {
      SqlException error = JobErrors.toSql(e);
      if (error.state().equals(SqlState.INTERNAL_ERROR)) {
        LOG.warn("a part of a backup failed", e);
      }
      return BackupJobCodec.failure(
          JobErrors.isTransient(e) ? SqlState.CONNECTION_FAILURE : error.state(),
          "node " + self.value() + ": " + error.message());
    }
  }

  <T> CompletableFuture<T> inBackground(Supplier<T> work) {
    CompletableFuture<T> result = new CompletableFuture<>();
    scheduler.spawnBackground(
        "backup",
        () -> {
          try {
            result.complete(work.get());
          } catch (RuntimeException | Error e) {
            result.completeExceptionally(e);
          }
        });
    return result;
  }

  <T> T join(CompletableFuture<T> result) {
    while (!Pauses.await(services.clock(), result, EXPORT_TIMEOUT)) {
      LOG.debug("still waiting for a part of a backup");
    }
    return result.join();
  }
}
