package io.massifdb.kvapi.codec;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.DepartedRow;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.RowOutcome;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.proto.KvProto;

/// Encodes and decodes [RowOutcome] in writes and in answers.
final class RowOutcomeCodec {
  private RowOutcomeCodec() {}

  static KvProto.RowFate.Builder outcome(RowOutcome outcome) {
    KvProto.RowFate.Builder builder = KvProto.RowFate.newBuilder();
    return switch (outcome) {
      case RowOutcome.Moved(Key to) -> builder.setMovedTo(PartsCodec.bytes(to));
      case RowOutcome.Gone.DELETED -> builder.setDeleted(KvProto.Empty.getDefaultInstance());
      case RowOutcome.Gone.TO_OTHER_PARTITION ->
          builder.setToOtherPartition(KvProto.Empty.getDefaultInstance());
      case RowOutcome.Gone.UNKNOWN -> builder;
    };
  }

  static RowOutcome outcome(KvProto.RowFate outcome) {
    return switch (outcome.getKindCase()) {
      case MOVED_TO -> new RowOutcome.Moved(PartsCodec.key(outcome.getMovedTo()));
      case DELETED -> RowOutcome.Gone.DELETED;
      case TO_OTHER_PARTITION -> RowOutcome.Gone.TO_OTHER_PARTITION;
      case KIND_NOT_SET -> RowOutcome.Gone.UNKNOWN;
    };
  }

  static KvProto.Outdated.Builder outdated(Answer.Outdated answer) {
    KvProto.Outdated.Builder builder = KvProto.Outdated.newBuilder().setVisited(answer.visited());
    answer.rows().forEach(key -> builder.addRows(PartsCodec.bytes(key)));
    for (DepartedRow departure : answer.departures()) {
      builder.addDepartures(
          KvProto.Departure.newBuilder()
              .setKey(PartsCodec.bytes(departure.key()))
              .setAt(departure.at().value())
              .setFate(outcome(departure.outcome())));
    }
    return answer.resume() == null ? builder : builder.setResume(PartsCodec.bytes(answer.resume()));
  }

  static Answer.Outdated outdated(KvProto.Outdated answer) {
    return new Answer.Outdated(
        answer.getRowsList().stream().map(PartsCodec::key).toList(),
        answer.getDeparturesList().stream()
            .map(it ->
                new DepartedRow(
                    PartsCodec.key(it.getKey()), new Timestamp(it.getAt()), outcome(it.getFate())))
            .toList(),
        answer.getVisited(),
        answer.hasResume() ? PartsCodec.key(answer.getResume()) : null);
  }
}
