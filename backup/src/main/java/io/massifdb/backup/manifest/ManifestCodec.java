package io.massifdb.backup.manifest;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.massifdb.backup.archive.DataFile;
import io.massifdb.backup.proto.BackupProto;
import io.massifdb.backup.proto.BackupProto.BackupManifest;
import io.massifdb.catalog.codec.DescriptorCodec;
import io.massifdb.catalog.descriptor.Descriptor;
import io.massifdb.expression.collect.Each;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.archive.ArchiveException;
import java.util.Objects;

/// Encodes and decodes a [Manifest].
final class ManifestCodec {
  /// Release 0.2.0 reads up to this format, so a backup has it whenever it can.
  private static final int WITHOUT_GROUPS = 5;

  /// A release that knows no tenant groups must refuse the backup, since it would not find the
  /// rows.
  private static final int FORMAT = 6;

  private ManifestCodec() {}

  static byte[] encode(Manifest manifest) {
    boolean grouped = Each.any(manifest.catalog().descriptors(), BackupContents::isGrouped);
    BackupManifest.Builder message =
        BackupManifest.newBuilder()
            .setFormat(grouped ? FORMAT : WITHOUT_GROUPS)
            .setChain(manifest.chain())
            .setName(manifest.name())
            .setParent(Objects.requireNonNullElse(manifest.parent(), ""))
            .setClusterId(manifest.clusterId())
            .setClusterFormat(manifest.clusterFormat())
            .setStart(manifest.start().value())
            .setEnd(manifest.end().value())
            .setRevisions(manifest.revisions())
            .setScope(encode(manifest.scope()));
    for (CatalogHistory.Revision revision : manifest.catalog().revisions()) {
      Descriptor descriptor = revision.descriptor();
      byte[] stored = descriptor == null ? new byte[0] : DescriptorCodec.encode(descriptor);
      message
          .addCatalogBuilder()
          .setId(revision.id())
          .setAt(revision.at().value())
          .setStored(ByteString.copyFrom(stored));
    }
    for (KeyValue entry : manifest.systemEntries()) {
      message
          .addSystemEntriesBuilder()
          .setKey(ByteString.copyFrom(entry.key().bytes()))
          .setValue(ByteString.copyFrom(Objects.requireNonNull(entry.value())));
    }
    manifest.spans().forEach(span -> message.addSpans(encode(span)));
    manifest.files().forEach(file -> message.addFiles(ByteString.copyFrom(file.encode())));
    manifest.sizes().forEach(size -> message.addSizes(encode(size)));
    return message.build().toByteArray();
  }

  /// @param file the file's name, for error messages
  static Manifest decode(String file, byte[] bytes) {
    try {
      BackupManifest message = BackupManifest.parseFrom(bytes);
      if (message.getFormat() > FORMAT) {
        throw new ArchiveException(
            ArchiveException.Kind.UNSUPPORTED,
            "backup file \"%s\" has format version %d, and this build reads up to %d"
                .formatted(file, message.getFormat(), FORMAT));
      }
      return decode(message);
    } catch (InvalidProtocolBufferException | IllegalArgumentException _) {
      throw new ArchiveException(
          ArchiveException.Kind.DAMAGED, "backup file \"" + file + "\" is not a manifest");
    }
  }

  private static Manifest decode(BackupManifest message) {
    return new Manifest(
        message.getChain(),
        message.getName(),
        message.getParent().isEmpty() ? null : message.getParent(),
        message.getClusterId(),
        message.getClusterFormat(),
        new Timestamp(message.getStart()),
        new Timestamp(message.getEnd()),
        message.getRevisions(),
        decode(message.getScope()),
        new CatalogHistory(message.getCatalogList().stream().map(ManifestCodec::decode).toList()),
        message.getSystemEntriesList().stream()
            .map(
                it -> new KeyValue(new Key(it.getKey().toByteArray()), it.getValue().toByteArray()))
            .toList(),
        message.getSpansList().stream().map(ManifestCodec::decode).toList(),
        message.getFilesList().stream().map(it -> DataFile.decode(it.toByteArray())).toList(),
        message.getSizesList().stream().map(ManifestCodec::decode).toList());
  }

  private static CatalogHistory.Revision decode(BackupProto.Revision revision) {
    byte[] stored = revision.getStored().toByteArray();
    return new CatalogHistory.Revision(
        revision.getId(),
        new Timestamp(revision.getAt()),
        stored.length == 0 ? null : DescriptorCodec.decode(stored));
  }

  static BackupProto.Scope encode(BackupScope scope) {
    return BackupProto.Scope.newBuilder()
        .setKind(scope.kind().name())
        .addAllIds(scope.ids())
        .build();
  }

  static BackupScope decode(BackupProto.Scope scope) {
    return new BackupScope(BackupScope.Kind.valueOf(scope.getKind()), scope.getIdsList());
  }

  static BackupProto.Size encode(ObjectSize size) {
    return BackupProto.Size.newBuilder()
        .setId(size.id())
        .setRows(size.rows())
        .setBytes(size.bytes())
        .build();
  }

  static ObjectSize decode(BackupProto.Size size) {
    return new ObjectSize(size.getId(), size.getRows(), size.getBytes());
  }

  static BackupProto.Span encode(KeySpan span) {
    return BackupProto.Span.newBuilder()
        .setStart(ByteString.copyFrom(span.start().bytes()))
        .setEnd(ByteString.copyFrom(span.end().bytes()))
        .build();
  }

  static KeySpan decode(BackupProto.Span span) {
    return new KeySpan(
        new Key(span.getStart().toByteArray()), new Key(span.getEnd().toByteArray()));
  }
}
