package io.massifdb.sqlfrontend.tree;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// A CALL as `SELECT * FROM procedure(…)`.

final class ProcedureQueries {
  private ProcedureQueries() {}

  static Statement.Query of(Expr.Call call, Expr.Call.Flag flag) {
    int at = call.position();
    Set<Expr.Call.Flag> flags = new HashSet<>(call.flags());
    flags.add(flag);
    Expr flagged =
        new Expr.Call(
            call.name(), call.arguments(), flags, call.order(), call.filter(), call.over(), at);
    return new Statement.Query(
        QueryExpr.of(
            new QueryBody.Select(
                false,
                List.of(),
                List.of(new Target(new Expr.Star(List.of(), at), null)),
                List.of(new FromItem.Functions(List.of(flagged), false, null, at)),
                null,
                List.of(),
                false,
                null,
                List.of(),
                at)));
  }
}
