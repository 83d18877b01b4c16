package io.massifdb.server.embedded;

import io.massifdb.cluster.membership.Identity;
import io.massifdb.cluster.membership.IdentityFile;
import io.massifdb.cluster.membership.KnownClusterFile;
import io.massifdb.expression.PostgresVersion;
import io.massifdb.jdbc.spi.EmbeddedServer;
import io.massifdb.jdbc.spi.EmbeddedServerProvider;
import io.massifdb.kvapi.Locality;
import io.massifdb.kvapi.NodeDescriptor;
import io.massifdb.kvapi.NodeId;
import io.massifdb.rangestore.engine.RocksSettings;
import io.massifdb.server.embedded.storage.FolderStorage;
import io.massifdb.server.embedded.storage.NodeStorage;
import io.massifdb.server.embedded.storage.ScratchStorage;
import io.massifdb.server.memory.NodeMemory;
import io.massifdb.server.memory.ProcessMemory;
import io.massifdb.server.node.LocalRules;
import io.massifdb.sqlengine.session.resources.Version;
import io.massifdb.sqlengine.state.DefaultIsolation;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Found by the driver through the service loader: makes an [InProcessCluster] of a URL. It listens
/// on no port unless the properties ask for one.
public final class EmbeddedNodes implements EmbeddedServerProvider {
  private static final String NODES = "massif.nodes";

  /// The data of a `mem:` node leaves the heap at this size, or earlier on a small heap.
  private static final long ON_HEAP_BYTES_MAX = 64L << 20;

  @Override
  public EmbeddedServer open(String kind, String location, Properties properties)
      throws SQLException {
    Libraries.require(!properties.getProperty("massif.httpPort", "").isEmpty());
    CompletableFuture<Void> warm = WarmUp.begin();
    List<NodeStorage> storages = new ArrayList<>();
    try {
      String asked = properties.getProperty("massif.defaultIsolation");
      String isolation = asked == null ? null : DefaultIsolation.ofOption(asked);
      String major = properties.getProperty("massif.postgresqlVersion");
      PostgresVersion version = major == null ? null : PostgresVersion.parse(major);
      switch (kind) {
        case "mem" -> openScratch(Integer.parseInt(properties.getProperty(NODES, "1")), storages);
        case "file" -> openFolder(new ClusterFolder(Path.of(location)), properties, storages);
        default -> throw new SQLException("unknown kind of embedded server: " + kind, "08001");
      }
      EmbeddedServer server = start(storages, properties, isolation, version);
      warm.join();
      return server;
    } catch (IOException | RuntimeException e) {
      storages.forEach(NodeStorage::close);
      throw new SQLException("cannot start an embedded server: " + reason(e), "08001", e);
    } catch (LinkageError e) {
      storages.forEach(NodeStorage::close);
      throw Libraries.misfit(e);
    }
  }

  private static String reason(Exception failure) {
    return switch (failure) {
      case AccessDeniedException denied -> "no permission to write " + denied.getFile();
      case FileAlreadyExistsException file -> file.getFile() + " is not a folder";
      default -> String.valueOf(failure.getMessage());
    };
  }

  private static void openScratch(int count, List<NodeStorage> into) {
    long onHeap = Math.min(heapShare(count).heapBytes() / 4, ON_HEAP_BYTES_MAX);
    while (into.size() < count) {
      into.add(new ScratchStorage(onHeap, engineSettings(count)));
    }
  }

  private static void openFolder(
      ClusterFolder folder, Properties properties, List<NodeStorage> into) throws IOException {
    List<String> known = folder.addresses();
    String asked = properties.getProperty(NODES);
    int count = asked == null ? Math.max(1, known.size()) : Integer.parseInt(asked);
    if (known.isEmpty()) {
      folder.create(Collections.nCopies(count, ClusterFolder.NO_ADDRESS));
    } else {
      folder.requireFit(known, count, false);
    }
    for (int number = 1; number <= count; number++) {
      into.add(new FolderStorage(folder.node(number), engineSettings(count).get()));
    }
  }

  /// Omits the cache, because sizing it needs the JDK's management beans, which load slowly.
  private static NodeMemory heapShare(int count) {
    return new ProcessMemory(Runtime.getRuntime().maxMemory(), 0).sharedWithApplication(count);
  }

  private static Supplier<RocksSettings> engineSettings(int count) {
    return () -> ProcessMemory.ofThisProcess().sharedWithApplication(count).engine();
  }

  /// All nodes are founders and are known beforehand, so they need no protocol to meet.
  private static EmbeddedServer start(
      List<NodeStorage> storages,
      Properties properties,
      @Nullable String isolation,
      @Nullable PostgresVersion version) {
    int count = storages.size();
    List<Locality> places =
        Locality.parseRoundRobin(properties.getProperty("massif.localities", ""), count);
    List<NodeDescriptor> members =
        IntStream.rangeClosed(1, count)
            .mapToObj(number -> describe(number, properties).in(places.get(number - 1)))
            .toList();
    List<IdentityFile> files = storages.stream().map(it -> new IdentityFile(it.disk())).toList();
    List<Optional<Identity>> stored = files.stream().map(IdentityFile::read).toList();
    Optional<Identity> any = stored.stream().flatMap(Optional::stream).findFirst();
    String clusterId =
        any.map(Identity::clusterId).orElseGet(() -> UUID.randomUUID().toString().replace("-", ""));
    List<NodeDescriptor> founders = any.map(Identity::founders).orElse(members);
    List<NodeSlot> slots = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      Identity identity = stored.get(i).orElse(null);
      if (identity == null) {
        requireNeverStarted(storages, i + 1);
        identity = new Identity(clusterId, members.get(i).id(), founders);
        files.get(i).write(identity);
      }
      slots.add(new NodeSlot(identity, members.get(i), members, storages.get(i), heapShare(count)));
    }
    return InProcessCluster.start(slots, any.isEmpty(), isolation, version);
  }

  /// A node that lost its data has forgotten its votes, and must not act for its replicas.
  private static void requireNeverStarted(List<NodeStorage> storages, int number) {
    if (storages.stream()
        .anyMatch(it -> !new KnownClusterFile(it.disk()).read().members().isEmpty())) {
      throw new IllegalStateException("the data of node" + number + " is missing from the folder");
    }
  }

  private static NodeDescriptor describe(int number, Properties properties) {
    return new NodeDescriptor(
            new NodeId(number),
            "",
            address(properties.getProperty("massif.sqlPort", ""), number),
            address(properties.getProperty("massif.httpPort", ""), number),
            Version.NUMBER)
        .with(LocalRules.versions());
  }

  /// The first node has the given port, the next one the next.
  private static String address(String firstPort, int number) {
    return firstPort.isEmpty() ? "" : "127.0.0.1:" + (Integer.parseInt(firstPort) + number - 1);
  }
}
