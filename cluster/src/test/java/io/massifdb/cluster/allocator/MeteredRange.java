package io.massifdb.cluster.allocator;

import io.massifdb.cluster.membership.ClusterReply.RangeReport;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.NodeId;
import io.massifdb.rangestore.load.RangeLoad;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// A range of a [SteadyCluster]. It reports what the meters of a replica would, but takes its
/// requests as counts, so that hours of load take milliseconds.
final class MeteredRange {
  private static final double MEMORY_SECONDS = 5;
  private static final int SAMPLE_EVERY = 17;
  private static final double PAGE_COST = 100;

  final long id;
  final long start;
  long end;
  List<NodeId> voters;
  NodeId leaseholder;

  /// The part of each database's requests that come here, by the database's index.
  final Map<Integer, Double> parts = new LinkedHashMap<>();

  private final double[] counts;
  private final double[] rates;
  private final int[] sample = new int[16];
  private int sampled;
  private double untilSample;
  private double surplus;
  private double surplusRate;
  private double scans;
  private double scanRate;
  private double measured = 1;
  private boolean hasJustMoved;

  MeteredRange(long id, long start, long end, List<NodeId> voters, int nodes) {
    this.id = id;
    this.start = start;
    this.end = end;
    this.voters = voters;
    this.leaseholder = voters.getFirst();
    this.counts = new double[nodes];
    this.rates = new double[nodes];
  }

  static Key key(long position) {
    return new Key(ByteBuffer.allocate(9).put((byte) 4).putLong(position).array());
  }

  static long position(Key key) {
    return ByteBuffer.wrap(key.bytes()).getLong(1);
  }

  void moveLease(NodeId to) {
    leaseholder = to;
    hasJustMoved = true;
    measured = 0;
    sampled = 0;
  }

  void count(int gateway, double requests, double weight) {
    counts[gateway] += requests;
    surplus += requests * (weight - 1);
  }

  void scan(double cost) {
    scans += cost;
  }

  /// @param databases the requests per second of each database, by its index
  RangeReport report(double seconds, double[] databases, Random random) {
    double all = Arrays.stream(counts).sum();
    sample(all + scans / PAGE_COST, databases, random);
    double fresh = 1 - Math.exp(-seconds / MEMORY_SECONDS);
    measured += (1 - measured) * fresh;
    double share = fresh / measured;
    NodeId wantedBy = null;
    SortedMap<NodeId, Float> gateways = new TreeMap<>();
    for (int i = 0; i < counts.length; i++) {
      rates[i] = rates[i] * (1 - share) + counts[i] / seconds * share;
      if (rates[i] >= 0.05) {
        gateways.put(new NodeId(i + 1), (float) rates[i]);
      }
      if (all >= 100 * seconds && counts[i] >= 0.9 * all) {
        wantedBy = new NodeId(i + 1);
      }
    }
    surplusRate = surplusRate * (1 - share) + surplus / seconds * share;
    surplus = 0;
    scanRate = scanRate * (1 - share) + scans / seconds * share;
    scans = 0;
    Arrays.fill(counts, 0);
    // A report may come in the middle of a move, or a moment after it.
    int luck = hasJustMoved ? random.nextInt(4) : -1;
    hasJustMoved = false;
    if (luck == 0 || luck == 1) {
      return report(luck == 0 ? null : leaseholder, null, luck == 0 ? null : RangeLoad.NONE);
    }
    return report(leaseholder, wantedBy, load(gateways));
  }

  private void sample(double requests, double[] databases, Random random) {
    double all =
        parts.entrySet().stream().mapToDouble(it -> it.getValue() * databases[it.getKey()]).sum();
    untilSample -= Math.min(requests, SAMPLE_EVERY * sample.length);
    for (; untilSample < 0; untilSample += SAMPLE_EVERY) {
      double draw = random.nextDouble() * all;
      for (Map.Entry<Integer, Double> part : parts.entrySet()) {
        if (draw >= 0) {
          sample[sampled % sample.length] = part.getKey();
        }
        draw -= part.getValue() * databases[part.getKey()];
      }
      sampled++;
    }
  }

  /// The median key is the index of a database.
  private RangeLoad load(SortedMap<NodeId, Float> gateways) {
    int[] sorted = Arrays.stream(sample, 0, Math.min(sampled, sample.length)).sorted().toArray();
    if ((gateways.isEmpty() && scanRate < 0.05) || sorted.length == 0) {
      return RangeLoad.NONE;
    }
    float requests = (float) (Arrays.stream(rates).sum() + scanRate / PAGE_COST);
    Key median = key(sorted[sorted.length / 2]);
    Key splitKey = requests + surplusRate + scanRate >= 2_500 ? key((start + end) / 2) : null;
    return new RangeLoad(
        requests,
        0,
        median,
        false,
        splitKey,
        gateways,
        (float) scanRate,
        (float) surplusRate,
        new TreeMap<>());
  }

  private RangeReport report(
      @Nullable NodeId holder, @Nullable NodeId wantedBy, @Nullable RangeLoad load) {
    return new RangeReport(
        id, key(start), key(end), voters, List.of(), holder, 1_000, 0, wantedBy, load);
  }
}
