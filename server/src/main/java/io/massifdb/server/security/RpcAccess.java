package io.massifdb.server.security;

import io.massifdb.cluster.membership.ClusterMessageCodec;
import io.massifdb.cluster.membership.ClusterReply;
import io.massifdb.cluster.membership.ClusterRequest;
import io.massifdb.cluster.rpc.CallerPolicy;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.seam.Scheduler;
import io.massifdb.kvapi.seam.Transport.Channel;
import io.massifdb.kvapi.seam.Transport.Handler;
import io.massifdb.kvapi.seam.Transport.Reply;
import io.massifdb.server.security.CertificateRoles.Role;
import io.massifdb.sqlengine.state.audit.AuditEvent;
import io.massifdb.sqlengine.state.audit.AuditLog;
import java.net.InetSocketAddress;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// Authorizes calls on the RPC port: a node may make all, an administrator only admin commands, and
/// other clients none. Admin commands and refusals go to the audit log.
public final class RpcAccess implements CallerPolicy {
  private final @Nullable NodeTls tls;
  private final AuditLog audit;
  private final Scheduler scheduler;

  /// `tls` is null on an insecure cluster, where every caller counts as a node.
  public RpcAccess(@Nullable NodeTls tls, AuditLog audit, Scheduler scheduler) {
    this.tls = tls;
    this.audit = audit;
    this.scheduler = scheduler;
  }

  @Override
  public CompletableFuture<?> prepare(List<X509Certificate> chain) {
    return tls == null || chain.isEmpty()
        ? CompletableFuture.completedFuture(null)
        : tls.roles().lookUpName(chain);
  }

  @Override
  public Decision decide(List<X509Certificate> chain, InetSocketAddress client) {
    if (tls == null) {
      return new Caller(Role.NODE, client, null);
    }
    if (chain.isEmpty()) {
      return new Refused("no certificate was presented");
    }
    String subject = chain.getFirst().getSubjectX500Principal().getName();
    Caller caller = new Caller(tls.roles().of(chain), client, subject);
    String fault = tls.inForce().trust().fault(chain, Instant.now()).orElse(null);
    if (fault != null) {
      return caller.refuse("the certificate of " + subject + " " + fault);
    }
    if (caller.role != Role.CLIENT) {
      return caller;
    }
    return caller.refuse(
        "the certificate of %s is neither a node's nor an administrator's (CN=%s)"
            .formatted(subject, CertificateRoles.ADMINISTRATOR));
  }

  /// The command line of an admin command; null for what only nodes may ask.
  private static @Nullable String command(ClusterRequest request) {
    return switch (request) {
      case ClusterRequest.Identify _,
          ClusterRequest.Exchange _,
          ClusterRequest.Bootstrap _,
          ClusterRequest.Join _ ->
          null;
      case ClusterRequest.Initialise _ -> "init";
      case ClusterRequest.CheckInit _ -> "check init";
      case ClusterRequest.Status _ -> "status";
      case ClusterRequest.Versions _ -> "versions";
      case ClusterRequest.Diagnostics _ -> "debug bundle";
      case ClusterRequest.SetStanding(var node, var standing) ->
          "set node %d %s".formatted(node.value(), standing.name().toLowerCase(Locale.ROOT));
      case ClusterRequest.MoveReplica(long range, var from, var to) ->
          "move replica of range %d from node %d to node %d"
              .formatted(range, from.value(), to.value());
      case ClusterRequest.Drain(var node, boolean undo) ->
          (undo ? "undo drain of node " : "drain node ") + node.value();
      case ClusterRequest.RotateKey(var node) -> "rotate store key of node " + node.value();
      case ClusterRequest.Finalize _ -> "finalize upgrade";
      case ClusterRequest.CheckRange(long range, var trusted) ->
          "check range " + range + (trusted == null ? "" : " trusting node " + trusted.value());
      case ClusterRequest.MoveLease(long range, var to) ->
          "move lease of range %d to node %d".formatted(range, to.value());
    };
  }

  private static @Nullable String command(byte[] payload) {
    try {
      return command(ClusterMessageCodec.decodeRequest(payload));
    } catch (RuntimeException _) {
      return null;
    }
  }

  private final class Caller implements Granted {
    private final Role role;
    private final InetSocketAddress client;
    private final @Nullable String subject;

    Caller(Role role, InetSocketAddress client, @Nullable String subject) {
      this.role = role;
      this.client = client;
      this.subject = subject;
    }

    @Override
    public void dispatch(
        Channel channel, Handler handler, NodeId from, byte[] payload, Reply reply) {
      String command = channel == Channel.CLUSTER ? command(payload) : null;
      if (command != null) {
        handler.handle(from, payload, audited(command, reply));
      } else if (role == Role.NODE) {
        handler.handle(from, payload, reply);
      } else {
        String reason = "the certificate of " + subject + " is not a node's";
        deny(reason);
        reply.error(reason);
      }
    }

    @Override
    public boolean isNode() {
      return role == Role.NODE;
    }

    Refused refuse(String reason) {
      deny(reason);
      return new Refused(reason);
    }

    /// The audit log may wait for the disk, which an event loop must not.
    void deny(String reason) {
      AuditEvent event = event(AuditEvent.Kind.DENIED).with("reason", reason);
      scheduler.spawn("audit", () -> audit.record(event));
    }

    /// The handler of admin commands answers from a thread that may block.
    private Reply audited(String command, Reply reply) {
      AuditEvent event = event(AuditEvent.Kind.ADMIN).with("command", command);
      return new Reply() {
        @Override
        public void ok(byte[] payload) {
          audit.record(
              ClusterMessageCodec.decodeReply(payload)
                      instanceof ClusterReply.Refused(String reason)
                  ? event.with("outcome", "failed").with("reason", reason)
                  : event.with("outcome", "ok"));
          reply.ok(payload);
        }

        @Override
        public void error(String message) {
          audit.record(event.with("outcome", "failed").with("reason", message));
          reply.error(message);
        }
      };
    }

    private AuditEvent event(AuditEvent.Kind kind) {
      return AuditEvent.of(kind)
          .with("client", client.getAddress().getHostAddress())
          .with("port", client.getPort())
          .with("certificate", subject);
    }
  }
}
