package io.massifdb.catalog.descriptor;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A parameter with which sessions begin: of a database (ALTER DATABASE … SET), or of a role.
///
/// @param databaseId where it counts; 0 for every database
public record DefaultSetting(long databaseId, String name, String value) {
  public DefaultSetting {
    requireNonNull(name);
    requireNonNull(value);
  }

  /// Returns the list with the parameter set. A null value removes it; a null name removes all of
  /// the database's parameters.
  public static List<DefaultSetting> with(
      List<DefaultSetting> settings,
      long databaseId,
      @Nullable String name,
      @Nullable String value) {
    List<DefaultSetting> changed = new ArrayList<>();
    boolean found = false;
    for (DefaultSetting setting : settings) {
      if (setting.databaseId != databaseId || (name != null && !setting.name.equals(name))) {
        changed.add(setting);
      } else if (name != null && value != null) {
        changed.add(new DefaultSetting(databaseId, name, value));
        found = true;
      }
    }
    if (!found && name != null && value != null) {
      changed.add(new DefaultSetting(databaseId, name, value));
    }
    return List.copyOf(changed);
  }
}
