package io.massifdb.ddl.type;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.descriptor.TypeDescriptor;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.datatype.Casts;
import io.massifdb.expression.datatype.UserCasts;
import io.massifdb.expression.datatype.UserCasts.UserCast;
import io.massifdb.expression.registry.FunctionLibrary;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.sqlfrontend.tree.TypeChange;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;

/// Implements CREATE CAST and DROP CAST.
public final class CastDefinitions {
  private CastDefinitions() {}

  /// @param functionId finds and checks the function; 0 for WITH INOUT
  public static SchemaChange create(
      TypeChange.CreateCast create, LongSupplier functionId, DdlContext context) {
    SqlType source = context.resolve(create.source());
    SqlType target = context.resolve(create.target());
    requireConcrete("source", source);
    requireConcrete("target", target);
    long function = functionId.getAsLong();
    if (source.oid() == target.oid()) {
      throw new SqlException(
          SqlState.INVALID_OBJECT_DEFINITION, "source data type and target data type are the same");
    }
    UserCasts casts = context.database().casts();
    if (Casts.listed(source, target) != null
        || FunctionLibrary.cast(source, target) != null
        || casts.find(source, target) != null) {
      throw new SqlException(SqlState.DUPLICATE_OBJECT, named(source, target) + " already exists");
    }
    if (function == 0 && !isString(source) && !isString(target)) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "CREATE CAST WITH INOUT is supported from and to string types only");
    }
    List<UserCast> all = new ArrayList<>(casts.casts());
    long id = TypeDefinitions.newOid(context);
    all.add(new UserCast(id, source.oid(), target.oid(), create.context(), function));
    SchemaChange change = with(all, context);
    if (function != 0) {
      CastUses.requireNoEffect(id, change.catalog(), context);
    }
    return change;
  }

  private static void requireConcrete(String end, SqlType type) {
    if (type.kind() == TypeKind.UNKNOWN || (type.kind().category() == 'P' && type.user() == null)) {
      throw new SqlException(
          SqlState.WRONG_OBJECT_TYPE,
          end + " data type " + type.displayName() + " is a pseudo-type");
    }
  }

  public static SchemaChange drop(TypeChange.DropCast drop, DdlContext context) {
    SqlType source = context.resolve(drop.source());
    SqlType target = context.resolve(drop.target());
    UserCasts casts = context.database().casts();
    UserCast found = casts.find(source, target);
    if (found == null) {
      String text = named(source, target) + " does not exist";
      if (drop.ifExists()) {
        return SchemaChange.nothing(context.catalog(), "00000", text + ", skipping");
      }
      throw new SqlException(SqlState.UNDEFINED_OBJECT, text);
    }
    if (found.functionId() != 0) {
      CastUses.requireUnused(found.id(), named(source, target), context);
    }
    return with(casts.casts().stream().filter(cast -> !cast.equals(found)).toList(), context);
  }

  /// Returns the casts from and to a type.
  public static List<UserCast> of(TypeDescriptor type, CatalogSnapshot catalog) {
    return catalog.database(type.databaseId()).map(DatabaseDescriptor::casts).stream()
        .flatMap(casts -> casts.casts().stream())
        .filter(cast -> cast.source() == type.id() || cast.target() == type.id())
        .toList();
  }

  /// Removes the casts from and to a dropped type.
  public static CatalogSnapshot without(TypeDescriptor type, CatalogSnapshot catalog) {
    List<UserCast> gone = of(type, catalog);
    DatabaseDescriptor database = catalog.database(type.databaseId()).orElse(null);
    if (gone.isEmpty() || database == null) {
      return catalog;
    }
    List<UserCast> rest = new ArrayList<>(database.casts().casts());
    rest.removeAll(gone);
    return catalog.with(database.withCasts(new UserCasts(rest)));
  }

  private static SchemaChange with(List<UserCast> casts, DdlContext context) {
    return SchemaChange.of(
        context.catalog().with(context.database().withCasts(new UserCasts(casts))));
  }

  private static boolean isString(SqlType type) {
    return type.kind().category() == 'S';
  }

  public static String named(SqlType source, SqlType target) {
    return "cast from type " + source.displayName() + " to type " + target.displayName();
  }
}
