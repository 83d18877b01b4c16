package io.massifdb.cluster.membership;

import io.massifdb.kvapi.NodeDescriptor;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.seam.Disk;
import io.massifdb.kvapi.seam.RandomSource;
import io.massifdb.kvapi.seam.Scheduler;
import io.massifdb.kvapi.seam.Transport;
import io.massifdb.kvapi.task.PeriodicTask;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Lets members find each other without a quorum. Each node trades its [AddressList] with every
/// member, and also with the addresses of its join list while a member does not answer. It keeps
/// the list in the file `addresses`. The lists also carry the [ages][DirectoryAges] by which an
/// outdated copy of a data directory is recognized.
///
/// A starting node calls [#prepare], [#claim] and [#start] in this order. Thread-safe.
public final class AddressExchange implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(AddressExchange.class);
  private static final Duration ROUND = Duration.ofSeconds(1);
  private static final Duration CALL = Duration.ofSeconds(2);

  /// A start waits this long for a node that accepts the connection but does not answer. A busy
  /// machine needs seconds for the first TLS handshake of a process.
  private static final Duration CHECK = Duration.ofSeconds(5);

  /// A stop waits at most twice this long for a member that does not answer.
  private static final Duration FAREWELL = Duration.ofMillis(500);

  private static final Duration SEARCH = Duration.ofSeconds(2);
  private static final int REFRESH_SECONDS_MIN = 5;

  /// Calls whoever listens at an address, on the channel CLUSTER.
  public interface Prober {
    /// @param turn chooses among the IP addresses of a host name
    CompletableFuture<byte[]> probe(String address, int turn, byte[] payload, Duration timeout);
  }

  /// The state of the calls to one address. Confined to the rounds.
  private static final class Contact {
    int calls;
    long askedNanos;
    boolean waiting;
    @Nullable NodeId answeredAs;
  }

  /// The payload is null if the call has failed.
  private record Answer(String address, Contact contact, byte @Nullable [] payload) {}

  private final Transport transport;
  private final Prober prober;
  private final NodeAddresses addresses;
  private final Disk disk;
  private final ReplyFile file;
  private final OwnAge age;
  private final Clock clock;
  private final List<String> join;
  private final PeriodicTask rounds;
  private final Queue<Answer> answers = new ConcurrentLinkedQueue<>();
  private final Map<String, Contact> contacts = new HashMap<>();
  private final Map<NodeId, NodeDescriptor> seen = new HashMap<>();
  private final ReentrantLock storing = new ReentrantLock();
  private volatile AddressList stored = AddressList.EMPTY;
  private volatile @Nullable AddressClaim claim;
  private volatile NodeDescriptor own = AddressList.EMPTY.node();
  private volatile @Nullable String superseded;
  private volatile Supplier<Map<NodeId, NodeStanding>> standings = Map::of;
  private volatile Consumer<String> stop = _ -> {};

  public AddressExchange(
      Transport transport,
      Prober prober,
      NodeAddresses addresses,
      Disk disk,
      Clock clock,
      List<String> join) {
    this.transport = transport;
    this.prober = prober;
    this.addresses = addresses;
    this.disk = disk;
    this.file = new ReplyFile(disk, "addresses");
    this.age = new OwnAge(disk, addresses.ages());
    this.clock = clock;
    this.join = List.copyOf(join);
    this.rounds =
        new PeriodicTask(
            "address-exchange",
            clock,
            () -> ROUND,
            this::round,
            e -> LOG.debug("a round of the address exchange failed", e));
  }

  /// Reads the stored addresses. If this node's descriptor has changed, it asks the nodes that it
  /// can reach whether its directory is a copy. Blocks shortly, and writes nothing.
  ///
  /// @throws IllegalStateException if another process is this node
  public void prepare(Identity identity, NodeDescriptor self)
      throws IOException, InterruptedException {
    List<NodeDescriptor> known = new ArrayList<>(identity.founders());
    known.addAll(new KnownClusterFile(disk).read().members());
    if (file.read() instanceof ClusterReply.Exchanged(AddressList list)) {
      stored = list;
      known.addAll(list.others());
      known.add(list.node());
    }
    addresses.learn(known);
    age.read(identity.self());
    AddressClaim prepared = AddressClaim.of(identity.clusterId(), self, known);
    own = self;
    claim = prepared;
    if (prepared.isNew() && !isAlone()) {
      requireNoObjection(prepared);
    }
  }

  /// A node without other members or a join list calls nobody. So its copy is a database of its
  /// own, and may run beside it.
  private boolean isAlone() {
    return join.stream().noneMatch(this::isElsewhere)
        && addresses.all().stream().allMatch(member -> member.id().equals(own.id()));
  }

  private void requireNoObjection(AddressClaim prepared) throws InterruptedException {
    Set<String> places = new TreeSet<>(join);
    addresses.all().forEach(member -> places.add(member.rpcAddress()));
    byte[] question = ClusterMessageCodec.encode(new ClusterRequest.Exchange(listWithAges()));
    List<CompletableFuture<byte[]>> calls =
        places.stream()
            .filter(this::isElsewhere)
            .map(it -> prober.probe(it, 0, question, CHECK))
            .toList();
    List<ClusterReply> replies = replies(calls, CHECK);
    // A running original is the more useful news, so the ages come second.
    Optional<String> objection =
        Stream.concat(
                replies.stream().map(prepared::objection),
                replies.stream().map(this::objectionToAge))
            .flatMap(Optional::stream)
            .findFirst();
    if (objection.isPresent()) {
      throw new IllegalStateException(objection.get());
    }
  }

  /// Returns the replies that arrive within the limit.
  private List<ClusterReply> replies(List<CompletableFuture<byte[]>> calls, Duration limit)
      throws InterruptedException {
    var _ = clock.await(CompletableFuture.allOf(calls.toArray(CompletableFuture<?>[]::new)), limit);
    return calls.stream()
        .filter(call -> call.isDone() && !call.isCompletedExceptionally())
        .map(call -> decode(call.resultNow()))
        .toList();
  }

  private Optional<String> objectionToAge(ClusterReply reply) {
    return reply instanceof ClusterReply.Exchanged(var list) && isOfThisCluster(list.clusterId())
        ? age.objection(list)
        : Optional.empty();
  }

  /// Returns this node's descriptor with its generation, which is durable before anybody hears it.
  public NodeDescriptor claim(RandomSource random) throws IOException {
    AddressClaim prepared = claim;
    if (prepared == null) {
      throw new AssertionError("not prepared");
    }
    NodeDescriptor numbered = prepared.numbered(random);
    if (!numbered.equals(stored.node())) {
      store(new AddressList(prepared.clusterId(), numbered, list().others()));
    }
    addresses.setAgeAtStart(age.claim(random));
    addresses.setOwn(numbered);
    own = numbered;
    return numbered;
  }

  /// @param known tells which members are no longer waited for
  /// @param outdated receives the reason if the node must stop because its directory is a copy
  public void start(
      Scheduler scheduler, Supplier<Map<NodeId, NodeStanding>> known, Consumer<String> outdated) {
    standings = known;
    stop = outdated;
    rounds.wake();
    rounds.start(scheduler);
  }

  /// Answers another node. Does not block.
  public ClusterReply answer(ClusterRequest.Exchange request) {
    AddressList theirs = request.list();
    if (!isOfThisCluster(theirs.clusterId())) {
      return new ClusterReply.Exchanged(AddressList.EMPTY);
    }
    if (own.generation() > 0) {
      List<NodeDescriptor> before = addresses.all();
      var _ = hear(theirs);
      if (superseded != null || !before.equals(addresses.all())) {
        rounds.wake();
      }
    }
    return new ClusterReply.Exchanged(listWithAges());
  }

  private boolean isOfThisCluster(String clusterId) {
    AddressClaim prepared = claim;
    return prepared != null && prepared.clusterId().equals(clusterId);
  }

  private boolean isElsewhere(String address) {
    return !address.isEmpty() && !address.equals(own.rpcAddress());
  }

  private AddressList list() {
    AddressClaim prepared = claim;
    NodeDescriptor self = own;
    return new AddressList(
        prepared == null ? "" : prepared.clusterId(),
        self,
        addresses.all().stream()
            .filter(member -> member.generation() > 0 && !member.id().equals(self.id()))
            .toList());
  }

  private AddressList listWithAges() {
    AddressList list = list();
    return new AddressList(list.clusterId(), list.node(), list.others(), age.all());
  }

  /// Returns whether the sender runs, and is the newest generation of its node.
  private boolean hear(AddressList list) {
    NodeDescriptor sender = list.node();
    // A copy must not take its original's place by a later generation.
    if (addresses.ages().isBehind(list)) {
      return false;
    }
    AddressClaim.superseded(own, list)
        .or(() -> age.objection(list))
        .ifPresent(reason -> superseded = reason);
    if (superseded == null) {
      age.hear(list);
    }
    addresses.learnSecondHand(list.others());
    if (sender.generation() == 0) {
      return false;
    }
    addresses.learn(List.of(sender));
    return sender.generation() == addresses.generation(sender.id());
  }

  private void round() throws IOException {
    for (Answer answer = answers.poll(); answer != null; answer = answers.poll()) {
      take(answer);
    }
    String reason = superseded;
    if (reason != null) {
      rounds.close();
      stop.accept(reason);
      return;
    }
    askAll();
    AddressList now = list();
    if (!now.equals(stored)) {
      store(now);
    }
    if (raiseAge()) {
      // The members hear at once that a copy from before this start is outdated.
      contacts.values().forEach(contact -> contact.askedNanos -= Duration.ofHours(1).toNanos());
      rounds.wake();
    }
  }

  private boolean raiseAge() throws IOException {
    storing.lock();
    try {
      return !rounds.isClosed() && age.raise();
    } finally {
      storing.unlock();
    }
  }

  private void take(Answer answer) {
    byte[] payload = answer.payload();
    NodeId node = payload == null ? null : responder(decode(payload));
    answer.contact().waiting = false;
    answer.contact().answeredAs = node;
    if (node != null) {
      addresses.found(node, answer.address());
    }
  }

  /// Learns from a reply, and returns the member that has sent it, if any.
  private @Nullable NodeId responder(ClusterReply reply) {
    if (reply instanceof ClusterReply.Exchanged(var list) && isOfThisCluster(list.clusterId())) {
      return hear(list) ? list.node().id() : null;
    }
    return null;
  }

  private static ClusterReply decode(byte[] payload) {
    try {
      return ClusterMessageCodec.decodeReply(payload);
    } catch (IllegalArgumentException e) {
      return new ClusterReply.Refused(String.valueOf(e.getMessage()));
    }
  }

  private boolean answers(NodeDescriptor member) {
    Contact contact = contacts.get(member.rpcAddress());
    return contact != null && member.id().equals(contact.answeredAs);
  }

  private void askAll() {
    Map<NodeId, NodeStanding> known = standings.get();
    Set<String> ofMembers = new TreeSet<>();
    boolean searching = false;
    for (NodeDescriptor member : addresses.all()) {
      NodeStanding standing = known.getOrDefault(member.id(), NodeStanding.ACTIVE);
      if (!member.id().equals(own.id()) && standing != NodeStanding.RETIRED) {
        notice(member);
        ofMembers.add(member.rpcAddress());
        searching |= standing == NodeStanding.ACTIVE && !answers(member);
      }
    }
    Set<String> places = new TreeSet<>(ofMembers);
    places.addAll(join);
    places.removeIf(address -> !isElsewhere(address));
    contacts.keySet().retainAll(places);
    // A node sends about one list a second, however large its cluster is.
    Duration refresh = Duration.ofSeconds(Math.max(REFRESH_SECONDS_MIN, ofMembers.size()));
    for (String address : places) {
      Contact contact = contacts.computeIfAbsent(address, _ -> new Contact());
      boolean ofMember = ofMembers.contains(address);
      Duration pause = ofMember && contact.answeredAs != null ? refresh : SEARCH;
      boolean due = clock.monotonicNanos() - contact.askedNanos >= pause.toNanos();
      if (contact.calls == 0 || (due && !contact.waiting && (ofMember || searching))) {
        ask(address, contact, ofMember ? 0 : contact.calls);
      }
    }
  }

  /// A member whose descriptor has changed is asked at once.
  private void notice(NodeDescriptor member) {
    NodeDescriptor before = seen.put(member.id(), member);
    if (before != null && !before.equals(member)) {
      contacts.remove(member.rpcAddress());
      if (!before.rpcAddress().equals(member.rpcAddress())) {
        LOG.info(
            "node {} has moved from {} to {}",
            member.id().value(),
            before.rpcAddress(),
            member.rpcAddress());
      }
    }
  }

  private void ask(String address, Contact contact, int turn) {
    contact.calls++;
    contact.askedNanos = clock.monotonicNanos();
    byte[] question = ClusterMessageCodec.encode(new ClusterRequest.Exchange(listWithAges()));
    NodeId member = contact.answeredAs;
    // A member that has answered is asked on the connection that is open anyway.
    CompletableFuture<byte[]> call =
        member != null && addresses.rpcAddress(member).equals(Optional.of(address))
            ? transport.call(member, Transport.Channel.CLUSTER, question, CALL)
            : prober.probe(address, turn, question, CALL);
    contact.waiting = true;
    var _ =
        call.whenComplete((payload, _) -> {
          answers.add(new Answer(address, contact, payload));
          rounds.wake();
        });
  }

  private void store(AddressList list) throws IOException {
    storing.lock();
    try {
      if (!rounds.isClosed()) {
        file.write(new ClusterReply.Exchanged(list));
        stored = list;
      }
    } finally {
      storing.unlock();
    }
  }

  /// Raises the age a last time and tells the members, so that they refuse every copy that was made
  /// while this node ran. Call it after [#close], when the node votes and acknowledges no more.
  /// Blocks shortly.
  public void takeLeave() {
    if (own.generation() == 0 || superseded != null) {
      return;
    }
    try {
      if (!age.isAcknowledged()) {
        tellMembers();
      }
      if (superseded == null && age.isAcknowledged()) {
        var _ = age.raise();
        tellMembers();
      }
    } catch (IOException e) {
      LOG.debug("the last age of the data directory was not stored", e);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private void tellMembers() throws InterruptedException {
    byte[] news = ClusterMessageCodec.encode(new ClusterRequest.Exchange(listWithAges()));
    List<CompletableFuture<byte[]>> calls =
        list().others().stream()
            .filter(member -> addresses.rpcAddress(member.id()).isPresent())
            .map(member -> transport.call(member.id(), Transport.Channel.CLUSTER, news, FAREWELL))
            .toList();
    for (ClusterReply reply : replies(calls, FAREWELL)) {
      var _ = responder(reply);
    }
  }

  /// Waits for a write in progress, which could otherwise replace the file of the next start.
  @Override
  public void close() {
    storing.lock();
    try {
      rounds.close();
    } finally {
      storing.unlock();
    }
  }
}
