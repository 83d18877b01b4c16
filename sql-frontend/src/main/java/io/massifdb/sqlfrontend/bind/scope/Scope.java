package io.massifdb.sqlfrontend.bind.scope;

import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.catalog.name.CatalogTypes;
import io.massifdb.catalog.privilege.Rights;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.bind.context.BindContext;
import io.massifdb.sqlfrontend.bind.context.SqlBodies;
import io.massifdb.sqlfrontend.bind.context.Variables;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rel.type.RelDataTypeField;
import org.jspecify.annotations.Nullable;

/// The context of an expression or query: the visible names, the clause, the query level and the
/// role whose privileges apply. A name that the scope lacks is looked up in its parent.
public record Scope(
    Binding binding,
    @Nullable Scope parent,
    QueryLevel level,
    Namespace names,
    Map<String, NamedQuery> ctes,
    Clause clause,
    AccessLog access) {

  /// Returns an empty scope, for a statement, a view or a default.
  public static Scope root(Binding binding, AccessLog access) {
    return new Scope(
        binding, null, binding.newRoot(), Namespace.EMPTY, Map.of(), Clause.FROM, access);
  }

  /// The routine's variables. They are visible in the statement's own text, but not in definitions
  /// that it reads.
  public Variables variables() {
    RoutineUses.Inlined body = inlinedQuery();
    if (body != null) {
      return SqlBodies.variables(body.routine());
    }
    Variables variables = binding.context().variables();
    return variables.equals(Variables.NONE) || binding.isStatement(outermost())
        ? variables
        : Variables.NONE;
  }

  /// The call of a function in FROM in whose body the scope lies; null elsewhere.
  public RoutineUses.@Nullable Inlined inlinedQuery() {
    return binding.routines().queries() == 0 ? null : binding.routines().queryUnder(outermost());
  }

  private QueryLevel outermost() {
    Scope outermost = this;
    while (outermost.parent != null) {
      outermost = outermost.parent;
    }
    return outermost.level;
  }

  /// Requires USAGE on the schema that qualifies the name, if any.
  public void usesQualifier(List<String> name, int position) {
    if (name.size() > 1) {
      Errors.withPosition(position, () -> binding.context().order().qualifier(name))
          .ifPresent(this::uses);
    }
  }

  /// Checks the author's USAGE now, and notes it for whoever runs the plan later. Stored
  /// definitions refer to objects by id and never get here, except those that early releases kept
  /// as written.
  public void uses(SchemaDescriptor schema) {
    Rights author = binding.context().author();
    if (isOfUser()) {
      access.uses(schema.id());
      if (author != null) {
        binding.context().order().requireUsage(schema, author);
      }
    }
  }

  private boolean isOfUser() {
    return binding.resolutions().areKept() ? access.owner() == null : access.isForCurrentUser();
  }

  /// Whether the text is what the user has just sent, and neither a stored definition nor a
  /// statement of the server.
  public boolean isNewText() {
    BindContext context = binding.context();
    return isOfUser()
        && binding.isStatement(outermost())
        && (binding.resolutions().areKept() ? context.author() : context.user()) != null;
  }

  /// Resolves a parsed type name in the catalog.
  public SqlType resolve(SqlType type, int position) {
    return Errors.withPosition(
        position,
        () ->
            CatalogTypes.resolve(
                type, binding.context().order(), binding.context().systemTables(), this::uses));
  }

  /// Returns the scope of a sub-query.
  public Scope child() {
    QueryLevel inner = new QueryLevel(level.depth() + 1);
    return new Scope(binding, this, inner, Namespace.EMPTY, Map.of(), Clause.FROM, access);
  }

  public Scope seeing(Namespace others) {
    return new Scope(binding, parent, level, others, ctes, clause, access);
  }

  public Scope in(Clause other) {
    return new Scope(binding, parent, level, names, ctes, other, access);
  }

  /// Returns a scope with further CTEs, which shadow those of the same names.
  public Scope defining(Map<String, NamedQuery> more) {
    return new Scope(binding, this, level, Namespace.EMPTY, more, clause, access);
  }

  public @Nullable NamedQuery cte(String name) {
    for (Scope scope = this; scope != null; scope = scope.parent) {
      NamedQuery found = scope.ctes.get(name);
      if (found != null) {
        return found;
      }
    }
    return null;
  }

  /// The innermost scope of the query level with this depth.
  public Scope at(int depth) {
    Scope scope = this;
    while (scope.level.depth() > depth && scope.parent != null) {
      scope = scope.parent;
    }
    return scope;
  }

  public Column column(Column.Kind kind, String name, RelDataType type) {
    return new Column(binding, level.depth(), kind, name, type);
  }

  public Column column(String name, RelDataType type) {
    return column(Column.Kind.PLAIN, name, type);
  }

  /// The node with a new column for each field.
  public Rows rows(RelNode node) {
    List<RelDataTypeField> fields = node.getRowType().getFieldList();
    List<Column> columns = new ArrayList<>(fields.size());
    fields.forEach(field -> columns.add(column(field.getName(), field.getType())));
    return new Rows(node, columns);
  }
}
