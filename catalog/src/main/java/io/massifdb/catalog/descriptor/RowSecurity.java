package io.massifdb.catalog.descriptor;

import io.massifdb.expression.collect.Each;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/// The row-level security options and policies of a table or view.
public record RowSecurity(Set<Option> options, List<Policy> policies) {
  public static final RowSecurity NONE = new RowSecurity(Set.of(), List.of());

  public RowSecurity {
    options = Set.copyOf(options);
    policies = List.copyOf(policies);
  }

  /// The first two apply to tables, the others to views.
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

  /// Replaces the policy with the same id, or else appends it.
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

  /// Drops policies that are left without a role.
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

  /// Returns the table with these settings.
  public TableDescriptor on(TableDescriptor table) {
    return table.withProperties(table.properties().withSecurity(this));
  }
}
