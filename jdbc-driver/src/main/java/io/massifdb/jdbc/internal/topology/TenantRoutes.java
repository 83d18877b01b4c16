package io.massifdb.jdbc.internal.topology;

import io.massifdb.jdbc.internal.SqlStates;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// Remembers the groups of tenants and the nodes of groups, for all connections to one cluster (ADR
/// 0144). An outdated answer costs hops and nothing else. Thread safe.
public final class TenantRoutes {
  /// Stands for an unknown group or node.
  public static final int NONE = 0;

  static final int ENTRIES_MAX = 50_000;

  /// Only DDL gives a tenant another group, so that answer lasts this many times longer.
  static final int MEMBERSHIP_FACTOR = 60;

  /// The tables of a tenant group as one role sees them.
  ///
  /// @param name null for the only tenant group of the database
  public record Tables(String database, String user, @Nullable String name) {}

  public record Tenant(Tables tables, String key) {}

  public record Place(long group, int node) {}

  /// Asks the cluster where a tenant is.
  public interface Server {
    Place placeOf(Tenant tenant) throws SQLException;
  }

  private record Answer(long value, long nanos) {}

  private final LongSupplier clock;
  private final Map<Tenant, Answer> groups = new Recent<>();
  private final Map<Long, Answer> nodes = new Recent<>();
  private final Map<Tables, Answer> refusals = new Recent<>();

  TenantRoutes(LongSupplier clock) {
    this.clock = clock;
  }

  /// Returns the id of the tenant's node, or [#NONE]. It asks the server unless an answer is
  /// younger than `lifeNanos`. An error counts as the answer [#NONE] for later calls.
  public int nodeOf(Tenant tenant, long lifeNanos, Server server) throws SQLException {
    Answer known = known(tenant, lifeNanos);
    if (known != null) {
      return (int) known.value;
    }
    try {
      return learn(tenant, server.placeOf(tenant));
    } catch (SQLException e) {
      if (concernsAllTenants(e)) {
        refuse(tenant.tables);
      } else if (!SqlStates.meansConnectionLost(e)) {
        learn(tenant, new Place(NONE, NONE));
      }
      throw e;
    }
  }

  /// Whether the server lacks the function or the tenant group, or the role may not use it.
  public static boolean concernsAllTenants(SQLException e) {
    return String.valueOf(e.getSQLState()).matches("42...|0A...");
  }

  private synchronized @Nullable Answer known(Tenant tenant, long lifeNanos) {
    long now = clock.getAsLong();
    Answer refusal = refusals.get(tenant.tables);
    if (refusal != null && now - refusal.nanos < lifeNanos) {
      return refusal;
    }
    Answer group = groups.get(tenant);
    if (group == null
        || now - group.nanos >= lifeNanos * (group.value == NONE ? 1 : MEMBERSHIP_FACTOR)) {
      return null;
    }
    Answer node = group.value == NONE ? group : nodes.get(group.value);
    if (node == null || now - node.nanos < lifeNanos) {
      return node;
    }
    // Other connections go on with the old answer while this one asks.
    nodes.put(group.value, new Answer(node.value, now));
    return null;
  }

  /// A group that has no leaseholder for a moment is most likely found where it was.
  private synchronized int learn(Tenant tenant, Place place) {
    long now = clock.getAsLong();
    Answer before = nodes.get(place.group);
    int node = place.node == NONE && before != null ? (int) before.value : place.node;
    groups.put(tenant, new Answer(place.group, now));
    nodes.put(place.group, new Answer(node, now));
    return node;
  }

  private synchronized void refuse(Tables tables) {
    refusals.put(tables, new Answer(NONE, clock.getAsLong()));
  }

  /// Forgets the entry that was used least recently when it is full.
  private static final class Recent<K> extends LinkedHashMap<K, Answer> {
    private static final long serialVersionUID = 1;

    Recent() {
      super(16, 0.75f, /* accessOrder= */ true);
    }

    @Override
    protected boolean removeEldestEntry(Map.Entry<K, Answer> eldest) {
      return size() > ENTRIES_MAX;
    }
  }
}
