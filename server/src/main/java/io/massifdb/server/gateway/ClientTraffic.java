package io.massifdb.server.gateway;

import io.massifdb.cluster.metrics.MetricSource;
import io.massifdb.cluster.metrics.Scrape;
import java.util.concurrent.atomic.LongAdder;

/// Counts the bytes from and to a node's SQL clients, before encryption. Thread-safe.
public final class ClientTraffic implements MetricSource {
  private final LongAdder received = new LongAdder();
  private final LongAdder sent = new LongAdder();

  ClientTraffic() {}

  void received(int bytes) {
    received.add(bytes);
  }

  void sent(int bytes) {
    sent.add(bytes);
  }

  @Override
  public void report(Scrape scrape) {
    scrape.counter("massif_sql_received_bytes_total", "Bytes from SQL clients", received.sum());
    scrape.counter("massif_sql_sent_bytes_total", "Bytes to SQL clients", sent.sum());
  }
}
