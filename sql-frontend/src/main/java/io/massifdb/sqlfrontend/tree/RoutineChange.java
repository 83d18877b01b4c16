package io.massifdb.sqlfrontend.tree;

import io.massifdb.catalog.routine.RoutineBody;
import io.massifdb.catalog.routine.RoutineParameter;
import io.massifdb.expression.type.SqlType;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.apache.calcite.sql.SqlIdentifier;
import org.jspecify.annotations.Nullable;

/// A statement that defines or changes functions, procedures, aggregates or operators.
public sealed interface RoutineChange {
  /// The command tag.
  String tag();

  /// The word by which a statement names routines.
  enum Word {
    FUNCTION,
    PROCEDURE,
    AGGREGATE,
    OPERATOR,
    ROUTINE;

    public String lowerCase() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /// @param column of `table.column%TYPE`, which then stands in place of the type; else empty
  record TypeName(SqlType type, List<String> column) {}

  /// @param name empty if it has none
  /// @param mode null if none is written
  record Parameter(
      String name,
      RoutineParameter.@Nullable Mode mode,
      TypeName type,
      @Nullable String defaultSql) {}

  /// An existing routine.
  ///
  /// @param parameters null without parentheses: the name must be unique then
  record Name(Word word, SqlIdentifier name, @Nullable List<Parameter> parameters) {}

  /// A SET or RESET clause.
  ///
  /// @param name null for RESET ALL
  /// @param values null for RESET and DEFAULT; empty for FROM CURRENT
  record Setting(@Nullable String name, @Nullable List<String> values) {}

  /// @param values by `volatility`, `strict`, `security`, `leakproof`, `parallel`, `cost`, `rows`
  record Options(Map<String, String> values, List<Setting> settings) {}

  /// @param parameters with the columns of RETURNS TABLE
  /// @param result null without RETURNS, and with RETURNS TABLE
  record Create(
      Word word,
      boolean orReplace,
      SqlIdentifier name,
      List<Parameter> parameters,
      @Nullable TypeName result,
      boolean returnsSet,
      RoutineBody body,
      Options options)
      implements RoutineChange {
    @Override
    public String tag() {
      return "CREATE " + word;
    }
  }

  /// @param functions by `sfunc`, `finalfunc` and `combinefunc`
  /// @param values `initcond`, `parallel` and `finalfunc_extra`
  record CreateAggregate(
      boolean orReplace,
      SqlIdentifier name,
      List<Parameter> parameters,
      @Nullable TypeName state,
      Map<String, SqlIdentifier> functions,
      Map<String, String> values)
      implements RoutineChange {
    @Override
    public String tag() {
      return "CREATE AGGREGATE";
    }
  }

  /// @param operator with the types of its operands
  record CreateOperator(Name operator, SqlIdentifier function) implements RoutineChange {
    @Override
    public String tag() {
      return "CREATE OPERATOR";
    }
  }

  sealed interface Alter extends RoutineChange {
    Name routine();

    @Override
    default String tag() {
      return "ALTER " + routine().word();
    }
  }

  record SetOptions(Name routine, Options options) implements Alter {}

  record Rename(Name routine, String newName) implements Alter {}

  record SetSchema(Name routine, SqlIdentifier schema) implements Alter {}

  record SetOwner(Name routine, SqlIdentifier owner) implements Alter {}

  record Drop(List<Name> routines, boolean ifExists, boolean cascade) implements RoutineChange {
    @Override
    public String tag() {
      return "DROP " + routines.getFirst().word();
    }
  }

  record Comment(Name routine, @Nullable String text) implements RoutineChange {
    @Override
    public String tag() {
      return "COMMENT";
    }
  }

  /// @param routines the objects of the grant
  record Grant(Ddl.Grant grant, List<Name> routines) implements RoutineChange {
    @Override
    public String tag() {
      return grant.revoke() ? "REVOKE" : "GRANT";
    }
  }
}
