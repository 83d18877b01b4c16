package io.massifdb.backup.restore.catalog;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.Definition;
import io.massifdb.catalog.descriptor.Policy;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.TypeDescriptor;
import io.massifdb.ddl.definition.TypeUses;
import io.massifdb.expression.type.EnumType;
import io.massifdb.systemcatalog.dependency.PolicyTranslation;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/// Fits the latest policies of a table to the enum labels that its copy will have. A clone has the
/// labels of the moment. A restored table has those of the types that still exist.
public final class PastPolicies {
  private final CatalogSnapshot then;
  private final CatalogSnapshot target;
  private final LongFunction<CatalogSnapshot> lastHolder;

  /// @param labelled the catalog whose enums take the place of those of the moment
  /// @param lastHolder returns the catalog that holds the last version of a table
  public PastPolicies(
      CatalogSnapshot then, CatalogSnapshot labelled, LongFunction<CatalogSnapshot> lastHolder) {
    CatalogSnapshot catalog = then;
    for (Relation relation : then.relations()) {
      if (relation instanceof TypeDescriptor old
          && old.type().user() instanceof EnumType
          && labelled.relation(old.id()).orElse(null) instanceof TypeDescriptor now
          && !now.type().equals(old.type())) {
        catalog = TypeUses.redefined(old, now.type(), catalog);
      }
    }
    this.then = then;
    this.target = catalog;
    this.lastHolder = lastHolder;
  }

  /// Returns null if the policy could admit other rows of the copy than of its table.
  @Nullable Policy translated(Policy policy, TableDescriptor last) {
    return translated(policy, last, lastHolder.apply(last.id()));
  }

  /// The same for a policy that the table had at the moment.
  @Nullable Policy ofMoment(Policy policy, TableDescriptor old) {
    return translated(policy, old, then);
  }

  @SuppressWarnings("ReferenceEquality") // a clone of the present binds nothing
  private @Nullable Policy translated(
      Policy policy, TableDescriptor table, CatalogSnapshot holder) {
    return holder == target
        ? policy
        : rewritten(policy, table, new PolicyTranslation(holder, target)::of).orElse(null);
  }

  /// Returns the policy with the new text of each condition, or nothing if one has none.
  static Optional<Policy> rewritten(
      Policy policy, TableDescriptor table, Function<Definition, Optional<String>> change) {
    Policy result = policy;
    for (Definition condition : Definition.of(table, policy)) {
      String text = change.apply(condition).orElse(null);
      if (text == null) {
        return Optional.empty();
      }
      result =
          condition.kind() == Definition.Kind.POLICY_USING
              ? result.withUsing(text)
              : result.withCheck(text);
    }
    return Optional.of(result);
  }
}
