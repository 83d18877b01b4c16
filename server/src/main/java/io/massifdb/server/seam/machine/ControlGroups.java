package io.massifdb.server.seam.machine;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Finds the limit of processor time that a container or a systemd unit puts on this process, with
/// control groups of version 1 or 2. The JVM's own count will not do: it rounds the limit up, and
/// does not tell what the other processes under it use.
final class ControlGroups {
  private final KernelFiles files;
  private final List<Mount> mounts;

  /// @param usedSeconds by all processes under the limit
  record Limit(double processors, double usedSeconds) {}

  /// @param root the group that appears at `directory`
  /// @param controllers empty for version 2
  private record Mount(String root, String directory, List<String> controllers) {}

  ControlGroups(KernelFiles files) {
    this.files = files;
    this.mounts =
        files.lines("/proc/self/mountinfo").stream()
            .filter(line -> line.contains(" - cgroup"))
            .map(ControlGroups::mount)
            .toList();
  }

  private static Mount mount(String line) {
    List<String> fields = KernelFiles.split(' ', line);
    return new Mount(
        fields.get(3),
        fields.get(4),
        line.contains(" - cgroup2 ") ? List.of() : KernelFiles.split(',', fields.getLast()));
  }

  /// The tightest limit of the process's group and of those above it.
  Optional<Limit> limit() {
    String controller = group("cpu").isPresent() ? "cpu" : "";
    String group = group(controller).orElse(null);
    Limit tightest = null;
    for (; group != null; group = parent(group)) {
      String path = group;
      Limit limit =
          directory(controller, path)
              .map(directory ->
                  controller.isEmpty() ? version2(directory) : version1(directory, path))
              .filter(it -> it.processors() > 0)
              .orElse(null);
      if (limit != null && (tightest == null || limit.processors() <= tightest.processors())) {
        tightest = limit;
      }
    }
    return Optional.ofNullable(tightest);
  }

  private static @Nullable String parent(String group) {
    return group.length() <= 1 ? null : group.substring(0, Math.max(1, group.lastIndexOf('/')));
  }

  private Limit version2(String directory) {
    List<String> limit = KernelFiles.split(' ', files.text(directory + "/cpu.max", ""));
    return new Limit(
        KernelFiles.number(limit.getFirst()) / KernelFiles.number(limit.getLast()),
        files.number(directory + "/cpu.stat", "usage_usec ") / 1e6);
  }

  /// Another controller counts the time, and it may group the processes differently. Then the
  /// periods in which the quota ran out give a lower bound.
  private Limit version1(String directory, String group) {
    double quota = files.number(directory + "/cpu.cfs_quota_us", "");
    double counted =
        directory("cpuacct", group)
            .filter(_ -> group("cpuacct").equals(group("cpu")))
            .map(counting -> files.number(counting + "/cpuacct.usage", "") / 1e9)
            .orElse(Double.NaN);
    return new Limit(
        quota / files.number(directory + "/cpu.cfs_period_us", ""),
        Double.isNaN(counted)
            ? files.number(directory + "/cpu.stat", "nr_throttled ") * quota / 1e6
            : counted);
  }

  /// @param controller empty for version 2
  private Optional<String> group(String controller) {
    return files.lines("/proc/self/cgroup").stream()
        .map(line -> List.of(line.split(":", 3)))
        .filter(it -> it.size() == 3 && KernelFiles.split(',', it.get(1)).contains(controller))
        .map(List::getLast)
        .findFirst();
  }

  /// Empty for a group above those that the container shows.
  private Optional<String> directory(String controller, String group) {
    return mounts.stream()
        .filter(it ->
            controller.isEmpty() ? it.controllers.isEmpty() : it.controllers.contains(controller))
        .filter(it -> it.root.equals("/") || (group + "/").startsWith(it.root + "/"))
        .map(it -> it.directory + "/" + group.substring(it.root.length()))
        .findFirst();
  }
}
