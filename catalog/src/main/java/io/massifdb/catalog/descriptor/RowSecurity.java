package io.massifdb.catalog.descriptor;

import io.massifdb.expression.collect.Each;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/// What hides rows of a table or a view from some roles.
public record RowSecurity(Set<Option> options, List<Policy> policies) {
  public static final RowSecurity NONE = new RowSecurity(Set.of(), List.of());

  public RowSecurity {
    options = Set.copyOf(options);
    policies = List.copyOf(policies);
  }

  /// The first two are of tables, the others of views.
  public enum Option {
    ENABLED,
    /// The policies hold for the owner too.
    FORCED,
    SECURITY_BARRIER,
    SECURITY_INVOKER
  }

  public boolean has(Option option) {
    return options.contains(option);
  }

  public Optional<Policy> policy(String name) {
    return policies.stream().filter(it -> it.name().equals(name)).findFirst();
  }

  public RowSecurity with(Option option, boolean on) {
    Set<Option> changed = EnumSet.of(option);
    changed.addAll(options);
    if (!on) {
      changed.remove(option);
    }
    return new RowSecurity(changed, policies);
  }

  public RowSecurity withOptions(Set<Option> others) {
    return new RowSecurity(others, policies);
  }

  /// In the place of the one with the same id, or else behind the others.
  public RowSecurity with(Policy policy) {
    List<Policy> changed = new ArrayList<>(policies);
    changed.replaceAll(it -> it.id() == policy.id() ? policy : it);
    if (!changed.contains(policy)) {
      changed.add(policy);
    }
    return new RowSecurity(options, changed);
  }

  public RowSecurity without(Policy policy) {
    return new RowSecurity(options, Each.filter(policies, it -> it.id() != policy.id()));
  }

  /// A policy that is left without a role goes.
  public RowSecurity keepingRoles(Predicate<Long> kept) {
    return new RowSecurity(
        options,
        policies.stream()
            .map(it -> it.withRoles(Each.filter(it.roleIds(), kept)))
            .filter(it -> !it.roleIds().isEmpty())
            .toList());
  }

  public boolean mentions(long roleId) {
    return Each.any(policies, it -> it.roleIds().contains(roleId));
  }

  /// The table with this in the place of what it has.
  public TableDescriptor on(TableDescriptor table) {
    return table.withProperties(table.properties().withSecurity(this));
  }
}
