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
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/// Fits the latest policies of a table to the enum labels that its copy will have. A clone has the
/// labels of the moment. A restored table has those of the types that still exist.
public final class PastPolicies {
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
    this.target = catalog;
    this.lastHolder = lastHolder;
  }

  /// Returns null if the policy could admit other rows of the copy than of its table.
  @SuppressWarnings("ReferenceEquality") // a clone of the present binds nothing
  @Nullable Policy translated(Policy policy, TableDescriptor last) {
    CatalogSnapshot holder = lastHolder.apply(last.id());
    if (holder == target) {
      return policy;
    }
    Policy result = policy;
    for (Definition condition : Definition.of(last, policy)) {
      String text = new PolicyTranslation(holder, target).of(condition).orElse(null);
      if (text == null) {
        return null;
      }
      result =
          condition.kind() == Definition.Kind.POLICY_USING
              ? result.withUsing(text)
              : result.withCheck(text);
    }
    return result;
  }
}
