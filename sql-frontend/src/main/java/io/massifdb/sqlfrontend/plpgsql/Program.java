package io.massifdb.sqlfrontend.plpgsql;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.sqlfrontend.bind.context.Variables;
import io.massifdb.sqlfrontend.parser.SqlParser;
import java.util.List;
import java.util.regex.Pattern;

/// A parsed body. Immutable.
///
/// @param variables by slot: the parameters, the [Heading#specials], FOUND, then the declared ones
/// @param statements all its SQL, by id
/// @param assigned the slots of the variables that its statements assign to
/// @param dynamic whether it has an EXECUTE
/// @param printsStrictParameters `#print_strict_params on`
/// @param shadowing the names of the variables that hide others
public record Program(
    List<Variable> variables,
    Command.Block body,
    int found,
    List<Sql> statements,
    List<Integer> assigned,
    boolean dynamic,
    Variables.Precedence precedence,
    boolean printsStrictParameters,
    List<String> shadowing) {
  /// PostgreSQL's RETURN reads a lone variable by itself, whatever word names it.
  private static final Pattern ONE_WORD = Pattern.compile("SELECT\\s+\\w+\\s*");

  public int sqlCount() {
    return statements.size();
  }

  /// Holds a body that a client has just sent to the rules of [SqlParser#parseNew]. A well-formed
  /// but unsupported statement fails only when it runs.
  public void checkAsNew() {
    for (Sql sql : statements) {
      if (ONE_WORD.matcher(sql.text()).matches()) {
        continue;
      }
      try {
        var _ = SqlParser.parseNew(sql.text());
      } catch (SqlException e) {
        Work.checkpoint();
        if (e.state().equals(SqlState.SYNTAX_ERROR)) {
          throw e.withPosition(0);
        }
      }
    }
  }

  /// The parts of a routine's definition that parsing its body needs.
  ///
  /// @param label the routine's name, which qualifies its parameters
  /// @param parameters their names, empty for an unnamed one
  /// @param specials further variables that the caller sets, such as NEW
  public record Heading(
      String label,
      List<String> parameters,
      List<String> specials,
      Returns returns,
      boolean returnsSet) {}

  public enum Returns {
    VALUE,
    OUTPUTS,
    VOID,
    PROCEDURE
  }
}
