package io.massifdb.sqlengine.execution.nested;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlengine.execution.plan.SessionPlans;
import io.massifdb.sqlengine.state.plancache.KeptPlan;
import io.massifdb.sqlengine.state.plancache.PlannedStatement;
import io.massifdb.sqlfrontend.algebra.StoredRows;
import io.massifdb.sqlfrontend.bind.context.Variables;
import io.massifdb.sqlfrontend.tree.ParsedStatement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// A statement of a routine with its plans, one for each role and combination of variable types.
/// For example, a trigger function's `NEW` has a different type for each table. Confined to its
/// session.
public final class NestedStatement {
  private static final int VARIANTS_MAX = 32;

  private final ParsedStatement parsed;
  private final List<Variant> variants = new ArrayList<>(1);
  private @Nullable NestedStatement forCursor;
  private @Nullable NestedStatement forFirstRows;
  private int firstRows;

  /// A plan, with the types that its variables and relations had when it was made.
  private static final class Variant {
    final List<Use> uses = new ArrayList<>();
    final Map<String, @Nullable StoredRows> relations = new HashMap<>();
    @Nullable KeptPlan kept;

    boolean fits(Bindings bindings) {
      for (int i = 0; i < uses.size(); i++) {
        Use use = uses.get(i);
        if (!use.type().equals(bindings.types().get(use.parameter()))) {
          return false;
        }
      }
      return relations.isEmpty()
          || relations.entrySet().stream()
              .allMatch(
                  it -> Objects.equals(it.getValue(), bindings.names().relation(it.getKey())));
    }
  }

  private record Use(int parameter, SqlType type) {}

  /// Records in the variant each name that the binder looks up.
  private record RecordingVariables(Bindings bindings, Variant variant) implements Variables {
    @Override
    public @Nullable Found find(List<String> name) {
      Found found = bindings.names().find(name);
      if (found != null) {
        variant.uses.add(new Use(found.parameter(), bindings.types().get(found.parameter())));
      }
      return found;
    }

    @Override
    public Precedence precedence() {
      return bindings.names().precedence();
    }

    @Override
    public boolean allowsInlining() {
      return bindings.names().allowsInlining();
    }

    @Override
    public boolean areOfStoredBody() {
      return bindings.names().areOfStoredBody();
    }

    @Override
    public @Nullable StoredRows relation(String name) {
      StoredRows rows = bindings.names().relation(name);
      variant.relations.put(name, rows);
      return rows;
    }
  }

  NestedStatement(ParsedStatement parsed) {
    this.parsed = parsed;
  }

  public ParsedStatement parsed() {
    return parsed;
  }

  public NestedStatement forCursor() {
    if (forCursor == null) {
      forCursor = new NestedStatement(parsed.forCursor());
    }
    return forCursor;
  }

  @SuppressWarnings("ReferenceEquality") // comparing large trees by value would be slow
  NestedStatement forFirstRows(int rows) {
    if (forFirstRows == null || firstRows != rows) {
      ParsedStatement limited = FirstRows.only(rows, parsed);
      forFirstRows = limited == parsed ? this : new NestedStatement(limited);
      firstRows = rows;
    }
    return forFirstRows;
  }

  /// The parameters and variables that its newest plan reads, ascending.
  public List<Integer> usedParameters() {
    if (forFirstRows != null && !equals(forFirstRows)) {
      return forFirstRows.usedParameters();
    }
    return variants.isEmpty()
        ? List.of()
        : variants.getLast().uses.stream().map(Use::parameter).distinct().sorted().toList();
  }

  /// Returns the generic plan, which gives the statement's types.
  PlannedStatement plan(Bindings bindings, SessionPlans plans) {
    return kept(bindings, plans).plan();
  }

  /// The plan for the present values of the variables.
  PlannedStatement forRun(Bindings bindings, SessionPlans plans) {
    return plans.forRun(kept(bindings, plans), parsed, bindings.names(), bindings.values());
  }

  private KeptPlan kept(Bindings bindings, SessionPlans plans) {
    for (int i = variants.size() - 1; i >= 0; i--) {
      Variant variant = variants.get(i);
      KeptPlan kept = variant.kept;
      if (kept != null && plans.isOfCurrentRole(kept) && variant.fits(bindings)) {
        if (plans.isCurrent(kept)) {
          return kept;
        }
        variants.remove(i);
      }
    }
    return planAnew(bindings, plans);
  }

  private KeptPlan planAnew(Bindings bindings, SessionPlans plans) {
    if (parsed.parameterCount() > bindings.types().size()) {
      throw new SqlException(
          SqlState.UNDEFINED_PARAMETER, "there is no parameter $" + parsed.parameterCount());
    }
    Variant variant = new Variant();
    for (int i = 0; i < parsed.parameterCount(); i++) {
      variant.uses.add(new Use(i, bindings.types().get(i)));
    }
    Variables names =
        bindings.names().equals(Variables.NONE)
            ? Variables.NONE
            : new RecordingVariables(bindings, variant);
    KeptPlan kept = plans.keep(parsed, new ArrayList<>(bindings.types()), names);
    variant.kept = kept;
    if (variants.size() == VARIANTS_MAX) {
      variants.removeFirst();
    }
    variants.add(variant);
    return kept;
  }
}
