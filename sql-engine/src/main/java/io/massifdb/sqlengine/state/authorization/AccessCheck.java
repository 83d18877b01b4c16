package io.massifdb.sqlengine.state.authorization;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.Owner;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.catalog.descriptor.SequenceDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.TypeDescriptor;
import io.massifdb.catalog.name.CatalogNames;
import io.massifdb.catalog.privilege.Rights;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.sqlfrontend.bind.result.Access;
import java.util.List;

/// Checks that a user has the privileges that a plan needs. All users share plans, so every use of
/// a plan is checked, against the transaction's catalog.
public final class AccessCheck {
  private AccessCheck() {}

  /// Throws 42501 for the first access that the user lacks the privilege for.
  ///
  /// @param catalog the catalog that the statement sees
  /// @param now the current catalog, which differs if the statement reads the past
  public static void require(
      List<Access> accesses, CatalogSnapshot catalog, CatalogSnapshot now, Rights user) {
    for (Access access : accesses) {
      switch (access) {
        case Access.OnSchema(long schemaId) ->
            now.schema(schemaId)
                .or(() -> catalog.schema(schemaId))
                .ifPresent(schema -> requireUsage(schema, user));
        case Access.OnFunction it -> user.requireToCall(it.function());
        case Access.OnPolicies _ -> {} // the plan itself applies the policies
        case Access.LargeObjectWrite _, Access.WithoutIdentity _ -> {} // these are no privileges
        case Access.InPast _ -> {} // the caller checks these under their own catalog
        case Access.OnRelation onRelation -> requireOne(onRelation, catalog, now, user);
      }
    }
  }

  /// Refuses a plan that policies restrict, as `row_security = off` asks.
  public static void requireAllRows(List<Access> accesses) {
    for (Access access : accesses) {
      if (access instanceof Access.OnPolicies it && it.apply()) {
        throw Authorizer.refusal(
            "query would be affected by row-level security policy for table \""
                + it.tableName()
                + "\"");
      }
    }
  }

  /// Refuses a plan that uses a temporary schema other than `ownSchema`.
  public static void requireOwnTemporary(
      List<Access> accesses, CatalogSnapshot catalog, String ownSchema, Rights user) {
    long checked = 0;
    for (Access access : accesses) {
      if (access instanceof Access.OnRelation it && it.relationId() != checked) {
        checked = it.relationId();
        catalog
            .relation(checked)
            .ifPresent(relation -> requireOwnTemporary(relation, catalog, ownSchema, user));
      }
    }
  }

  /// Refuses a relation in a temporary schema other than `ownSchema`.
  public static void requireOwnTemporary(
      Relation relation, CatalogSnapshot catalog, String ownSchema, Rights user) {
    String schema = catalog.schema(relation.schemaId()).map(SchemaDescriptor::name).orElse("");
    if (CatalogNames.isTemporary(schema) && !schema.equals(ownSchema)) {
      throw user.isUnrestricted()
          ? new SqlException(
              SqlState.FEATURE_NOT_SUPPORTED, "cannot access temporary tables of other sessions")
          : Rights.denied("schema", schema);
    }
  }

  private static void requireUsage(SchemaDescriptor schema, Rights user) {
    if (!user.mayUse(schema)) {
      throw Rights.denied("schema", schema.name());
    }
  }

  private static void requireOne(
      Access.OnRelation access, CatalogSnapshot catalog, CatalogSnapshot now, Rights user) {
    Owner owner = access.owner();
    if (owner == null && user.isUnrestricted() && now == catalog) {
      return;
    }
    Relation relation = catalog.relation(access.relationId()).orElse(null);
    if (relation == null) {
      return;
    }
    if (!may(access, relation, owner == null ? user : user.ofViewOwner(owner))) {
      SqlException denied = Rights.denied(relation.kindName(), relation.name());
      if (!user.isOpen(relation)) {
        throw denied.withDetail(
            "It was dropped or redefined since, so only its owner may use it as it was.");
      }
      throw user.isHistoryOpen(relation) ? denied : Rights.withHistoryHint(denied);
    }
    long schemaId = user.governing(relation).schemaId();
    if (owner == null && schemaId != relation.schemaId()) {
      now.schema(schemaId).ifPresent(schema -> requireUsage(schema, user));
    }
  }

  private static boolean may(Access.OnRelation access, Relation relation, Rights rights) {
    String privilege = access.privilege();
    return switch (relation) {
      case TableDescriptor table ->
          switch (access.columnId()) {
            case 0 -> rights.may(privilege, table);
            case Access.ANY_COLUMN -> rights.mayOnAnyColumn(privilege, table);
            default -> rights.mayOnColumn(privilege, table, access.columnId());
          };
      case SequenceDescriptor sequence -> rights.may(privilege, sequence);
      case RoutineDescriptor routine -> rights.may(privilege, routine);
      case TypeDescriptor _ -> true;
    };
  }
}
