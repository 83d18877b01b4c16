package io.massifdb.sqlengine.state.contention;

import static io.massifdb.sqlengine.state.peers.QuestionCodec.parse;

import com.google.protobuf.ByteString;
import io.massifdb.expression.collect.Each;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.sqlengine.proto.Questions;
import io.massifdb.sqlengine.state.footprint.BlockerHint;
import io.massifdb.sqlengine.state.footprint.BlockerHint.Found;
import io.massifdb.systemcatalog.state.Activity.Party;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Encodes blocker hints, the statements that they resolve to, and incidents, for transfer between
/// nodes.
final class ContentionCodec {
  private ContentionCodec() {}

  static byte[] encodeHints(List<BlockerHint> hints) {
    var out = Questions.Hints.newBuilder();
    return out.addAllHints(Each.map(hints, ContentionCodec::toProto)).build().toByteArray();
  }

  static List<BlockerHint> decodeHints(byte[] bytes) {
    return Each.map(parse(Questions.Hints.parser(), bytes).getHintsList(), ContentionCodec::of);
  }

  static byte[] encodeFound(Map<Integer, Found> found) {
    var out = Questions.Findings.newBuilder();
    found.forEach((hint, one) -> {
      var it = out.addFoundBuilder().setHintIndex(hint).setParty(toProto(one.party()));
      it.setObjectId(one.objectId()).setAtMillis(one.atMillis());
    });
    return out.build().toByteArray();
  }

  static Map<Integer, Found> decodeFound(byte[] bytes) {
    Map<Integer, Found> found = new TreeMap<>();
    for (var in : parse(Questions.Findings.parser(), bytes).getFoundList()) {
      found.put(
          in.getHintIndex(), new Found(of(in.getParty()), in.getObjectId(), in.getAtMillis()));
    }
    return found;
  }

  static byte[] encodeIncidents(List<Incident> incidents) {
    var out = Questions.Incidents.newBuilder();
    for (Incident one : incidents) {
      var it = out.addIncidentsBuilder().setAtMillis(one.atMillis()).setKind(one.kind().name());
      it.setRetried(one.retried()).setWaitNanos(one.waitNanos());
      it.setObjectId(one.objectId()).setParty(toProto(one.party()));
      Optional.ofNullable(one.key()).ifPresent(key -> it.setKey(ByteString.copyFrom(key.bytes())));
      Optional.ofNullable(one.hint()).ifPresent(hint -> it.setHint(toProto(hint)));
      Optional.ofNullable(one.other()).ifPresent(other -> it.setOther(toProto(other)));
    }
    return out.build().toByteArray();
  }

  static List<Incident> decodeIncidents(byte[] bytes) {
    var in = parse(Questions.Incidents.parser(), bytes);
    return Each.map(in.getIncidentsList(), ContentionCodec::of);
  }

  private static Incident of(Questions.Incident in) {
    return new Incident(
        in.getAtMillis(),
        Incident.Kind.valueOf(in.getKind()),
        in.getRetried(),
        in.getWaitNanos(),
        in.hasKey() ? new Key(in.getKey().toByteArray()) : null,
        in.getObjectId(),
        of(in.getParty()),
        in.hasHint() ? of(in.getHint()) : null,
        in.hasOther() ? of(in.getOther()) : null);
  }

  private static Questions.Hint toProto(BlockerHint hint) {
    var out = Questions.Hint.newBuilder();
    switch (hint) {
      case BlockerHint.Row(TransactionId(Timestamp begin), Key key, BlockerHint.Act act) ->
          out.setBegin(begin.value()).setKey(ByteString.copyFrom(key.bytes())).setAct(act.name());
      case BlockerHint.Ddl(List<Long> objects, long sinceMillis) ->
          out.addAllObjects(objects).setSinceMillis(sinceMillis);
    }
    return out.build();
  }

  private static BlockerHint of(Questions.Hint in) {
    return in.hasBegin()
        ? new BlockerHint.Row(
            new TransactionId(new Timestamp(in.getBegin())),
            new Key(in.getKey().toByteArray()),
            BlockerHint.Act.valueOf(in.getAct()))
        : new BlockerHint.Ddl(in.getObjectsList(), in.getSinceMillis());
  }

  private static Questions.Party toProto(Party party) {
    var out = Questions.Party.newBuilder();
    return out.setPid(party.pid()).setUser(party.user()).setStatement(party.statement()).build();
  }

  private static Party of(Questions.Party in) {
    return new Party(in.getPid(), in.getUser(), in.getStatement());
  }
}
