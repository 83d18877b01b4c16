package io.massifdb.sqlfrontend.tree;

import io.massifdb.expression.datatype.Casts;
import io.massifdb.expression.type.RowType;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.tree.Statement.TableConstraint;
import java.util.List;
import java.util.Map;
import org.apache.calcite.sql.SqlIdentifier;
import org.jspecify.annotations.Nullable;

/// What CREATE, ALTER and DROP say of types and domains.
public sealed interface TypeChange {
  /// CREATE TYPE ... AS ENUM.
  record CreateEnum(SqlIdentifier name, List<String> labels) implements TypeChange {
    @Override
    public String tag() {
      return "CREATE TYPE";
    }
  }

  /// CREATE TYPE ... AS (name type, ...).
  record CreateComposite(SqlIdentifier name, RowType fields) implements TypeChange {
    @Override
    public String tag() {
      return "CREATE TYPE";
    }
  }

  /// CREATE TYPE ... AS RANGE.
  ///
  /// @param hasDifference whether `subtype_diff` is given
  record CreateRange(
      SqlIdentifier name,
      SqlType subtype,
      @Nullable String collation,
      @Nullable SqlIdentifier multirangeName,
      @Nullable String operatorClass,
      boolean hasDifference)
      implements TypeChange {
    @Override
    public String tag() {
      return "CREATE TYPE";
    }
  }

  /// @param options by their names in lower case; `from` for the collation that is copied
  record CreateCollation(SqlIdentifier name, boolean ifNotExists, Map<String, String> options)
      implements TypeChange {
    @Override
    public String tag() {
      return "CREATE COLLATION";
    }
  }

  /// RENAME TO, SET SCHEMA, or with neither REFRESH VERSION.
  record AlterCollation(
      SqlIdentifier name, @Nullable SqlIdentifier newName, @Nullable SqlIdentifier newSchema)
      implements TypeChange {
    @Override
    public String tag() {
      return "ALTER COLLATION";
    }
  }

  record SetCollationOwner(SqlIdentifier name, SqlIdentifier owner) implements TypeChange {
    @Override
    public String tag() {
      return "ALTER COLLATION";
    }
  }

  record DropCollations(List<SqlIdentifier> names, boolean ifExists, boolean cascade)
      implements TypeChange {
    @Override
    public String tag() {
      return "DROP COLLATION";
    }
  }

  record CreateDomain(
      SqlIdentifier name,
      SqlType base,
      boolean notNull,
      Statement.@Nullable Expression defaultValue,
      List<TableConstraint.Check> checks)
      implements TypeChange {
    @Override
    public String tag() {
      return "CREATE DOMAIN";
    }
  }

  /// ALTER TYPE ... ADD VALUE.
  ///
  /// @param neighbour the label that BEFORE or AFTER names; null for the end
  record AddLabel(
      SqlIdentifier name,
      String label,
      boolean ifNotExists,
      @Nullable String neighbour,
      boolean before)
      implements TypeChange {
    @Override
    public String tag() {
      return "ALTER TYPE";
    }
  }

  record RenameLabel(SqlIdentifier name, String label, String newLabel) implements TypeChange {
    @Override
    public String tag() {
      return "ALTER TYPE";
    }
  }

  /// ALTER TYPE ... ADD, DROP, ALTER and RENAME ATTRIBUTE.
  record AlterFields(SqlIdentifier name, List<FieldChange> changes) implements TypeChange {
    @Override
    public String tag() {
      return "ALTER TYPE";
    }
  }

  record RenameDomainCheck(SqlIdentifier name, String constraint, String newName)
      implements TypeChange {
    @Override
    public String tag() {
      return "ALTER DOMAIN";
    }
  }

  record ValidateDomainCheck(SqlIdentifier name, String constraint) implements TypeChange {
    @Override
    public String tag() {
      return "ALTER DOMAIN";
    }
  }

  record Rename(SqlIdentifier name, boolean domain, String newName) implements TypeChange {
    @Override
    public String tag() {
      return domain ? "ALTER DOMAIN" : "ALTER TYPE";
    }
  }

  record SetSchema(SqlIdentifier name, boolean domain, SqlIdentifier schema) implements TypeChange {
    @Override
    public String tag() {
      return domain ? "ALTER DOMAIN" : "ALTER TYPE";
    }
  }

  record SetOwner(SqlIdentifier name, boolean domain, SqlIdentifier owner) implements TypeChange {
    @Override
    public String tag() {
      return domain ? "ALTER DOMAIN" : "ALTER TYPE";
    }
  }

  /// ALTER DOMAIN ... SET or DROP DEFAULT.
  record SetDomainDefault(SqlIdentifier name, Statement.@Nullable Expression value)
      implements TypeChange {
    @Override
    public String tag() {
      return "ALTER DOMAIN";
    }
  }

  /// ALTER DOMAIN ... SET or DROP NOT NULL.
  record SetDomainNotNull(SqlIdentifier name, boolean notNull) implements TypeChange {
    @Override
    public String tag() {
      return "ALTER DOMAIN";
    }
  }

  record AddDomainCheck(SqlIdentifier name, TableConstraint.Check check, boolean notValid)
      implements TypeChange {
    @Override
    public String tag() {
      return "ALTER DOMAIN";
    }
  }

  record DropDomainCheck(SqlIdentifier name, String constraint, boolean ifExists)
      implements TypeChange {
    @Override
    public String tag() {
      return "ALTER DOMAIN";
    }
  }

  /// CREATE CAST ... WITH INOUT: a conversion by the text of the value.
  record CreateCast(SqlType source, SqlType target, Casts.Context context) implements TypeChange {
    @Override
    public String tag() {
      return "CREATE CAST";
    }
  }

  record DropCast(SqlType source, SqlType target, boolean ifExists) implements TypeChange {
    @Override
    public String tag() {
      return "DROP CAST";
    }
  }

  record Drop(List<SqlIdentifier> names, boolean domain, boolean ifExists, boolean cascade)
      implements TypeChange {
    @Override
    public String tag() {
      return domain ? "DROP DOMAIN" : "DROP TYPE";
    }
  }

  /// The command tag.
  String tag();
}
