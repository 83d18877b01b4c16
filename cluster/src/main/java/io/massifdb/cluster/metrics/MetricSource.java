package io.massifdb.cluster.metrics;

/// Reports metrics that another component maintains. It is called only during a scrape, on any
/// thread, and must not wait for another node.
@FunctionalInterface
public interface MetricSource {
  void report(Scrape scrape);
}
