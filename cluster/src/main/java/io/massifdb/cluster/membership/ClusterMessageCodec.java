package io.massifdb.cluster.membership;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.massifdb.cluster.membership.ClusterReply.RangeReport;
import io.massifdb.cluster.proto.Addresses;
import io.massifdb.cluster.proto.Bootstrap;
import io.massifdb.cluster.proto.Bootstrapped;
import io.massifdb.cluster.proto.CheckInit;
import io.massifdb.cluster.proto.Diagnostics;
import io.massifdb.cluster.proto.DiagnosticsReply;
import io.massifdb.cluster.proto.Done;
import io.massifdb.cluster.proto.Finalize;
import io.massifdb.cluster.proto.Identify;
import io.massifdb.cluster.proto.Identity;
import io.massifdb.cluster.proto.InitState;
import io.massifdb.cluster.proto.Initialise;
import io.massifdb.cluster.proto.Initialised;
import io.massifdb.cluster.proto.Join;
import io.massifdb.cluster.proto.Joined;
import io.massifdb.cluster.proto.Member;
import io.massifdb.cluster.proto.MoveLease;
import io.massifdb.cluster.proto.MoveReplica;
import io.massifdb.cluster.proto.Range;
import io.massifdb.cluster.proto.Refused;
import io.massifdb.cluster.proto.SetStanding;
import io.massifdb.cluster.proto.Standing;
import io.massifdb.cluster.proto.Status;
import io.massifdb.cluster.proto.StatusReply;
import io.massifdb.cluster.proto.Versions;
import io.massifdb.cluster.proto.VersionsReply;
import io.massifdb.cluster.version.VersionRange;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.Locality;
import io.massifdb.kvapi.NodeDescriptor;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeDescriptor;
import io.massifdb.kvapi.RuleVersions;
import io.massifdb.kvapi.codec.DescriptorCodec;
import io.massifdb.kvapi.seam.Disk;
import io.massifdb.rangestore.load.RangeLoad;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.SortedMap;
import java.util.TreeMap;

/// Messages of the channel CLUSTER to bytes and back; also the format of the identity file.
public final class ClusterMessageCodec {
  private ClusterMessageCodec() {}

  public static byte[] encode(ClusterRequest request) {
    var message = io.massifdb.cluster.proto.ClusterRequest.newBuilder();
    switch (request) {
      case ClusterRequest.Identify(String address) ->
          message.setIdentify(Identify.newBuilder().setRpcAddress(address));
      case ClusterRequest.Exchange(AddressList list) ->
          message.setIdentify(Identify.newBuilder().setAddresses(addresses(list)));
      case ClusterRequest.Bootstrap(String clusterId, var founders) ->
          message.setBootstrap(bootstrap(clusterId, founders));
      case ClusterRequest.Initialise(String password, String isolation, String version) ->
          message.setInitialise(
              Initialise.newBuilder()
                  .setPassword(password)
                  .setDefaultIsolation(isolation)
                  .setPostgresqlVersion(version));
      case ClusterRequest.Join(NodeDescriptor candidate) ->
          message.setJoin(
              Join.newBuilder()
                  .setRpcAddress(candidate.rpcAddress())
                  .setSqlAddress(candidate.sqlAddress())
                  .setHttpAddress(candidate.httpAddress())
                  .setVersion(candidate.version()));
      case ClusterRequest.CheckInit _ -> message.setCheckInit(CheckInit.getDefaultInstance());
      case ClusterRequest.Status _ -> message.setStatus(Status.getDefaultInstance());
      case ClusterRequest.Versions _ -> message.setVersions(Versions.getDefaultInstance());
      case ClusterRequest.Diagnostics(NodeId node) ->
          message.setDiagnostics(Diagnostics.newBuilder().setNode(node.value()));
      case ClusterRequest.SetStanding(NodeId node, NodeStanding standing) ->
          message.setSetStanding(standing(node, standing));
      case ClusterRequest.MoveReplica(long range, NodeId from, NodeId to) ->
          message.setMoveReplica(
              MoveReplica.newBuilder().setRange(range).setFrom(from.value()).setTo(to.value()));
      case ClusterRequest.Drain(NodeId node, boolean undo) ->
          message.getDrainBuilder().setNode(node.value()).setUndo(undo);
      case ClusterRequest.RotateKey(NodeId node) ->
          message.getRotateKeyBuilder().setNode(node.value());
      case ClusterRequest.Finalize _ -> message.setFinalize(Finalize.getDefaultInstance());
      case ClusterRequest.CheckRange check ->
          message
              .getCheckRangeBuilder()
              .setRange(check.range())
              .setTrusted(check.trusted() == null ? 0 : check.trusted().value());
      case ClusterRequest.MoveLease(long range, NodeId to) ->
          message.setMoveLease(MoveLease.newBuilder().setRange(range).setTo(to.value()));
    }
    return message.build().toByteArray();
  }

  public static ClusterRequest decodeRequest(byte[] bytes) {
    try {
      var message = io.massifdb.cluster.proto.ClusterRequest.parseFrom(bytes);
      return switch (message.getRequestCase()) {
        case IDENTIFY ->
            message.getIdentify().hasAddresses()
                ? new ClusterRequest.Exchange(addresses(message.getIdentify().getAddresses()))
                : new ClusterRequest.Identify(message.getIdentify().getRpcAddress());
        case BOOTSTRAP ->
            new ClusterRequest.Bootstrap(
                message.getBootstrap().getClusterId(),
                members(message.getBootstrap().getMembersList()));
        case INITIALISE ->
            new ClusterRequest.Initialise(
                message.getInitialise().getPassword(),
                message.getInitialise().getDefaultIsolation(),
                message.getInitialise().getPostgresqlVersion());
        case JOIN -> new ClusterRequest.Join(candidate(message.getJoin()));
        case CHECK_INIT -> new ClusterRequest.CheckInit();
        case STATUS -> new ClusterRequest.Status();
        case VERSIONS -> new ClusterRequest.Versions();
        case DIAGNOSTICS ->
            new ClusterRequest.Diagnostics(new NodeId(message.getDiagnostics().getNode()));
        case SET_STANDING ->
            new ClusterRequest.SetStanding(
                new NodeId(message.getSetStanding().getNode()),
                standing(message.getSetStanding().getStanding()));
        case MOVE_REPLICA ->
            new ClusterRequest.MoveReplica(
                message.getMoveReplica().getRange(),
                new NodeId(message.getMoveReplica().getFrom()),
                new NodeId(message.getMoveReplica().getTo()));
        case DRAIN ->
            new ClusterRequest.Drain(
                new NodeId(message.getDrain().getNode()), message.getDrain().getUndo());
        case ROTATE_KEY ->
            new ClusterRequest.RotateKey(new NodeId(message.getRotateKey().getNode()));
        case FINALIZE -> new ClusterRequest.Finalize();
        case MOVE_LEASE ->
            new ClusterRequest.MoveLease(
                message.getMoveLease().getRange(), new NodeId(message.getMoveLease().getTo()));
        case CHECK_RANGE -> {
          int trusted = message.getCheckRange().getTrusted();
          yield new ClusterRequest.CheckRange(
              message.getCheckRange().getRange(), trusted == 0 ? null : new NodeId(trusted));
        }
        case REQUEST_NOT_SET -> throw new IllegalArgumentException("empty cluster request");
      };
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalArgumentException("not a cluster request", e);
    }
  }

  public static byte[] encode(ClusterReply reply) {
    var message = io.massifdb.cluster.proto.ClusterReply.newBuilder();
    switch (reply) {
      case ClusterReply.Identified(
              String clusterId,
              NodeDescriptor node,
              var founders,
              boolean awaited) ->
          message.setIdentity(
              Identity.newBuilder()
                  .setClusterId(clusterId)
                  .setNode(node.id().value())
                  .setRpcAddress(node.rpcAddress())
                  .setSqlAddress(node.sqlAddress())
                  .setHttpAddress(node.httpAddress())
                  .setVersion(node.version())
                  .setBootstrap(bootstrap(clusterId, founders))
                  .setAwaited(awaited));
      case ClusterReply.Exchanged(AddressList list) -> message.setAddresses(addresses(list));
      case ClusterReply.Bootstrapped _ ->
          message.setBootstrapped(Bootstrapped.getDefaultInstance());
      case ClusterReply.Initialised(
              String clusterId,
              boolean already,
              String isolation,
              String version) ->
          message.setInitialised(
              Initialised.newBuilder()
                  .setClusterId(clusterId)
                  .setAlready(already)
                  .setDefaultIsolation(isolation)
                  .setPostgresqlVersion(version));
      case ClusterReply.InitState(boolean initialised, List<String> missing) ->
          message.setInitState(
              InitState.newBuilder().setInitialised(initialised).addAllMissing(missing));
      case ClusterReply.Joined joined -> message.setJoined(joined(joined));
      case ClusterReply.RangeChecked(String outcome, String detail) ->
          message.getRangeCheckedBuilder().setOutcome(outcome).setDetail(detail);
      case ClusterReply.Done _ -> message.setDone(Done.getDefaultInstance());
      case ClusterReply.StatusReport report -> message.setStatus(status(report));
      case ClusterReply.Versions versions -> message.setVersions(versions(versions));
      case ClusterReply.Diagnostics(var files) ->
          message.setDiagnostics(DiagnosticsReply.newBuilder().putAllFiles(files));
      case ClusterReply.Refused(String text) ->
          message.setRefused(Refused.newBuilder().setMessage(text));
    }
    return message.build().toByteArray();
  }

  public static ClusterReply decodeReply(byte[] bytes) {
    try {
      var message = io.massifdb.cluster.proto.ClusterReply.parseFrom(bytes);
      return switch (message.getReplyCase()) {
        case IDENTITY -> identified(message.getIdentity());
        case ADDRESSES -> new ClusterReply.Exchanged(addresses(message.getAddresses()));
        case BOOTSTRAPPED -> new ClusterReply.Bootstrapped();
        case INITIALISED ->
            new ClusterReply.Initialised(
                message.getInitialised().getClusterId(),
                message.getInitialised().getAlready(),
                message.getInitialised().getDefaultIsolation(),
                message.getInitialised().getPostgresqlVersion());
        case INIT_STATE ->
            new ClusterReply.InitState(
                message.getInitState().getInitialised(),
                List.copyOf(message.getInitState().getMissingList()));
        case JOINED -> joined(message.getJoined());
        case STATUS -> status(message.getStatus());
        case VERSIONS -> versions(message.getVersions());
        case DIAGNOSTICS -> new ClusterReply.Diagnostics(message.getDiagnostics().getFilesMap());
        case DONE -> new ClusterReply.Done();
        case REFUSED -> new ClusterReply.Refused(message.getRefused().getMessage());
        case RANGE_CHECKED ->
            new ClusterReply.RangeChecked(
                message.getRangeChecked().getOutcome(), message.getRangeChecked().getDetail());
        case REPLY_NOT_SET -> throw new IllegalArgumentException("empty cluster reply");
      };
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalArgumentException("not a cluster reply", e);
    }
  }

  private static ClusterReply identified(Identity identity) {
    return new ClusterReply.Identified(
        identity.getClusterId(),
        new NodeDescriptor(
            new NodeId(identity.getNode()),
            identity.getRpcAddress(),
            identity.getSqlAddress(),
            identity.getHttpAddress(),
            identity.getVersion()),
        members(identity.getBootstrap().getMembersList()),
        identity.getAwaited());
  }

  private static Joined joined(ClusterReply.Joined joined) {
    KnownCluster known = joined.known();
    RangeDescriptor systemRange = known.systemRange();
    return Joined.newBuilder()
        .setClusterId(joined.clusterId())
        .setNode(joined.node().id().value())
        .addAllMembers(joined.founders().stream().map(ClusterMessageCodec::member).toList())
        .addAllKnown(known.members().stream().map(ClusterMessageCodec::member).toList())
        .setSystemRange(
            systemRange == null
                ? ByteString.EMPTY
                : ByteString.copyFrom(DescriptorCodec.encode(systemRange)))
        .build();
  }

  private static ClusterReply joined(Joined joined) {
    ByteString systemRange = joined.getSystemRange();
    return new ClusterReply.Joined(
        joined.getClusterId(),
        new NodeDescriptor(new NodeId(joined.getNode()), "", "", "", ""),
        members(joined.getMembersList()),
        new KnownCluster(
            members(joined.getKnownList()),
            systemRange.isEmpty() ? null : DescriptorCodec.decodeRange(systemRange.toByteArray())));
  }

  private static VersionsReply versions(ClusterReply.Versions versions) {
    VersionsReply.Builder reply =
        VersionsReply.newBuilder()
            .setActive(versions.active())
            .addAllLeftovers(versions.leftovers());
    versions
        .spoken()
        .forEach((node, range) ->
            reply
                .addSpokenBuilder()
                .setNode(node.value())
                .setOldest(range.oldest())
                .setNewest(range.newest()));
    return reply.build();
  }

  private static ClusterReply versions(VersionsReply reply) {
    Map<NodeId, VersionRange> spoken = new TreeMap<>();
    for (VersionsReply.Spoken each : reply.getSpokenList()) {
      spoken.put(new NodeId(each.getNode()), new VersionRange(each.getOldest(), each.getNewest()));
    }
    return new ClusterReply.Versions(
        reply.getActive(), spoken, List.copyOf(reply.getLeftoversList()));
  }

  private static SetStanding standing(NodeId node, NodeStanding standing) {
    Standing encoded =
        switch (standing) {
          case ACTIVE -> Standing.STANDING_ACTIVE;
          case DECOMMISSIONING -> Standing.STANDING_DECOMMISSIONING;
          case RETIRED -> Standing.STANDING_RETIRED;
        };
    return SetStanding.newBuilder().setNode(node.value()).setStanding(encoded).build();
  }

  private static NodeStanding standing(Standing standing) {
    return switch (standing) {
      case STANDING_ACTIVE -> NodeStanding.ACTIVE;
      case STANDING_DECOMMISSIONING -> NodeStanding.DECOMMISSIONING;
      case STANDING_RETIRED -> NodeStanding.RETIRED;
      case STANDING_UNSPECIFIED, UNRECOGNIZED ->
          throw new IllegalArgumentException("unknown standing of a node");
    };
  }

  private static StatusReply status(ClusterReply.StatusReport report) {
    StatusReply.Builder reply =
        StatusReply.newBuilder()
            .addAllMembers(report.members().stream().map(ClusterMessageCodec::member).toList());
    report.nodes().forEach((node, said) -> reply.addNodes(node(node, said)));
    report.stalled().forEach(node -> reply.addStalled(node.value()));
    report.unreachable().forEach(node -> reply.addUnreachable(node.value()));
    report.standings().forEach((node, standing) -> reply.addStandings(standing(node, standing)));
    for (RangeReport range : report.ranges()) {
      NodeId leaseholder = range.leaseholder();
      NodeId wantedBy = range.wantedBy();
      Range.Builder encoded =
          Range.newBuilder()
              .setId(range.id())
              .setStart(ByteString.copyFrom(range.start().bytes()))
              .setEnd(ByteString.copyFrom(range.end().bytes()))
              .addAllReplicas(range.replicas().stream().map(NodeId::value).toList())
              .addAllLearners(range.learners().stream().map(NodeId::value).toList())
              .setLeaseholder(leaseholder == null ? 0 : leaseholder.value())
              .setSizeBytes(range.sizeBytes())
              .setAppliedIndex(range.appliedIndex())
              .setWantedBy(wantedBy == null ? 0 : wantedBy.value());
      RangeLoad load = range.load();
      reply.addRanges(load == null ? encoded : encoded.setLoad(load(load)));
    }
    return reply.build();
  }

  private static Range.Load load(RangeLoad load) {
    Key median = load.medianKey();
    Key split = load.splitKey();
    Range.Load.Builder encoded = Range.Load.newBuilder();
    load.gateways().forEach((node, rate) -> encoded.putGateways(node.value(), rate));
    return encoded
        .setReadsPerSecond(load.reads())
        .setWritesPerSecond(load.writes())
        .setMedianKey(median == null ? ByteString.EMPTY : ByteString.copyFrom(median.bytes()))
        .setMostlyOneKey(load.mostlyOneKey())
        .setScansPerSecond(load.scans())
        .setLargeWritesPerSecond(load.largeWrites())
        .putAllGroups(load.groups())
        .setSplitKey(split == null ? ByteString.EMPTY : ByteString.copyFrom(split.bytes()))
        .build();
  }

  private static RangeLoad load(Range.Load load) {
    SortedMap<NodeId, Float> gateways = new TreeMap<>();
    load.getGatewaysMap().forEach((node, rate) -> gateways.put(new NodeId(node), rate));
    return new RangeLoad(
        load.getReadsPerSecond(),
        load.getWritesPerSecond(),
        load.getMedianKey().isEmpty() ? null : new Key(load.getMedianKey().toByteArray()),
        load.getMostlyOneKey(),
        load.getSplitKey().isEmpty() ? null : new Key(load.getSplitKey().toByteArray()),
        gateways,
        load.getScansPerSecond(),
        load.getLargeWritesPerSecond(),
        new TreeMap<>(load.getGroupsMap()));
  }

  private static ClusterReply status(StatusReply reply) {
    List<RangeReport> ranges =
        reply.getRangesList().stream()
            .map(range ->
                new RangeReport(
                    range.getId(),
                    new Key(range.getStart().toByteArray()),
                    new Key(range.getEnd().toByteArray()),
                    range.getReplicasList().stream().map(NodeId::new).toList(),
                    range.getLearnersList().stream().map(NodeId::new).toList(),
                    range.getLeaseholder() == 0 ? null : new NodeId(range.getLeaseholder()),
                    range.getSizeBytes(),
                    range.getAppliedIndex(),
                    range.getWantedBy() == 0 ? null : new NodeId(range.getWantedBy()),
                    range.hasLoad() ? load(range.getLoad()) : null))
            .toList();
    Map<NodeId, NodeStanding> standings = new TreeMap<>();
    for (SetStanding each : reply.getStandingsList()) {
      standings.put(new NodeId(each.getNode()), standing(each.getStanding()));
    }
    Map<NodeId, NodeReport> nodes = new TreeMap<>();
    reply.getNodesList().forEach(node -> nodes.put(new NodeId(node.getNode()), node(node)));
    return new ClusterReply.StatusReport(
        members(reply.getMembersList()),
        ranges,
        reply.getUnreachableList().stream().map(NodeId::new).toList(),
        standings,
        reply.getStalledList().stream().map(NodeId::new).toList(),
        nodes);
  }

  private static StatusReply.Node node(NodeId node, NodeReport report) {
    Disk.Space disk = report.disk();
    NodeEncryption encryption = report.encryption();
    return StatusReply.Node.newBuilder()
        .setNode(node.value())
        .setDraining(report.draining())
        .setFull(report.full())
        .setDamaged(report.damaged())
        .setRebuilding(report.rebuilding())
        .setStoreKey(encryption == null ? "" : encryption.storeKey())
        .setPlainBytes(encryption == null ? 0 : encryption.plainBytes())
        .setDiskCapacityBytes(disk == null ? 0 : disk.capacityBytes())
        .setDiskAvailableBytes(disk == null ? 0 : disk.availableBytes())
        .setCatchingUp(report.start() == NodeReport.Start.CATCHING_UP)
        .setWarmingUp(report.start() == NodeReport.Start.WARMING_UP)
        .setProcessorUse((float) report.processorUse().orElse(0))
        .build();
  }

  private static NodeReport node(StatusReply.Node node) {
    long capacity = node.getDiskCapacityBytes();
    return new NodeReport(
        node.getDraining(),
        node.getFull(),
        node.getDamaged(),
        node.getRebuilding(),
        capacity == 0 ? null : new Disk.Space(capacity, node.getDiskAvailableBytes()),
        node.getStoreKey().isEmpty()
            ? null
            : new NodeEncryption(node.getStoreKey(), node.getPlainBytes()),
        start(node),
        node.getProcessorUse() > 0
            ? OptionalDouble.of(node.getProcessorUse())
            : OptionalDouble.empty());
  }

  private static NodeReport.Start start(StatusReply.Node node) {
    if (node.getCatchingUp()) {
      return NodeReport.Start.CATCHING_UP;
    }
    return node.getWarmingUp() ? NodeReport.Start.WARMING_UP : NodeReport.Start.DONE;
  }

  private static Bootstrap bootstrap(String clusterId, List<NodeDescriptor> founders) {
    return Bootstrap.newBuilder()
        .setClusterId(clusterId)
        .addAllMembers(founders.stream().map(ClusterMessageCodec::member).toList())
        .build();
  }

  private static Member member(NodeDescriptor node) {
    return Member.newBuilder()
        .setNode(node.id().value())
        .setRpcAddress(node.rpcAddress())
        .setSqlAddress(node.sqlAddress())
        .setHttpAddress(node.httpAddress())
        .setVersion(node.version())
        .setRegion(node.locality().region())
        .setZone(node.locality().zone())
        .setGeneration(node.generation())
        .setTimeZoneVersion(node.rules().timeZones())
        .setTimeZoneFingerprint(node.rules().timeZoneFingerprint())
        .setIcuVersion(node.rules().icu())
        .build();
  }

  private static List<NodeDescriptor> members(List<Member> members) {
    return members.stream().map(ClusterMessageCodec::member).toList();
  }

  private static NodeDescriptor member(Member member) {
    return new NodeDescriptor(
        new NodeId(member.getNode()),
        member.getRpcAddress(),
        member.getSqlAddress(),
        member.getHttpAddress(),
        member.getVersion(),
        new Locality(member.getRegion(), member.getZone()),
        new RuleVersions(
            member.getTimeZoneVersion(), member.getTimeZoneFingerprint(), member.getIcuVersion()),
        member.getGeneration());
  }

  private static Addresses addresses(AddressList list) {
    Addresses.Builder message = Addresses.newBuilder();
    list.ages().forEach((node, age) -> message.putAges(node.value(), age));
    return message
        .setClusterId(list.clusterId())
        .setNode(member(list.node()))
        .addAllOthers(list.others().stream().map(ClusterMessageCodec::member).toList())
        .build();
  }

  private static AddressList addresses(Addresses list) {
    Map<NodeId, Long> ages = new TreeMap<>();
    list.getAgesMap().forEach((node, age) -> ages.put(new NodeId(node), age));
    return new AddressList(
        list.getClusterId(), member(list.getNode()), members(list.getOthersList()), ages);
  }

  private static NodeDescriptor candidate(Join join) {
    return new NodeDescriptor(
        new NodeId(0),
        join.getRpcAddress(),
        join.getSqlAddress(),
        join.getHttpAddress(),
        join.getVersion());
  }
}
