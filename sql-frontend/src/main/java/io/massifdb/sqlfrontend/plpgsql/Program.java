package io.massifdb.sqlfrontend.plpgsql;

import io.massifdb.sqlfrontend.bind.context.Variables;
import java.util.List;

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
  public int sqlCount() {
    return statements.size();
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
