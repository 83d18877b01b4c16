package io.massifdb.jdbc.internal.topology;

import io.massifdb.jdbc.internal.url.HostAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Finds out whether a node that keeps its sessions waiting is busy or gone.
///
/// The inquiry first probes the node itself, which answers at once however long its statements
/// take. If that answer is late, it asks another node whether that one has lost the suspect too.
/// The second opinion protects the sessions from a slow client. Only the thread of the
/// [SilenceWatch] calls this class; each probe reports from a thread of its own.
final class Inquiry {
  /// A node calls another one lost only if it is asked at least about this often.
  private static final long STEP_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

  /// A long statement costs its node a probe at this interval.
  private static final long PAUSE_MAX_NANOS = TimeUnit.SECONDS.toNanos(2);

  private final NodeName suspect;
  private final HostAddress host;
  private final List<HostAddress> witnesses;
  private final Properties way;
  private final Map<HostAddress, NodeProbe> running = new ConcurrentHashMap<>();
  private long silentSinceNanos;
  private long nextStepNanos;
  private long pauseNanos = STEP_NANOS;
  private boolean suspectIsLate;
  private int nextWitness;
  private volatile boolean suspectAnswered;
  private volatile boolean confirmed;

  /// The address that answered since the last step. It is asked again, because a node needs a
  /// second of questions to be sure.
  private volatile @Nullable HostAddress witness;

  /// @param host the address through which the sessions reach the suspect
  Inquiry(
      NodeName suspect,
      HostAddress host,
      List<HostAddress> witnesses,
      Properties way,
      long silentSinceNanos) {
    this.suspect = suspect;
    this.host = host;
    this.witnesses = new ArrayList<>(witnesses);
    this.witnesses.remove(host);
    this.way = way;
    this.silentSinceNanos = silentSinceNanos;
    this.nextStepNanos = silentSinceNanos;
  }

  /// Sends the probes that are due. Returns how long the node has been silent if another node
  /// confirms that, and otherwise 0.
  long confirmedSilenceNanos(long now) {
    if (suspectAnswered) {
      suspectAnswered = false;
      suspectIsLate = false;
      pauseNanos = Math.min(2 * pauseNanos, PAUSE_MAX_NANOS);
      nextStepNanos = now + pauseNanos;
      // The node is not silent while nobody asks it.
      silentSinceNanos = nextStepNanos;
    } else if (now - nextStepNanos >= 0) {
      if (!suspectIsLate) {
        confirmed = false; // A witness of the last round may have answered after the suspect.
      }
      ask(host);
      if (suspectIsLate && !witnesses.isEmpty()) {
        HostAddress known = witness;
        witness = null;
        ask(known != null ? known : witnesses.get(Math.floorMod(nextWitness++, witnesses.size())));
      }
      suspectIsLate = true;
      nextStepNanos = now + STEP_NANOS;
    }
    return confirmed && suspectIsLate ? now - silentSinceNanos : 0;
  }

  private void ask(HostAddress address) {
    NodeProbe probe = new NodeProbe(way, address, suspect);
    if (running.putIfAbsent(address, probe) == null) {
      SilenceWatch.startDaemon(
          "massif-watch-" + address,
          () -> {
            try {
              record(address, probe.ask());
            } finally {
              running.remove(address);
            }
          });
    }
  }

  /// Behind a load balancer, any node may answer at any address.
  private void record(HostAddress address, NodeProbe.Answer answer) {
    if (suspect.equals(answer.node())) {
      suspectAnswered = true;
    } else if (suspect.isPeerOf(answer.node())) {
      confirmed = answer.hasLostExpected();
      witness = address;
    }
  }

  void cancel() {
    running.values().forEach(NodeProbe::cancel);
  }
}
