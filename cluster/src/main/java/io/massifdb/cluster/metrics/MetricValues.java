package io.massifdb.cluster.metrics;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The metrics of one node at one moment, as a scrape sees them. Immutable.
public final class MetricValues {
  private static final Pattern LABEL = Pattern.compile("(\\w+)=\"((?:[^\"\\\\]|\\\\.)*+)\"");

  private final List<Sample> samples;

  /// One line of the text format. The values of labels are escaped as they are there.
  public record Sample(String name, Map<String, String> labels, double value) {
    /// Returns the labels as the text format writes them between the braces.
    public String labelText() {
      return labels.entrySet().stream()
          .map(label -> label.getKey() + "=\"" + label.getValue() + '"')
          .collect(Collectors.joining(","));
    }
  }

  private MetricValues(List<Sample> samples) {
    this.samples = samples;
  }

  public static MetricValues parse(byte[] text) {
    return new MetricValues(
        new String(text, UTF_8)
            .lines()
            .filter(line -> !line.isEmpty() && !line.startsWith("#"))
            .map(MetricValues::sample)
            .toList());
  }

  private static Sample sample(String line) {
    int space = line.lastIndexOf(' ');
    int brace = line.indexOf('{');
    double value = number(line.substring(space + 1));
    if (brace < 0) {
      return new Sample(line.substring(0, space), Map.of(), value);
    }
    Map<String, String> labels = new LinkedHashMap<>();
    Matcher label = LABEL.matcher(line).region(brace, space);
    while (label.find()) {
      labels.put(label.group(1), label.group(2));
    }
    return new Sample(line.substring(0, brace), Collections.unmodifiableMap(labels), value);
  }

  private static double number(String text) {
    return Double.parseDouble(text.endsWith("Inf") ? text + "inity" : text);
  }

  public List<Sample> samples() {
    return samples;
  }

  /// Sums a metric over all labels; NaN if the node has no such metric.
  public double sum(String name) {
    return total(named(name));
  }

  /// Sums the samples that have this label value; NaN if there are none.
  public double sum(String name, String label, String value) {
    return total(named(name).filter(sample -> value.equals(sample.labels().get(label))));
  }

  /// Sums a histogram over all labels; [Buckets#NONE] if the node has no such histogram.
  public Buckets buckets(String histogram) {
    SortedMap<Double, Long> cumulative = new TreeMap<>();
    for (Sample bucket : named(histogram + "_bucket").toList()) {
      double bound = number(bucket.labels().getOrDefault("le", "+Inf"));
      cumulative.merge(bound, (long) bucket.value(), Long::sum);
    }
    if (cumulative.isEmpty()) {
      return Buckets.NONE;
    }
    double[] bounds = cumulative.keySet().stream().mapToDouble(Double::doubleValue).toArray();
    long[] counts = cumulative.values().stream().mapToLong(Long::longValue).toArray();
    for (int i = counts.length - 1; i > 0; i--) {
      counts[i] -= counts[i - 1];
    }
    return new Buckets(bounds, counts);
  }

  private Stream<Sample> named(String name) {
    return samples.stream().filter(sample -> sample.name().equals(name));
  }

  private static double total(Stream<Sample> found) {
    return found.mapToDouble(Sample::value).reduce(Double::sum).orElse(Double.NaN);
  }
}
