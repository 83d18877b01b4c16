package io.massifdb.ddl.policy;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.Definition;
import io.massifdb.catalog.descriptor.ObjectComments;
import io.massifdb.catalog.descriptor.OptionList;
import io.massifdb.catalog.descriptor.Policy;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.RowSecurity;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.TableProperties;
import io.massifdb.catalog.grant.Privilege;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.sqlfrontend.bind.dml.SimpleView;
import io.massifdb.sqlfrontend.tree.Ddl;
import io.massifdb.sqlfrontend.tree.PolicyStatement;
import java.util.List;
import java.util.Map;
import org.apache.calcite.sql.SqlIdentifier;

/// Creates, changes and drops policies. They are kept in their table's descriptor.
public final class Policies {
  /// The object kind under which [ObjectComments] stores a policy's comment.
  public static final String COMMENT_KIND = "policy";

  private final DdlContext context;
  private final TableDescriptor table;
  private final RowSecurity security;

  private Policies(TableDescriptor table, DdlContext context) {
    this.context = context;
    this.table = table;
    this.security = table.properties().security();
  }

  public static SchemaChange define(PolicyStatement statement, DdlContext context) {
    if (statement instanceof PolicyStatement.Drop drop
        && drop.ifExists()
        && context.findRelation(drop.table()).isEmpty()) {
      return skipped("relation \"" + drop.table() + "\"", context);
    }
    Policies policies = new Policies(table(context.existing(statement.table())), context);
    return switch (statement) {
      case PolicyStatement.Create create -> policies.create(create);
      case PolicyStatement.Alter alter -> policies.alter(alter);
      case PolicyStatement.Rename rename -> policies.rename(rename);
      case PolicyStatement.Drop drop -> policies.drop(drop);
    };
  }

  public static SchemaChange set(
      TableDescriptor table, Ddl.AlterAction.SetRowSecurity set, DdlContext context) {
    return context.store(
        table(table).properties().security().with(set.option(), set.on()).on(table));
  }

  public static SchemaChange set(
      TableDescriptor view, Ddl.AlterAction.SetViewOptions set, DdlContext context) {
    if (!view.isView()) {
      throw new SqlException(
          SqlState.INVALID_PARAMETER_VALUE, "\"" + view.name() + "\" has no options of a view");
    }
    TableProperties properties = view.properties();
    for (Map.Entry<RowSecurity.Option, Boolean> each : set.switches().entrySet()) {
      properties =
          properties.withSecurity(properties.security().with(each.getKey(), each.getValue()));
    }
    TableProperties.CheckOption check = set.checkOption();
    properties = check == null ? properties : properties.withCheckOption(check);
    OptionList old = view.properties().viewOptions();
    Map<String, String> written = set.written().options();
    TableDescriptor changed =
        view.withProperties(
            properties.withViewOptions(
                set.written().reset() ? old.without(written.keySet()) : old.with(written)));
    if (set.checkOption() != null) {
      requireCheckable(changed, context.catalog());
    }
    return context.store(changed);
  }

  /// Removes the policy and its comment from the table.
  public static TableDescriptor without(Policy policy, TableDescriptor table) {
    TableProperties old = table.properties();
    return table.withProperties(
        old.withSecurity(old.security().without(policy))
            .withComments(
                old.comments()
                    .with(ObjectComments.Target.named(COMMENT_KIND, policy.name()), null)));
  }

  /// Removes the role from all policies of the database, for DROP OWNED.
  public static CatalogSnapshot withoutRole(long roleId, long databaseId, CatalogSnapshot catalog) {
    CatalogSnapshot result = catalog;
    for (TableDescriptor table : catalog.tables(databaseId)) {
      RowSecurity security = table.properties().security();
      if (security.mentions(roleId)) {
        result =
            result.with(
                security
                    .keepingRoles(id -> id != roleId)
                    .on(table)
                    .withVersion(table.version() + 1));
      }
    }
    return result;
  }

  /// @throws SqlException 42704 if the table has no policy of this name
  public static Policy existing(String name, TableDescriptor table) {
    return table
        .properties()
        .security()
        .policy(name)
        .orElseThrow(() ->
            new SqlException(
                SqlState.UNDEFINED_OBJECT,
                "policy \"%s\" for table \"%s\" does not exist".formatted(name, table.name())));
  }

  private static TableDescriptor table(Relation relation) {
    if (relation instanceof TableDescriptor table && table.kind() == TableDescriptor.Kind.TABLE) {
      return table;
    }
    throw new SqlException(
        SqlState.WRONG_OBJECT_TYPE, "\"" + relation.name() + "\" is not a table");
  }

  private static SchemaChange skipped(String what, DdlContext context) {
    return SchemaChange.nothing(context.catalog(), "00000", what + " does not exist, skipping");
  }

  private SchemaChange create(PolicyStatement.Create create) {
    requireFitting(
        create.command(), create.clauses(), "WITH CHECK cannot be applied to SELECT or DELETE");
    requireFree(create.name());
    Policy blank =
        new Policy(
            context.newId().getAsLong(),
            create.name(),
            create.command(),
            create.permissive(),
            List.of(Privilege.PUBLIC),
            null,
            null);
    return store(blank, create.clauses());
  }

  private SchemaChange alter(PolicyStatement.Alter alter) {
    Policy policy = existing(alter.name(), table);
    requireFitting(
        policy.command(), alter.clauses(), "only USING expression allowed for SELECT, DELETE");
    return store(policy, alter.clauses());
  }

  private SchemaChange rename(PolicyStatement.Rename rename) {
    requireFree(rename.newName());
    Policy renamed = existing(rename.name(), table).withName(rename.newName());
    return context.store(
        security
            .with(renamed)
            .on(table)
            .withCommentMoved(COMMENT_KIND, rename.name(), rename.newName()));
  }

  private SchemaChange drop(PolicyStatement.Drop drop) {
    return drop.ifExists() && security.policy(drop.name()).isEmpty()
        ? skipped("policy \"%s\" for relation \"%s\"".formatted(drop.name(), drop.table()), context)
        : context.store(without(existing(drop.name(), table), table));
  }

  private void requireFree(String name) {
    if (security.policy(name).isPresent()) {
      throw new SqlException(
          SqlState.DUPLICATE_OBJECT,
          "policy \"%s\" for table \"%s\" already exists".formatted(name, table.name()));
    }
  }

  private static void requireFitting(
      Policy.Command command, PolicyStatement.Clauses clauses, String withoutNewRows) {
    if (clauses.checkSql() != null
        && (command == Policy.Command.SELECT || command == Policy.Command.DELETE)) {
      throw new SqlException(SqlState.SYNTAX_ERROR, withoutNewRows);
    }
    if (clauses.usingSql() != null && command == Policy.Command.INSERT) {
      throw new SqlException(
          SqlState.SYNTAX_ERROR, "only WITH CHECK expression allowed for INSERT");
    }
  }

  private SchemaChange store(Policy old, PolicyStatement.Clauses clauses) {
    Policy policy = clauses.roles().isEmpty() ? old : old.withRoles(roleIds(clauses.roles()));
    String using = clauses.usingSql();
    String check = clauses.checkSql();
    policy = using == null ? policy : policy.withUsing(stored(using));
    policy = check == null ? policy : policy.withCheck(stored(check));
    SchemaChange change = context.store(security.with(policy).on(table));
    return clauses.roles().size() > 1 && policy.roleIds().contains(Privilege.PUBLIC)
        ? change.with(
            new SchemaChange.Notice("01000", "ignoring specified roles other than PUBLIC"))
        : change;
  }

  private String stored(String condition) {
    return context
        .deparser()
        .stored(new Definition(table, Definition.Kind.POLICY_USING, 0, condition));
  }

  private List<Long> roleIds(List<SqlIdentifier> names) {
    return names.stream().anyMatch(it -> it.getSimple().equals("public"))
        ? List.of(Privilege.PUBLIC)
        : names.stream().map(it -> context.role(context.roleName(it)).id()).distinct().toList();
  }

  /// Refuses a WITH CHECK OPTION that would check nothing.
  public static void requireCheckable(TableDescriptor view, CatalogSnapshot catalog) {
    if (view.properties().checkOption() != TableProperties.CheckOption.NONE
        && !SimpleView.isUpdatable(view, catalog)) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "WITH CHECK OPTION is supported only on automatically updatable views");
    }
  }
}
