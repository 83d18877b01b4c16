package io.massifdb.sqlfrontend.tree;

import io.massifdb.expression.datatype.Casts;
import io.massifdb.expression.type.RowType;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.tree.Ddl.TableConstraint;
import java.util.List;
import java.util.Map;
import org.apache.calcite.sql.SqlIdentifier;
import org.jspecify.annotations.Nullable;

/// CREATE, ALTER and DROP of types and domains.
public sealed interface TypeChange {
  record CreateEnum(SqlIdentifier name, List<String> labels) implements TypeChange {}

  record CreateComposite(SqlIdentifier name, RowType fields) implements TypeChange {}

  /// CREATE TYPE ... AS RANGE.
  ///
  /// @param hasDifference whether `subtype_diff` is given
  record CreateRange(
      SqlIdentifier name,
      SqlType subtype,
      @Nullable SqlIdentifier collation,
      @Nullable SqlIdentifier multirangeName,
      @Nullable String operatorClass,
      boolean hasDifference)
      implements TypeChange {}

  /// @param options by their names in lower case; `from` for the collation that is copied
  record CreateCollation(SqlIdentifier name, boolean ifNotExists, Map<String, String> options)
      implements TypeChange {}

  /// RENAME TO or SET SCHEMA.
  record AlterCollation(
      SqlIdentifier name, @Nullable SqlIdentifier newName, @Nullable SqlIdentifier newSchema)
      implements TypeChange {}

  /// ALTER COLLATION ... REFRESH VERSION, or ALTER DATABASE ... REFRESH COLLATION VERSION.
  record RefreshCollations(SqlIdentifier name, boolean ofDatabase) implements TypeChange {}

  record SetCollationOwner(SqlIdentifier name, SqlIdentifier owner) implements TypeChange {}

  record DropCollations(List<SqlIdentifier> names, boolean ifExists, boolean cascade)
      implements TypeChange {}

  record CreateDomain(
      SqlIdentifier name,
      SqlType base,
      boolean notNull,
      @Nullable SqlIdentifier notNullName,
      Statement.@Nullable Expression defaultValue,
      List<TableConstraint.Check> checks)
      implements TypeChange {}

  /// ALTER TYPE ... ADD VALUE.
  ///
  /// @param neighbour the label that BEFORE or AFTER names; null for the end
  record AddLabel(
      SqlIdentifier name,
      String label,
      boolean ifNotExists,
      @Nullable String neighbour,
      boolean before)
      implements TypeChange {}

  record RenameLabel(SqlIdentifier name, String label, String newLabel) implements TypeChange {}

  /// ALTER TYPE ... ADD, DROP, ALTER and RENAME ATTRIBUTE.
  record AlterFields(SqlIdentifier name, List<FieldChange> changes) implements TypeChange {}

  record RenameDomainCheck(SqlIdentifier name, String constraint, String newName)
      implements TypeChange {}

  record ValidateDomainCheck(SqlIdentifier name, String constraint) implements TypeChange {}

  record Rename(SqlIdentifier name, boolean domain, String newName) implements TypeChange {}

  record SetSchema(SqlIdentifier name, boolean domain, SqlIdentifier schema)
      implements TypeChange {}

  record SetOwner(SqlIdentifier name, boolean domain, SqlIdentifier owner) implements TypeChange {}

  /// ALTER DOMAIN ... SET or DROP DEFAULT.
  record SetDomainDefault(SqlIdentifier name, Statement.@Nullable Expression value)
      implements TypeChange {}

  /// ALTER DOMAIN ... SET, ADD or DROP NOT NULL.
  ///
  /// @param constraint the name that ADD CONSTRAINT gives
  record SetDomainNotNull(SqlIdentifier name, boolean notNull, @Nullable SqlIdentifier constraint)
      implements TypeChange {}

  record AddDomainCheck(SqlIdentifier name, TableConstraint.Check check, boolean notValid)
      implements TypeChange {}

  record DropDomainCheck(SqlIdentifier name, String constraint, boolean ifExists)
      implements TypeChange {}

  /// @param function null for WITH INOUT, which converts by the text of the value
  record CreateCast(
      SqlType source, SqlType target, Casts.Context context, RoutineChange.@Nullable Name function)
      implements TypeChange {}

  record DropCast(SqlType source, SqlType target, boolean ifExists) implements TypeChange {}

  record Drop(List<SqlIdentifier> names, boolean domain, boolean ifExists, boolean cascade)
      implements TypeChange {}

  /// The command tag.
  default String tag() {
    return switch (this) {
      case CreateEnum _, CreateComposite _, CreateRange _ -> "CREATE TYPE";
      case AddLabel _, RenameLabel _, AlterFields _ -> "ALTER TYPE";
      case Rename it -> it.domain() ? "ALTER DOMAIN" : "ALTER TYPE";
      case SetSchema it -> it.domain() ? "ALTER DOMAIN" : "ALTER TYPE";
      case SetOwner it -> it.domain() ? "ALTER DOMAIN" : "ALTER TYPE";
      case Drop it -> it.domain() ? "DROP DOMAIN" : "DROP TYPE";
      case CreateDomain _ -> "CREATE DOMAIN";
      case SetDomainDefault _, SetDomainNotNull _, AddDomainCheck _ -> "ALTER DOMAIN";
      case DropDomainCheck _, RenameDomainCheck _, ValidateDomainCheck _ -> "ALTER DOMAIN";
      case CreateCollation _ -> "CREATE COLLATION";
      case AlterCollation _, SetCollationOwner _ -> "ALTER COLLATION";
      case RefreshCollations it -> it.ofDatabase() ? "ALTER DATABASE" : "ALTER COLLATION";
      case DropCollations _ -> "DROP COLLATION";
      case CreateCast _ -> "CREATE CAST";
      case DropCast _ -> "DROP CAST";
    };
  }
}
