package io.massifdb.kvapi.codec;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.Departure;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.RowFate;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.proto.KvProto;

/// Encodes and decodes [RowOutcome] in writes and in answers.
final class RowFateCodec {
  private RowFateCodec() {}

  static KvProto.RowFate.Builder fate(RowFate fate) {
    KvProto.RowFate.Builder builder = KvProto.RowFate.newBuilder();
    return switch (fate) {
      case RowFate.Moved(Key to) -> builder.setMovedTo(PartsCodec.bytes(to));
      case RowFate.Gone.DELETED -> builder.setDeleted(KvProto.Empty.getDefaultInstance());
      case RowFate.Gone.TO_OTHER_PARTITION ->
          builder.setToOtherPartition(KvProto.Empty.getDefaultInstance());
      case RowFate.Gone.UNKNOWN -> builder;
    };
  }

  static RowFate fate(KvProto.RowFate fate) {
    return switch (fate.getKindCase()) {
      case MOVED_TO -> new RowFate.Moved(PartsCodec.key(fate.getMovedTo()));
      case DELETED -> RowFate.Gone.DELETED;
      case TO_OTHER_PARTITION -> RowFate.Gone.TO_OTHER_PARTITION;
      case KIND_NOT_SET -> RowFate.Gone.UNKNOWN;
    };
  }

  static KvProto.Outdated.Builder outdated(Answer.Outdated answer) {
    KvProto.Outdated.Builder builder = KvProto.Outdated.newBuilder().setVisited(answer.visited());
    answer.rows().forEach(key -> builder.addRows(PartsCodec.bytes(key)));
    for (Departure departure : answer.departures()) {
      builder.addDepartures(
          KvProto.Departure.newBuilder()
              .setKey(PartsCodec.bytes(departure.key()))
              .setAt(departure.at().value())
              .setFate(fate(departure.fate())));
    }
    return answer.resume() == null ? builder : builder.setResume(PartsCodec.bytes(answer.resume()));
  }

  static Answer.Outdated outdated(KvProto.Outdated answer) {
    return new Answer.Outdated(
        answer.getRowsList().stream().map(PartsCodec::key).toList(),
        answer.getDeparturesList().stream()
            .map(it ->
                new Departure(
                    PartsCodec.key(it.getKey()), new Timestamp(it.getAt()), fate(it.getFate())))
            .toList(),
        answer.getVisited(),
        answer.hasResume() ? PartsCodec.key(answer.getResume()) : null);
  }
}
