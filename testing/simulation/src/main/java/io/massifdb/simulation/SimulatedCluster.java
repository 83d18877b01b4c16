package io.massifdb.simulation;

import io.massifdb.cluster.membership.Identity;
import io.massifdb.cluster.membership.NodeStanding;
import io.massifdb.kvapi.Keys;
import io.massifdb.kvapi.Locality;
import io.massifdb.kvapi.NodeDescriptor;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeDescriptor;
import io.massifdb.kvapi.RangeId;
import io.massifdb.kvapi.ReplicaDescriptor;
import io.massifdb.rangestore.ReplicaStatus;
import io.massifdb.server.node.NodeSettings;
import io.massifdb.simulation.fault.FaultPlan;
import io.massifdb.simulation.fault.Focus;
import io.massifdb.testkit.SeededRandom;
import io.massifdb.testkit.SimulatedDestinations;
import io.massifdb.testkit.SimulatedNetwork;
import io.massifdb.testkit.SimulatedNetwork.Link;
import io.massifdb.testkit.Timeline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Some machines and the network between them.
final class SimulatedCluster {
  private static final Duration QUICK_SYNC = Duration.ofNanos(200_000);

  /// The whole join list: a name that leads to the first machine, wherever that is.
  private static final String JOIN = "first:1";

  private static final long SMALL_DISK_BYTES = 2L << 30;
  private static final long SMALL_DISK_RESERVE = 256L << 20;

  private final SimulatedNetwork network;
  private final List<SimulatedMachine> machines = new ArrayList<>();
  private final SimulatedDestinations destinations = new SimulatedDestinations();
  private @Nullable SeededRandom freeSpace;
  private boolean disksFillUp;
  private int transfers;
  private int newAddresses;

  SimulatedCluster(
      Timeline timeline, SeededRandom random, FaultPlan plan, InjectedBug bug, Focus focus) {
    network = new SimulatedNetwork(timeline, random.split("network"));
    List<NodeDescriptor> founders = new ArrayList<>();
    int count = random.split("size").chance(0.1) ? 5 : 3;
    for (int i = 1; i <= count; i++) {
      founders.add(descriptor(i));
    }
    NodeSettings limits = TinyLimits.draw(random.split("limits"), focus);
    SeededRandom rates = random.split("clock rates");
    List<NodeDescriptor> nodes = new ArrayList<>(founders);
    nodes.addAll(latecomers(count, random.split("latecomers")));
    for (NodeDescriptor node : nodes) {
      double rate = 1 + (rates.nextDouble() * 2 - 1) * plan.clockDrift();
      machines.add(
          new SimulatedMachine(
              node,
              new Identity("simulated", node.id(), founders),
              timeline,
              network,
              random.split("machine " + node.id().value()),
              rate,
              limits,
              bug));
    }
    machines.forEach(machine -> machine.setDestinations(destinations));
  }

  /// So many founders with these settings, and clocks that agree.
  SimulatedCluster(Timeline timeline, SeededRandom random, int size, NodeSettings settings) {
    this(timeline, random, Collections.nCopies(size, Locality.NONE), settings, InjectedBug.NONE);
  }

  /// A founder in each of the places.
  SimulatedCluster(
      Timeline timeline,
      SeededRandom random,
      List<Locality> places,
      NodeSettings settings,
      InjectedBug bug) {
    network = new SimulatedNetwork(timeline, random.split("network"));
    List<NodeDescriptor> founders =
        IntStream.rangeClosed(1, places.size())
            .mapToObj(i -> descriptor(i).in(places.get(i - 1)))
            .toList();
    for (NodeDescriptor node : founders) {
      machines.add(
          new SimulatedMachine(
              node,
              new Identity("simulated", node.id(), founders),
              timeline,
              network,
              random.split("machine " + node.id().value()),
              1,
              settings,
              bug));
    }
    machines.forEach(machine -> machine.setDestinations(destinations));
  }

  private static NodeDescriptor descriptor(int i) {
    return new NodeDescriptor(new NodeId(i), "n" + i + ":1", "n" + i + ":2", "n" + i + ":3", "0");
  }

  /// Nodes that joined later and have no replicas in the beginning.
  private static List<NodeDescriptor> latecomers(int founders, SeededRandom random) {
    int count = random.chance(0.4) ? 1 + random.nextInt(2) : 0;
    return IntStream.rangeClosed(founders + 1, founders + count)
        .mapToObj(SimulatedCluster::descriptor)
        .toList();
  }

  /// Encrypts the disks of all machines. Before [#boot].
  void encrypt() {
    machines.forEach(SimulatedMachine::encrypt);
  }

  /// Gives all machines disks that others take most of while there are faults. Before [#boot].
  void useSmallDisks(SeededRandom random) {
    freeSpace = random;
    machines.forEach(machine -> machine.useSmallDisk(SMALL_DISK_BYTES));
  }

  /// Gives all machines disks with so little room that a workload can fill them, and must free them
  /// itself. Their reserve must be tiny. Before [#boot].
  void useDisksThatFillUp(SeededRandom random) {
    useSmallDisks(random);
    disksFillUp = true;
  }

  /// Makes nodes depend on knowing each other's addresses, and exchange them. Before [#boot].
  void routeByAddresses() {
    network.listen(JOIN, machines.getFirst().id());
    for (SimulatedMachine machine : machines) {
      machine.setJoin(List.of(JOIN));
      network.listen(machine.rpcAddress(), machine.id());
    }
  }

  /// Crashes the victim and some or all others, and gives each a new address or the former one of
  /// another. Returns those machines.
  List<SimulatedMachine> readdress(SimulatedMachine victim, SeededRandom choice) {
    double share = choice.chance(0.5) ? 1 : 0.5;
    List<SimulatedMachine> moved =
        machines.stream().filter(it -> it.equals(victim) || choice.chance(share)).toList();
    List<String> free = new ArrayList<>();
    for (SimulatedMachine machine : moved) {
      machine.crash();
      network.release(machine.rpcAddress());
      free.add(machine.rpcAddress());
    }
    for (SimulatedMachine machine : moved) {
      String address =
          choice.chance(0.5)
              ? free.remove(choice.nextInt(free.size()))
              : "m" + ++newAddresses + ":1";
      machine.setRpcAddress(address);
      network.listen(address, machine.id());
    }
    return moved;
  }

  void boot() {
    for (int i = 0; i < machines.size(); i++) {
      machines.get(i).setPublishers(machines);
      machines.get(i).start(i == 0);
    }
  }

  List<SimulatedMachine> machines() {
    return machines;
  }

  SimulatedNetwork network() {
    return network;
  }

  /// The storage of backups, which all machines share.
  SimulatedDestinations destinations() {
    return destinations;
  }

  boolean isServing() {
    for (SimulatedMachine machine : machines) {
      SimulatedSqlPort sql = machine.sql();
      if (sql == null || !sql.isServing()) {
        return false;
      }
    }
    return true;
  }

  /// The machine that leads the system range, or else the first one.
  SimulatedMachine oracle() {
    for (SimulatedMachine machine : machines) {
      for (ReplicaStatus status : machine.replicas()) {
        if (status.descriptor().id().equals(RangeId.SYSTEM) && status.isLeaseholder()) {
          return machine;
        }
      }
    }
    return machines.getFirst();
  }

  /// A machine that holds the lease of some table's range, or else the first one.
  SimulatedMachine leader(SeededRandom choice) {
    List<SimulatedMachine> leaders =
        machines.stream()
            .filter(machine ->
                machine.replicas().stream()
                    .anyMatch(status -> status.isLeaseholder() && isOfTables(status)))
            .toList();
    return leaders.isEmpty() ? machines.getFirst() : leaders.get(choice.nextInt(leaders.size()));
  }

  private static boolean isOfTables(ReplicaStatus status) {
    return status.descriptor().span().start().compareTo(Keys.TABLES_START) >= 0;
  }

  /// Half of the ranges get another leader.
  void transferSome(SeededRandom choice) {
    for (SimulatedMachine machine : machines) {
      for (ReplicaStatus status : machine.replicas()) {
        if (status.isLeaseholder() && choice.chance(0.5)) {
          transfers++;
          List<ReplicaDescriptor> replicas = status.descriptor().replicas();
          machine.transfer(
              status.descriptor(), replicas.get(choice.nextInt(replicas.size())).node());
        }
      }
    }
  }

  /// Half of the tables' ranges are to become one with their right neighbours.
  void mergeSome(SeededRandom choice) {
    for (SimulatedMachine machine : machines) {
      for (ReplicaStatus status : machine.replicas()) {
        if (status.isLeaseholder() && isOfTables(status) && choice.chance(0.5)) {
          machine.merge(status.descriptor());
        }
      }
    }
  }

  /// Some ranges are to have other voters: one replaced, one fewer, or more.
  void moveSome(SeededRandom choice) {
    for (SimulatedMachine machine : machines) {
      for (ReplicaStatus status : machine.replicas()) {
        if (status.isLeaseholder() && choice.chance(0.4)) {
          List<NodeId> present = voters(status.descriptor());
          machine.changeVoters(status.descriptor(), present, others(present, choice));
        }
      }
    }
  }

  static List<NodeId> voters(RangeDescriptor range) {
    return range.replicas().stream()
        .filter(replica -> !replica.learner())
        .map(ReplicaDescriptor::node)
        .toList();
  }

  private List<NodeId> others(List<NodeId> present, SeededRandom choice) {
    List<NodeId> wanted = new ArrayList<>(present);
    List<NodeId> absent =
        machines.stream().map(SimulatedMachine::id).filter(id -> !present.contains(id)).toList();
    boolean adds = !absent.isEmpty() && (wanted.size() < 3 || choice.chance(0.8));
    if (adds) {
      wanted.add(absent.get(choice.nextInt(absent.size())));
    }
    if (wanted.size() > 3 || (!adds && wanted.size() > 2)) {
      wanted.remove(choice.nextInt(present.size()));
    }
    return wanted;
  }

  /// By whichever node runs.
  void setStanding(NodeId node, NodeStanding standing) {
    machines.stream()
        .filter(SimulatedMachine::isRunning)
        .findFirst()
        .ifPresent(machine -> machine.setStanding(node, standing));
  }

  /// How often a leader was asked to hand over.
  int transfers() {
    return transfers;
  }

  /// The first reason why a node cannot go on; null while all is well.
  @Nullable String trouble() {
    for (SimulatedMachine machine : machines) {
      String trouble = machine.trouble();
      if (trouble != null) {
        return trouble;
      }
    }
    return null;
  }

  /// From now on the world is as bad as the plan says.
  void worsen(FaultPlan plan) {
    network.setUsual(plan.link());
    destinations.setLatency(Duration.ofMillis(40));
    destinations.setFailureRate(0.02);
    machines.forEach(machine -> machine.setDisk(plan.syncMax(), plan.stall()));
    SeededRandom random = freeSpace;
    if (random != null) {
      machines.forEach(it -> it.leaveFree(drawFreeBytes(random)));
    }
  }

  /// No disk is full at first. One with the usual reserve is low, scarce or has room throughout.
  private long drawFreeBytes(SeededRandom random) {
    return disksFillUp
        ? (long) (TinyLimits.RESERVE_BYTES * (1.05 + 0.25 * random.nextDouble()))
        : (long) (SMALL_DISK_RESERVE * (1.75 + 2 * random.nextDouble()));
  }

  /// Everything works again.
  void heal() {
    network.heal();
    destinations.setFailureRate(0);
    network.setUsual(Link.LAN);
    for (SimulatedMachine machine : machines) {
      machine.setDisk(QUICK_SYNC, 0);
      if (freeSpace != null && !disksFillUp) {
        machine.leaveFree(SMALL_DISK_BYTES);
      }
      machine.resume();
      machine.speedUp();
      machine.recoverFromDiskFailure();
      if (!machine.isRunning()) {
        machine.start(false);
      }
    }
  }
}
