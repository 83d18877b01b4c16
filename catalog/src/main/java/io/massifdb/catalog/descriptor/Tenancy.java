package io.massifdb.catalog.descriptor;

import io.massifdb.expression.ignored.StorageParameter;
import io.massifdb.kvapi.GroupKeys;
import java.util.LinkedHashMap;
import java.util.Map;

/// How a table serves many tenants (ADR 0136).
///
/// @param groupName the parameter `tenant_group` of the root of a tree of partitions, or empty
/// @param groupNumber the tenant group in which the keys lie, or [GroupKeys#NONE]. All tables below
///   such a root have one, and keep it when they are detached. It changes only together with the
///   ids of all the table's indexes
/// @param localReads the parameter `local_reads`
public record Tenancy(String groupName, long groupNumber, LocalReads localReads) {
  public static final Tenancy NONE = new Tenancy("", GroupKeys.NONE, LocalReads.UNSET);

  /// Whether gateways read the table from their own mirrors.
  public enum LocalReads {
    UNSET,
    ON,
    OFF
  }

  public Tenancy withGroupName(String name) {
    return new Tenancy(name, groupNumber, localReads);
  }

  public Tenancy withGroupNumber(long number) {
    return new Tenancy(groupName, number, localReads);
  }

  public Tenancy withLocalReads(LocalReads changed) {
    return new Tenancy(groupName, groupNumber, changed);
  }

  /// The storage parameters that declare this.
  Map<String, String> parameters() {
    Map<String, String> parameters = new LinkedHashMap<>();
    if (!groupName.isEmpty()) {
      parameters.put(StorageParameter.TENANT_GROUP, groupName);
    }
    if (localReads == LocalReads.ON || localReads == LocalReads.OFF) {
      parameters.put(StorageParameter.LOCAL_READS, Boolean.toString(localReads == LocalReads.ON));
    }
    return parameters;
  }
}
