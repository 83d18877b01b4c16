package io.massifdb.server.authorization;

import io.massifdb.server.schema.SchemaContext;
import io.massifdb.sqlfrontend.parser.Statement;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * States who may run each kind of statement. The switch has no default, so a new kind does not
 * compile until it has a rule. Every refusal is an SqlException with SQLSTATE 42501.
 */
public final class Authorizer {
  private Authorizer() {}

  private sealed interface Rule {}

  private enum Fixed implements Rule {
    /** The statement affects only its own session, or PostgreSQL allows it to every role. */
    ANY_ROLE,
    /** The statement runs a plan, and {@link AccessCheck} checks each run of a plan. */
    PRIVILEGES_OF_PLAN,
    /**
     * The statement decides item by item, because PostgreSQL skips a forbidden item with a warning
     * or because the items are not in the catalog.
     */
    ITEM_BY_ITEM
  }

  /** Superusers pass; every other role must pass the check. */
  private record Requires(Consumer<Requirements> check) implements Rule {}

  /**
   * Refuses a statement that the current role may not run.
   *
   * @param context the role and the catalog under which the statement will run; asked for only if
   *     the rule needs it
   */
  public static void check(Statement statement, Supplier<SchemaContext> context) {
    if (rule(statement) instanceof Requires(var check)) {
      SchemaContext current = context.get();
      if (!current.rights().isUnrestricted()) {
        check.accept(new Requirements(current));
      }
    }
  }

  private static Rule rule(Statement statement) {
    return switch (statement) {
      case Statement.Query _,
          Statement.Insert _,
          Statement.Update _,
          Statement.Delete _,
          Statement.Merge _,
          Statement.Copy _,
          Statement.Explain _,
          Statement.Execute _,
          Statement.DeclareCursor _ ->
          Fixed.PRIVILEGES_OF_PLAN;
      case Statement.Begin _,
          Statement.Commit _,
          Statement.Rollback _,
          Statement.Savepoint _,
          Statement.Release _,
          Statement.RollbackTo _,
          Statement.SetTransaction _,
          Statement.SetConstraints _,
          Statement.Reset _,
          Statement.Discard _,
          Statement.Prepare _,
          Statement.Deallocate _,
          Statement.Fetch _,
          Statement.CloseCursor _,
          Statement.Listen _,
          Statement.Notify _,
          Statement.Unlisten _ ->
          Fixed.ANY_ROLE;
      case Statement.SetVariable _, // SessionUser checks SET ROLE and SESSION AUTHORIZATION
          Statement.Show _, // SHOW JOBS lists the jobs of the role's own tables
          Statement.Analyze _,
          Statement.Grant _,
          Statement.AlterLargeObject _ ->
          Fixed.ITEM_BY_ITEM;
      case Statement.Upkeep upkeep ->
          upkeep.command().equals("CHECKPOINT")
              ? new Requires(role -> role.superuser("do CHECKPOINT"))
              : Fixed.ANY_ROLE; // the others do nothing
      case Statement.LockTable lock -> new Requires(role -> role.lock(lock));
      case Statement.Truncate truncate -> new Requires(role -> role.truncate(truncate));
      case Statement.CreateTable create ->
          new Requires(role -> role.create(create.name(), create.temporary()));
      case Statement.CreateTableAs create ->
          new Requires(role -> role.create(create.name(), create.temporary()));
      case Statement.CreateView create ->
          new Requires(role -> role.create(create.name(), create.temporary()));
      case Statement.CreateSequence create ->
          new Requires(role -> role.create(create.name(), create.temporary()));
      case Statement.CreateIndex create -> new Requires(role -> role.createIndex(create.table()));
      case Statement.Reindex reindex -> new Requires(role -> role.reindex(reindex));
      case Statement.CheckTable check ->
          new Requires(role -> check.tables().forEach(role::ownRelation));
      case Statement.CreateSchema _ -> new Requires(Requirements::createInDatabase);
      case Statement.CreateDatabase _ -> new Requires(Requirements::createDatabase);
      case Statement.RefreshMaterializedView refresh ->
          new Requires(role -> role.ownRelation(refresh.name()));
      case Statement.AlterSequence alter -> new Requires(role -> role.ownRelation(alter.name()));
      case Statement.Alter alter -> new Requires(role -> role.alter(alter));
      case Statement.Drop drop -> new Requires(role -> role.drop(drop));
      case Statement.DefineType define -> new Requires(role -> role.defineType(define.change()));
      case Statement.Comment comment -> new Requires(role -> role.comment(comment));
      case Statement.CreateRole _ -> new Requires(role -> role.manageRoles("create role"));
      case Statement.AlterRole alter -> new Requires(role -> role.alterRole(alter.name()));
      case Statement.AlterSettings alter -> new Requires(role -> role.alterSettings(alter));
      case Statement.GrantRole grant -> new Requires(role -> role.administer(grant.roles()));
      case Statement.GrantByDefault grant -> new Requires(role -> role.memberOf(grant.roles()));
      case Statement.Owned owned -> new Requires(role -> role.owned(owned));
    };
  }
}
