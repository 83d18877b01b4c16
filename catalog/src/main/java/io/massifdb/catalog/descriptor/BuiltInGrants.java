package io.massifdb.catalog.descriptor;

import io.massifdb.catalog.grant.Privilege;
import io.massifdb.expression.call.Function;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.SqlType;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/// The privileges on functions of the library and on built-in types, which have no descriptors.
///
/// @param changed the privileges of the objects that have other than their initial ones, by the
///   keys under which they are stored
public record BuiltInGrants(Map<String, List<Privilege>> changed) {
  /// As in PostgreSQL, even an extension's objects do not belong to the role that created it.
  public static final Owner OWNER = Owner.ofRole(RoleDescriptor.BOOTSTRAP_ID);

  public static final BuiltInGrants INITIAL = new BuiltInGrants(Map.of());

  private static final String TYPE = "type ";

  /// The functions that PUBLIC may not call unless it is granted that.
  private static final Set<String> RESERVED =
      Set.of("pg_stat_reset", "pg_stat_reset_single_table_counters", "pg_stat_statements_reset");

  public BuiltInGrants {
    Map<String, List<Privilege>> sorted = new TreeMap<>(changed);
    sorted.entrySet().removeIf(it -> it.getValue().equals(initial(it.getKey())));
    changed = Collections.unmodifiableMap(sorted);
  }

  public static List<Privilege> initial(Function function) {
    return initialOfFunction(function.name());
  }

  private static List<Privilege> initial(String key) {
    return key.startsWith(TYPE)
        ? Privilege.USAGE_FOR_ALL
        : initialOfFunction(key.substring(0, key.indexOf('[')));
  }

  private static List<Privilege> initialOfFunction(String name) {
    return RESERVED.contains(name) ? List.of() : RoutineDescriptor.OF_EVERYBODY;
  }

  List<Privilege> of(Function function) {
    return changed.isEmpty()
        ? initial(function)
        : changed.getOrDefault(key(function), initial(function));
  }

  List<Privilege> of(SqlType type) {
    return changed.getOrDefault(key(type), Privilege.USAGE_FOR_ALL);
  }

  public BuiltInGrants with(Function function, List<Privilege> held) {
    return with(key(function), held);
  }

  public BuiltInGrants with(SqlType type, List<Privilege> held) {
    return with(key(type), held);
  }

  private BuiltInGrants with(String key, List<Privilege> held) {
    Map<String, List<Privilege>> all = new TreeMap<>(changed);
    all.put(key, held);
    return new BuiltInGrants(all);
  }

  BuiltInGrants withEach(UnaryOperator<List<Privilege>> change) {
    Map<String, List<Privilege>> all = new TreeMap<>(changed);
    all.replaceAll((_, held) -> change.apply(held));
    return new BuiltInGrants(all);
  }

  private static String key(Function function) {
    return function.name() + Each.map(function.arguments(), SqlType::oid);
  }

  private static String key(SqlType type) {
    return TYPE + type.oid();
  }
}
