package io.massifdb.cluster.metrics;

/**
 * Reports values that something else keeps. It is asked only at a scrape, on any thread, and waits
 * for no other node.
 */
@FunctionalInterface
public interface MetricSource {
  void report(Scrape scrape);
}
