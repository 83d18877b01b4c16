package io.massifdb.sqlfrontend.plpgsql;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A statement of PL/pgSQL. Blocks and loops have numbers, by which [Exit] names them.
public sealed interface Command {
  /// A command with its line number.
  ///
  /// @param kind its name in an error's context
  record Line(int number, String kind, Command command) {}

  /// @param errorSlot the slot of SQLSTATE; SQLERRM has the next one
  record Block(
      int id, List<Variable> variables, List<Line> body, List<Handler> handlers, int errorSlot)
      implements Command {}

  /// @param states SQLSTATEs, of which one that ends in 000 is a class; OTHERS is empty
  record Handler(List<String> states, List<Line> body) {}

  /// @param element `SELECT place[i]`, if a part of the place is meant
  /// @param temporary a slot for the value of that part
  record Assign(Place place, @Nullable Sql element, int temporary, Sql value) implements Command {}

  /// IF, or CASE.
  ///
  /// @param operand of a simple CASE, which the conditions read from `temporary`
  /// @param otherwise null for a CASE without ELSE
  record Choice(
      @Nullable Sql operand, int temporary, List<Branch> branches, @Nullable List<Line> otherwise)
      implements Command {}

  record Branch(Sql condition, List<Line> body) {}

  /// @param mayCommit the body has a statement that may end the transaction
  record Loop(int id, Iteration turns, List<Line> body, boolean mayCommit) implements Command {}

  /// The values or condition that a loop iterates over.
  sealed interface Iteration {
    /// @param condition null for an unconditional loop
    record While(@Nullable Sql condition) implements Iteration {}

    record Integers(int slot, boolean reverse, Sql from, Sql to, @Nullable Sql step)
        implements Iteration {}

    record Rows(List<Place> targets, Query query) implements Iteration {}

    record CursorRows(int slot, Open open) implements Iteration {}

    record Elements(List<Place> targets, int slice, Sql array) implements Iteration {}
  }

  /// A statement as it is written, or as EXECUTE computes it.
  ///
  /// @param dynamic the SQL is an expression that gives the statement
  record Query(Sql sql, boolean dynamic, List<Sql> using) {
    public static Query of(Sql sql) {
      return new Query(sql, false, List.of());
    }
  }

  /// EXIT, or CONTINUE.
  record Exit(int target, boolean continues, @Nullable Sql condition) implements Command {}

  record Return(@Nullable Sql value) implements Command {}

  record ReturnNext(@Nullable Sql value) implements Command {}

  record ReturnQuery(Query query) implements Command {}

  /// @param level as a notice names it; ERROR for EXCEPTION
  /// @param condition a name or an SQLSTATE
  /// @param options by their names in lower case
  record Raise(
      String level,
      @Nullable String condition,
      @Nullable String format,
      List<Sql> arguments,
      List<Map.Entry<String, Sql>> options)
      implements Command {}

  /// RAISE by itself.
  record Reraise() implements Command {}

  record Assert(Sql condition, @Nullable Sql message) implements Command {}

  /// An SQL statement, or EXECUTE.
  ///
  /// @param into empty without INTO
  record Run(Query query, List<Place> into, boolean strict) implements Command {}

  record Perform(Sql query) implements Command {}

  /// CALL or DO.
  record Call(Sql statement) implements Command {}

  /// GET DIAGNOSTICS, with the items in lower case.
  record Diagnostics(boolean stacked, List<Map.Entry<Place, String>> items) implements Command {}

  /// @param arguments the values of a bound cursor's parameters
  record Open(int slot, Query query, boolean scrolls, List<Map.Entry<Variable, Sql>> arguments)
      implements Command {}

  /// FETCH, or without targets MOVE.
  ///
  /// @param computed in place of `count`
  record Fetch(int slot, String direction, long count, @Nullable Sql computed, List<Place> into)
      implements Command {}

  record Close(int slot) implements Command {}

  /// COMMIT or ROLLBACK.
  record EndTransaction(boolean commit, boolean chain) implements Command {}
}
