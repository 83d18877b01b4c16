package io.massifdb.server.login;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.descriptor.RoleDescriptor;
import io.massifdb.ddl.store.CatalogStore;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.seam.RandomSource;
import io.massifdb.pgwire.auth.Authenticator;
import io.massifdb.pgwire.auth.Passwords;
import io.massifdb.sqlengine.state.audit.AuditEvent;
import io.massifdb.sqlengine.state.audit.AuditLog;
import io.massifdb.sqlengine.transaction.user.Login;
import java.net.InetSocketAddress;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Decides who may log in to a node, over SQL and HTTP. Thread-safe; its checks may block.
public final class Logins {
  private static final Logger LOG = LoggerFactory.getLogger(Logins.class);
  private static final long WARNING_INTERVAL_NANOS = 1_000_000_000;
  private static final int WARNING_CHARS_MAX = 64;

  private final CatalogStore catalog;
  private final Clock clock;
  private final AuditLog audit;
  private final MockSalts salts;
  private final LoginThrottle throttle;
  private final ConnectionLimits limits;
  private final AtomicLong nextWarning;

  public Logins(
      CatalogStore catalog,
      Clock clock,
      RandomSource random,
      LoginSettings settings,
      AuditLog audit) {
    this.catalog = catalog;
    this.clock = clock;
    this.audit = audit;
    this.salts = new MockSalts(catalog.entries(), random);
    this.throttle = new LoginThrottle(clock);
    this.limits = new ConnectionLimits(settings.maxConnections(), clock);
    this.nextWarning = new AtomicLong(clock.monotonicNanos());
  }

  /// Reads now what password checks need from other nodes, so that they work without a quorum.
  public void prepare() {
    try {
      var _ = salts.secret();
    } catch (SqlException e) {
      LOG.debug("the first login will read the secret for mock salts", e);
    }
  }

  public Authenticator authenticator(InetSocketAddress client, byte @Nullable [] channelBinding) {
    return new Authenticator() {
      @Override
      public Optional<String> verifier(String user) {
        return catalog.latest().role(user).map(RoleDescriptor::scramVerifier);
      }

      @Override
      public byte[] mockSalt(String user) {
        return salts.of(user);
      }

      @Override
      public byte @Nullable [] channelBinding() {
        return channelBinding;
      }

      @Override
      public void verify(String user, BooleanSupplier proof) {
        var _ = authenticate(user, catalog.latest().role(user).orElse(null), client, proof);
      }
    };
  }

  /// Checks the clear password of an HTTP request, and records the outcome in the audit log.
  ///
  /// @throws SqlException when the user may not log in
  public RoleDescriptor checkPassword(String user, String password, InetSocketAddress client) {
    RoleDescriptor role = catalog.latest().role(user).orElse(null);
    String stored = role == null ? null : role.scramVerifier();
    try {
      RoleDescriptor admitted =
          authenticate(user, role, client, () -> Passwords.matches(stored, user, password));
      audit.record(event(AuditEvent.Kind.LOGIN, "http", client, user));
      return admitted;
    } catch (SqlException e) {
      audit.record(failure("http", client, user, e));
      throw e;
    }
  }

  /// Whether a role that logged in earlier could do so now with the same password.
  public boolean isStillValid(RoleDescriptor then) {
    return catalog
        .latest()
        .role(then.name())
        .filter(now -> now.id() == then.id() && now.login() && !isExpired(now))
        .filter(now -> Objects.equals(now.scramVerifier(), then.scramVerifier()))
        .isPresent();
  }

  private RoleDescriptor authenticate(
      String user, @Nullable RoleDescriptor role, InetSocketAddress client, BooleanSupplier proof) {
    String address = client.getAddress().getHostAddress();
    boolean passed =
        throttle.check(
            address, user, () -> proof.getAsBoolean() && role != null && !isExpired(role));
    if (!passed || role == null) {
      warn(user, address, role != null && isExpired(role));
      throw new SqlException(
          SqlState.INVALID_PASSWORD, "password authentication failed for user \"" + user + "\"");
    }
    if (!role.login()) {
      throw new SqlException(
          SqlState.INVALID_AUTHORIZATION_SPECIFICATION,
          "role \"" + user + "\" is not permitted to log in");
    }
    return role;
  }

  private boolean isExpired(RoleDescriptor role) {
    Long until = role.validUntil();
    return until != null && until < clock.wallMillis() * 1000;
  }

  /// At most one line a second: the node's log has no bound, and the audit log has them all.
  private void warn(String user, String address, boolean expired) {
    long now = clock.monotonicNanos();
    long due = nextWarning.get();
    if (now - due >= 0 && nextWarning.compareAndSet(due, now + WARNING_INTERVAL_NANOS)) {
      LOG.warn(
          "password authentication failed for user {} from {}{}",
          AuditEvent.quote(user.substring(0, Math.min(user.length(), WARNING_CHARS_MAX))),
          address,
          expired ? ": the password has expired" : "");
    }
  }

  /// Counts the session of an authenticated user until the caller runs the result.
  ///
  /// @throws SqlException 28000 for a user without a role that may log in, 3D000 for an unknown
  ///   database, 55000 for one that accepts no connections, 53300 when a limit is reached
  public Runnable admit(String user, String databaseName) {
    CatalogSnapshot now = catalog.latest();
    RoleDescriptor role = Login.admitted(user, now);
    DatabaseDescriptor database =
        now.database(databaseName)
            .orElseThrow(() ->
                new SqlException(
                    SqlState.INVALID_CATALOG_NAME,
                    "database \"" + databaseName + "\" does not exist"));
    if (!database.limits().allowConnections()) {
      throw new SqlException(
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
          "database \"" + databaseName + "\" is not currently accepting connections");
    }
    return limits.acquire(role, database);
  }

  public static AuditEvent event(
      AuditEvent.Kind kind, String protocol, InetSocketAddress client, @Nullable String user) {
    return AuditEvent.of(kind)
        .with("protocol", protocol)
        .with("client", client.getAddress().getHostAddress())
        .with("port", client.getPort())
        .with("user", user);
  }

  public static AuditEvent failure(
      String protocol, InetSocketAddress client, @Nullable String user, SqlException error) {
    return event(AuditEvent.Kind.LOGIN_FAILED, protocol, client, user)
        .with("sqlstate", error.state().code())
        .with("message", error.message());
  }
}
