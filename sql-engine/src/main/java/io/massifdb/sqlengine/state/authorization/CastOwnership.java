package io.massifdb.sqlengine.state.authorization;

import io.massifdb.ddl.DdlContext;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.sqlfrontend.tree.TypeChange;

/// A cast belongs to the owners of its two types. Built-in types belong to superusers.
record CastOwnership(DdlContext context) {
  void create(TypeChange.CreateCast create) {
    SqlType source = context.resolve(create.source());
    SqlType target = context.resolve(create.target());
    ownEither(source, target);
    TypeUsage.require(source, context);
    TypeUsage.require(target, context);
  }

  /// A cast that does not exist passes, so that the statement can report it or honor IF EXISTS.
  void drop(TypeChange.DropCast drop) {
    SqlType source = context.resolve(drop.source());
    SqlType target = context.resolve(drop.target());
    if (context.database().casts().find(source, target) != null) {
      ownEither(source, target);
    }
  }

  void comment(SqlType source, SqlType target) {
    ownEither(context.resolve(source), context.resolve(target));
  }

  private void ownEither(SqlType source, SqlType target) {
    if (!owns(source) && !owns(target)) {
      throw Authorizer.refusal(
          "must be owner of type " + source.displayName() + " or type " + target.displayName());
    }
  }

  private boolean owns(SqlType type) {
    return (type.kind() == TypeKind.ENUM || type.range() != null || type.row() != null)
        && context.catalog().types(context.databaseId()).stream()
            .anyMatch(it -> it.id() == type.catalogOid() && context.rights().owns(it.owner()));
  }
}
