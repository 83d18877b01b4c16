package io.massifdb.server.node;

import io.massifdb.changefeed.subscription.source.Publishers;
import io.massifdb.cluster.metrics.Metrics;
import io.massifdb.kvapi.admission.Admission;
import io.massifdb.kvapi.admission.AdmittingClock;
import io.massifdb.kvapi.admission.AdmittingScheduler;
import io.massifdb.kvapi.archive.Destinations;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.seam.Disk;
import io.massifdb.kvapi.seam.Engine;
import io.massifdb.kvapi.seam.RandomSource;
import io.massifdb.kvapi.seam.Scheduler;
import io.massifdb.kvapi.seam.Transport;
import io.massifdb.kvapi.trace.Tracer;
import io.massifdb.server.metrics.CountingTransport;
import io.massifdb.server.metrics.TimedDisk;

/// The interfaces through which a node does all its I/O, timing and scheduling.
public record NodeSeams(
    Clock clock,
    RandomSource random,
    Scheduler scheduler,
    Transport transport,
    Disk disk,
    Engine engine,
    Tracer tracer,
    Destinations destinations,
    Publishers publishers) {
  public NodeSeams(
      Clock clock,
      RandomSource random,
      Scheduler scheduler,
      Transport transport,
      Disk disk,
      Engine engine,
      Tracer tracer) {
    this(
        clock,
        random,
        scheduler,
        transport,
        disk,
        engine,
        tracer,
        Destinations.NONE,
        Publishers.NONE);
  }

  public NodeSeams(
      Clock clock,
      RandomSource random,
      Scheduler scheduler,
      Transport transport,
      Disk disk,
      Engine engine) {
    this(clock, random, scheduler, transport, disk, engine, Tracer.OFF);
  }

  public NodeSeams with(Destinations storage) {
    return new NodeSeams(
        clock, random, scheduler, transport, disk, engine, tracer, storage, publishers);
  }

  public NodeSeams with(Publishers sources) {
    return new NodeSeams(
        clock, random, scheduler, transport, disk, engine, tracer, destinations, sources);
  }

  NodeSeams through(Transport other) {
    return new NodeSeams(
        clock, random, scheduler, other, disk, engine, tracer, destinations, publishers);
  }

  /// The same seams, with waits and background jobs known to the admission control, and messages
  /// and syncs measured.
  NodeSeams under(Admission admission, Metrics metrics) {
    return new NodeSeams(
        new AdmittingClock(clock, metrics),
        random,
        new AdmittingScheduler(scheduler, admission),
        new CountingTransport(transport, clock, metrics),
        new TimedDisk(disk, clock, metrics),
        engine,
        tracer,
        destinations,
        publishers);
  }
}
