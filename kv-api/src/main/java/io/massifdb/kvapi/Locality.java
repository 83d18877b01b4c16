package io.massifdb.kvapi;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The region and zone of a node. Nodes of one zone may fail together, and so may the zones of one
/// region. Zone names are local to their region, so two regions may each have a zone `a`.
///
/// @param region empty for none
/// @param zone empty for none
public record Locality(String region, String zone) {
  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9_.-]{0,63}");
  public static final Locality NONE = new Locality("", "");

  /// @throws IllegalArgumentException with a message for the user
  public Locality {
    requireName("region", region);
    requireName("zone", zone);
  }

  private static void requireName(String tier, String name) {
    if (!NAME.matcher(name).matches()) {
      throw new IllegalArgumentException(
          "a " + tier + " takes up to 63 letters, digits, '-', '_' and '.', not \"" + name + "\"");
    }
  }

  /// Reads `region=eu,zone=a`; each part may be missing.
  ///
  /// @throws IllegalArgumentException with a message for the user
  public static Locality parse(String text) {
    Map<String, String> tiers = new TreeMap<>();
    for (String part : text.isEmpty() ? new String[0] : text.split(",", -1)) {
      String[] pair = part.strip().split("=", -1);
      if (pair.length != 2 || pair[1].isEmpty()) {
        throw new IllegalArgumentException(
            "a locality has the form region=NAME,zone=NAME, not \"" + text + "\"");
      }
      if (!pair[0].equals("region") && !pair[0].equals("zone")) {
        throw new IllegalArgumentException(
            "a locality has the tiers region and zone, not \"" + pair[0] + "\"");
      }
      if (tiers.put(pair[0], pair[1]) != null) {
        throw new IllegalArgumentException("the locality names its " + pair[0] + " twice");
      }
    }
    return new Locality(tiers.getOrDefault("region", ""), tiers.getOrDefault("zone", ""));
  }

  /// Parses `zone=a:zone=b:zone=c` and assigns the localities to `nodes` nodes, round robin.
  ///
  /// @throws IllegalArgumentException with a message for the user
  public static List<Locality> parseRoundRobin(String text, int nodes) {
    List<Locality> given = Stream.of(text.split(":", -1)).map(Locality::parse).toList();
    if (given.size() > nodes) {
      throw new IllegalArgumentException(
          "there are " + given.size() + " localities, but only " + nodes + " nodes");
    }
    return IntStream.range(0, nodes).mapToObj(node -> given.get(node % given.size())).toList();
  }

  /// Returns the form that [#parse] accepts.
  @Override
  public String toString() {
    String first = region.isEmpty() ? "" : "region=" + region;
    String second = zone.isEmpty() ? "" : "zone=" + zone;
    return first.isEmpty() || second.isEmpty() ? first + second : first + "," + second;
  }
}
