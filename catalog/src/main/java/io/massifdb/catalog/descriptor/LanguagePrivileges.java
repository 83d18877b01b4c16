package io.massifdb.catalog.descriptor;

import io.massifdb.catalog.grant.Privilege;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/// The grants of USAGE on the languages of a database.
///
/// @param changed by the name of each language on which something was granted or revoked
public record LanguagePrivileges(Map<String, List<Privilege>> changed) {
  public static final LanguagePrivileges INITIAL = new LanguagePrivileges(Map.of());

  public LanguagePrivileges {
    Map<String, List<Privilege>> sorted = new TreeMap<>(changed);
    sorted.values().removeIf(Privilege.USAGE_FOR_ALL::equals);
    changed = Collections.unmodifiableMap(sorted);
  }

  /// Languages belong to the first superuser.
  public static Owner owner() {
    return Owner.ofRole(RoleDescriptor.BOOTSTRAP_ID);
  }

  public List<Privilege> of(String language) {
    return changed.getOrDefault(language, Privilege.USAGE_FOR_ALL);
  }

  public LanguagePrivileges with(String language, List<Privilege> privileges) {
    Map<String, List<Privilege>> all = new TreeMap<>(changed);
    all.put(language, privileges);
    return new LanguagePrivileges(all);
  }

  public LanguagePrivileges map(UnaryOperator<List<Privilege>> change) {
    Map<String, List<Privilege>> all = new TreeMap<>(changed);
    all.replaceAll((_, held) -> change.apply(held));
    return new LanguagePrivileges(all);
  }

  public List<Privilege> all() {
    return changed.values().stream().flatMap(List::stream).toList();
  }
}
