package io.massifdb.backup.manifest;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.massifdb.backup.archive.DataFile;
import io.massifdb.backup.archive.Seal;
import io.massifdb.backup.proto.BackupProto;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.kvapi.Timestamp;
import java.time.Duration;
import java.util.List;
import java.util.Objects;

/// Encodes the stored state of a backup job and the messages between its nodes.
public final class BackupJobCodec {
  private BackupJobCodec() {}

  /// Asks a node to export the parts, which are in key order.
  public record Export(BackupSpec spec, List<ExportPart> parts) {}

  /// Asks a node whether it can see the file, and for which of the ranges it holds the lease.
  public record Survey(String uri, String file, List<Long> ranges) {
    @Override
    public String toString() {
      return "survey of " + file;
    }
  }

  private interface Parser<T> {
    T parse(byte[] bytes) throws InvalidProtocolBufferException;
  }

  private static <T> T parse(Parser<T> parser, byte[] bytes) {
    try {
      return parser.parse(bytes);
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalArgumentException("a message of a backup is damaged", e);
    }
  }

  public static byte[] encode(BackupSpec spec) {
    return message(spec).toByteArray();
  }

  public static BackupSpec decodeSpec(byte[] bytes) {
    return spec(parse(BackupProto.Spec::parseFrom, bytes));
  }

  private static BackupProto.Spec message(BackupSpec spec) {
    return BackupProto.Spec.newBuilder()
        .setUri(spec.uri())
        .setSeal(ByteString.copyFrom(spec.seal().encode()))
        .setChain(spec.chain())
        .setName(spec.name())
        .setParent(Objects.requireNonNullElse(spec.parent(), ""))
        .setStart(spec.start().value())
        .setEnd(spec.end().value())
        .setRevisions(spec.revisions())
        .setScope(ManifestCodec.encode(spec.scope()))
        .setSeries(spec.series())
        .setHistoryKeptMillis(spec.historyKept().toMillis())
        .build();
  }

  private static BackupSpec spec(BackupProto.Spec spec) {
    return new BackupSpec(
        spec.getUri(),
        Seal.decode(spec.getSeal().toByteArray()),
        spec.getChain(),
        spec.getName(),
        spec.getParent().isEmpty() ? null : spec.getParent(),
        new Timestamp(spec.getStart()),
        new Timestamp(spec.getEnd()),
        spec.getRevisions(),
        ManifestCodec.decode(spec.getScope()),
        spec.getSeries(),
        Duration.ofMillis(spec.getHistoryKeptMillis()));
  }

  public static byte[] encode(Export export) {
    BackupProto.Export.Builder message =
        BackupProto.Export.newBuilder().setSpec(message(export.spec()));
    for (ExportPart part : export.parts()) {
      message
          .addPartsBuilder()
          .setSpan(ManifestCodec.encode(part.span()))
          .setFrom(part.from().value())
          .setWhole(part.whole())
          .setObjectId(part.objectId())
          .setPrimary(part.primary());
    }
    return message.build().toByteArray();
  }

  public static Export decodeExport(byte[] bytes) {
    BackupProto.Export export = parse(BackupProto.Export::parseFrom, bytes);
    return new Export(
        spec(export.getSpec()),
        export.getPartsList().stream()
            .map(part ->
                new ExportPart(
                    ManifestCodec.decode(part.getSpan()),
                    new Timestamp(part.getFrom()),
                    part.getWhole(),
                    part.getObjectId(),
                    part.getPrimary()))
            .toList());
  }

  public static byte[] encode(Exported exported) {
    BackupProto.Exported.Builder message =
        BackupProto.Exported.newBuilder().setSpan(ManifestCodec.encode(exported.span()));
    exported.files().forEach(file -> message.addFiles(ByteString.copyFrom(file.encode())));
    exported.sizes().forEach(size -> message.addSizes(ManifestCodec.encode(size)));
    return message.build().toByteArray();
  }

  public static Exported decodeExported(byte[] bytes) {
    BackupProto.Exported exported = parse(BackupProto.Exported::parseFrom, bytes);
    return new Exported(
        ManifestCodec.decode(exported.getSpan()),
        exported.getFilesList().stream().map(it -> DataFile.decode(it.toByteArray())).toList(),
        exported.getSizesList().stream().map(ManifestCodec::decode).toList());
  }

  public static byte[] encode(Survey survey) {
    return BackupProto.Survey.newBuilder()
        .setUri(survey.uri())
        .setFile(survey.file())
        .setRanges(BackupProto.RangeIds.newBuilder().addAllIds(survey.ranges()))
        .build()
        .toByteArray();
  }

  public static Survey decodeSurvey(byte[] bytes) {
    BackupProto.Survey survey = parse(BackupProto.Survey::parseFrom, bytes);
    return new Survey(survey.getUri(), survey.getFile(), survey.getRanges().getIdsList());
  }

  public static byte[] encodeRanges(List<Long> ranges) {
    return BackupProto.RangeIds.newBuilder().addAllIds(ranges).build().toByteArray();
  }

  public static List<Long> decodeRanges(byte[] bytes) {
    return parse(BackupProto.RangeIds::parseFrom, bytes).getIdsList();
  }

  public static byte[] success(byte[] content) {
    return BackupProto.Reply.newBuilder()
        .setContent(ByteString.copyFrom(content))
        .build()
        .toByteArray();
  }

  public static byte[] failure(SqlState state, String message) {
    return BackupProto.Reply.newBuilder()
        .setErrorState(state.code())
        .setError(message)
        .build()
        .toByteArray();
  }

  /// Decodes a reply: returns the content of a [#success], or throws the error of a [#failure].
  public static byte[] content(byte[] bytes) {
    BackupProto.Reply reply = parse(BackupProto.Reply::parseFrom, bytes);
    if (!reply.getErrorState().isEmpty()) {
      throw new SqlException(new SqlState(reply.getErrorState()), reply.getError());
    }
    return reply.getContent().toByteArray();
  }
}
