package io.massifdb.backup.restore.catalog;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.massifdb.backup.archive.DataFile;
import io.massifdb.backup.archive.Seal;
import io.massifdb.backup.manifest.BackupScope;
import io.massifdb.backup.proto.RestoreProto;
import io.massifdb.backup.proto.RestoreProto.RestoreIds;
import io.massifdb.backup.proto.RestoreProto.RestoreJob;
import io.massifdb.backup.proto.RestoreProto.RestoreWork;
import io.massifdb.catalog.codec.DescriptorCodec;
import io.massifdb.expression.codec.StorageId;
import io.massifdb.expression.collect.Each;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.codec.MalformedMessageException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/// Encodes [RestoreDetails] and [RestoreTask] as the messages of `restore.proto`.
public final class RestoreCodec {
  private RestoreCodec() {}

  public static byte[] encode(RestoreDetails details) {
    RestoreRequest request = details.request();
    RestoreJob.Builder message =
        message(details.leftovers())
            .setSource(encode(details.source()))
            .setChain(details.chain())
            .setBackup(details.backup())
            .setTargetKind(request.targets().kind().name())
            .addAllTargetIds(request.targets().ids())
            .addAllSkipped(request.skipped().stream().map(Enum::name).sorted().toList())
            .setUser(request.user())
            .setPieceBytes(details.pieceBytes());
    Optional.ofNullable(request.table()).ifPresent(message::setTable);
    request.live().forEach((old, present) -> message.addLive(old).addLive(present));
    Optional.ofNullable(request.database()).ifPresent(message::setDatabase);
    return message.build().toByteArray();
  }

  /// @param chain the chain that an attended job reads; empty if it reads the history
  public static byte[] encode(Leftovers leftovers, String chain) {
    return message(leftovers).setChain(chain).build().toByteArray();
  }

  private static RestoreJob.Builder message(Leftovers leftovers) {
    return RestoreJob.newBuilder()
        .setIds(encode(leftovers.ids()))
        .addAllStorageIds(Each.map(leftovers.storageIds(), StorageId::value))
        .addAllSequenceIds(leftovers.sequenceIds())
        .setAttended(leftovers.attended());
  }

  public static byte[] encode(RestoreTask task) {
    RestoreWork.Builder message =
        RestoreWork.newBuilder()
            .setJobId(task.jobId())
            .setSource(encode(task.source()))
            .addAllFiles(Each.map(task.files(), it -> ByteString.copyFrom(it.encode())));
    RestoreTask.Load load = task.load();
    if (load != null) {
      RestoreWork.Load.Builder part =
          message
              .getLoadBuilder()
              .setStart(bytes(load.span().start()))
              .setEnd(bytes(load.span().end()))
              .addAllOwners(
                  Each.map(load.owners(), it -> ByteString.copyFrom(DescriptorCodec.encode(it))))
              .setIds(encode(load.ids()));
      Optional.ofNullable(load.splitPoint()).map(RestoreCodec::bytes).ifPresent(part::setBorder);
    }
    return message.build().toByteArray();
  }

  private static RestoreProto.RestoreSource encode(RestoreSource source) {
    return RestoreProto.RestoreSource.newBuilder()
        .setUri(source.uri())
        .setSeal(ByteString.copyFrom(source.seal().encode()))
        .setMoment(source.moment().value())
        .build();
  }

  private static RestoreIds encode(IdMap ids) {
    RestoreIds.Builder message =
        RestoreIds.newBuilder().addAllRenumbered(ids.renumbered()).setFirst(ids.first());
    ids.existing().forEach((old, present) -> message.addExisting(old).addExisting(present));
    ids.groups().forEach((old, group) -> message.addGroups(old).addGroups(group));
    return message.build();
  }

  private static RestoreJob parse(byte[] bytes) {
    try {
      return RestoreJob.parseFrom(bytes);
    } catch (InvalidProtocolBufferException e) {
      throw new AssertionError("the record of a restore is damaged", e);
    }
  }

  public static Leftovers leftovers(byte[] bytes) {
    return leftovers(parse(bytes));
  }

  private static Leftovers leftovers(RestoreJob message) {
    return new Leftovers(
        ids(message.getIds()),
        Each.map(message.getStorageIdsList(), StorageId::new),
        message.getSequenceIdsList(),
        message.getAttended());
  }

  /// The chain of backups that a job reads; empty if it reads the history.
  public static String chain(byte[] bytes) {
    return parse(bytes).getChain();
  }

  /// The job must not be attended.
  public static RestoreDetails details(byte[] bytes) {
    RestoreJob message = parse(bytes);
    return new RestoreDetails(
        source(message.getSource()),
        message.getChain(),
        message.getBackup(),
        new RestoreRequest(
            new BackupScope(
                BackupScope.Kind.valueOf(message.getTargetKind()), message.getTargetIdsList()),
            message.hasDatabase() ? message.getDatabase() : null,
            Set.copyOf(Each.map(message.getSkippedList(), RestoreRequest.Skipped::valueOf)),
            message.getUser(),
            message.hasTable() ? message.getTable() : null,
            pairs(message.getLiveList()),
            /* fromHistory= */ false),
        message.getPieceBytes(),
        leftovers(message));
  }

  public static RestoreTask task(byte[] bytes) {
    RestoreWork message;
    try {
      message = RestoreWork.parseFrom(bytes);
    } catch (InvalidProtocolBufferException e) {
      throw new MalformedMessageException("a task of a restore is malformed", e);
    }
    return new RestoreTask(
        message.getJobId(),
        source(message.getSource()),
        Each.map(message.getFilesList(), it -> DataFile.decode(it.toByteArray())),
        message.hasLoad() ? load(message.getLoad()) : null);
  }

  private static RestoreTask.Load load(RestoreWork.Load load) {
    return new RestoreTask.Load(
        new KeySpan(key(load.getStart()), key(load.getEnd())),
        Each.map(load.getOwnersList(), it -> DescriptorCodec.decode(it.toByteArray())),
        ids(load.getIds()),
        load.hasBorder() ? key(load.getBorder()) : null);
  }

  private static RestoreSource source(RestoreProto.RestoreSource source) {
    return new RestoreSource(
        source.getUri(),
        Seal.decode(source.getSeal().toByteArray()),
        new Timestamp(source.getMoment()));
  }

  private static IdMap ids(RestoreIds message) {
    return new IdMap(
        message.getRenumberedList(),
        message.getFirst(),
        pairs(message.getExistingList()),
        pairs(message.getGroupsList()));
  }

  private static SortedMap<Long, Long> pairs(List<Long> ids) {
    SortedMap<Long, Long> pairs = new TreeMap<>();
    for (int i = 0; i + 1 < ids.size(); i += 2) {
      pairs.put(ids.get(i), ids.get(i + 1));
    }
    return pairs;
  }

  private static ByteString bytes(Key key) {
    return ByteString.copyFrom(key.bytes());
  }

  private static Key key(ByteString bytes) {
    return new Key(bytes.toByteArray());
  }
}
