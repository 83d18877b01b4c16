package io.massifdb.kvapi.codec;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.proto.KvProto;

/// Encodes and decodes [Request.Upkeep.Erase] and its answer.
final class ErasureCodec {
  private ErasureCodec() {}

  static KvProto.Erase.Builder toProto(Request.Upkeep.Erase erase) {
    KvProto.Erase.Builder message =
        KvProto.Erase.newBuilder()
            .setSpan(PartsCodec.span(erase.span()))
            .setSequence(erase.sequence())
            .setListsRows(erase.listsRows());
    byte[] program = erase.program();
    return program == null ? message : message.setProgram(PartsCodec.bytes(program));
  }

  static Request of(KvProto.Erase erase) {
    return new Request.Upkeep.Erase(
        PartsCodec.span(erase.getSpan()),
        erase.hasProgram() ? erase.getProgram().toByteArray() : null,
        erase.getSequence(),
        erase.getListsRows());
  }

  static KvProto.Erased.Builder toProto(Answer.Erased erased) {
    KvProto.Erased.Builder message =
        KvProto.Erased.newBuilder()
            .setRows(erased.rows())
            .setVisited(erased.visited())
            .setAt(erased.at().value());
    erased.stretches().forEach(span -> message.addStretches(PartsCodec.span(span)));
    erased.left().forEach(key -> message.addLeft(PartsCodec.bytes(key)));
    Key resume = erased.resume();
    return resume == null ? message : message.setResume(PartsCodec.bytes(resume));
  }

  static Answer of(KvProto.Erased erased) {
    return new Answer.Erased(
        erased.getRows(),
        erased.getVisited(),
        new Timestamp(erased.getAt()),
        PartsCodec.spans(erased.getStretchesList()),
        erased.getLeftList().stream().map(PartsCodec::key).toList(),
        erased.hasResume() ? PartsCodec.key(erased.getResume()) : null);
  }
}
