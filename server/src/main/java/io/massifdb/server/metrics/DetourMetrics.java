package io.massifdb.server.metrics;

import io.massifdb.cluster.metrics.MetricSource;
import io.massifdb.cluster.metrics.Scrape;
import io.massifdb.cluster.relay.Detour;
import io.massifdb.cluster.relay.RelayingTransport;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Exports the detours of this node's messages, and what it passes on for others.
public record DetourMetrics(RelayingTransport transport) implements MetricSource {
  @Override
  public void report(Scrape scrape) {
    List<Detour> detours = transport.detours();
    scrape.gauge(
        "massif_detours", "Members that this node reaches through a third node", detours.size());
    reportEach(scrape, detours);
    scrape.counter(
        "massif_route_changes_total",
        "Times that a detour began, ended or moved to another third node",
        transport.routeChanges());
    scrape.counter(
        "massif_relayed_messages_total",
        "Messages that this node passed on between two others",
        transport.relayedMessages());
    scrape.counter(
        "massif_relayed_bytes_total",
        "Size of the messages and answers that this node passed on",
        transport.relayedBytes());
  }

  /// Adds one sample for each detour.
  public static void reportEach(Scrape scrape, List<Detour> detours) {
    Map<List<String>, Double> starts = new LinkedHashMap<>();
    for (Detour detour : detours) {
      starts.put(
          List.of(
              String.valueOf(detour.to().value()),
              String.valueOf(detour.via().value()),
              detour.cause().toString()),
          detour.sinceMillis() / 1000.0);
    }
    scrape.labelledGauges(
        "massif_detour_start_time_seconds",
        "When each present detour began, in seconds since 1970",
        List.of("to", "via", "cause"),
        starts);
  }
}
