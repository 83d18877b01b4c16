package io.massifdb.distribution.harness;

import io.massifdb.testkit.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// Two network interfaces, `NAME-inner` and `NAME-outer`, between which each packet is held back in
/// both directions. The kernel's netem does that. Where it is missing, a wirefilter process does.
final class SlowLine implements AutoCloseable {
  private final List<Program> programs = new ArrayList<>();

  /// @param jitterMillis by how much a packet's delay may differ, in either direction
  record Quality(int delayMillis, int jitterMillis, int lossPercent) {}

  SlowLine(Namespace place, String name, Quality quality) throws Exception {
    try {
      if (hasNetem(place)) {
        useNetem(place, name, quality);
      } else {
        useWirefilter(place, name, quality);
      }
    } catch (Exception | Error e) {
      close();
      throw e;
    }
  }

  static boolean isPossible(Namespace place) throws Exception {
    return hasNetem(place)
        || (Program.isInstalled("wirefilter")
            && Program.isInstalled("vde_switch")
            && Files.exists(Path.of("/dev/net/tun")));
  }

  private static boolean hasNetem(Namespace place) throws Exception {
    String probe = "tc qdisc add dev lo root netem delay 0ms && tc qdisc del dev lo root";
    return place.client().run("sh", "-c", probe).status() == 0;
  }

  private static void useNetem(Namespace place, String name, Quality quality) throws Exception {
    place.configure(
        """
        ip link add %1$s-inner type veth peer name %1$s-outer
        for end in inner outer; do
          tc qdisc add dev %1$s-$end root netem delay %2$sms %3$sms loss %4$s%%
        done
        """,
        name, quality.delayMillis(), quality.jitterMillis(), quality.lossPercent());
  }

  private void useWirefilter(Namespace place, String name, Quality quality) throws Exception {
    place.configure("for end in inner outer; do ip tuntap add %s-$end mode tap; done", name);
    Path hub = place.client().directory().resolve(name + "-hub");
    start(place, "vde_switch", "--hub", "--tap", name + "-inner", "--sock", hub.toString());
    Await.await("vde_switch listens").until(() -> Files.exists(hub.resolve("ctl")));
    start(
        place,
        "wirefilter",
        "--vde-plug=" + hub + ":tap://" + name + "-outer",
        "--delay=" + quality.delayMillis() + "+" + quality.jitterMillis(),
        "--loss=" + quality.lossPercent());
  }

  /// Both programs end with their input, so that stays open.
  private void start(Namespace place, String... command) throws IOException {
    Path directory = place.client().directory();
    programs.add(
        new Program(command[0], directory, Map.of(), Client.concat(place.wrapper(), command)));
  }

  @Override
  public void close() {
    programs.forEach(Program::close);
  }
}
