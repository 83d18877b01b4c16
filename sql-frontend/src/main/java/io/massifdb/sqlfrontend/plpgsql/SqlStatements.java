package io.massifdb.sqlfrontend.plpgsql;

import java.util.List;

/// Reads the statements that run SQL, up to their semicolon.
final class SqlStatements {
  private SqlStatements() {}

  /// A statement, or EXECUTE with USING, up to that word.
  static Command.Query query(Source in, String end) {
    if (!in.accept("execute")) {
      return Command.Query.of(in.statement(in.textUntil(end)));
    }
    in.dynamic = true;
    Sql text = in.expressionUntil(end, "using");
    return new Command.Query(text, true, in.accept("using") ? in.expressionsUntil(end) : List.of());
  }

  static Command.Run execute(Source in) {
    in.dynamic = true;
    Sql text = in.expressionUntil(";", "into", "using");
    List<Sql> using = List.of();
    List<Place> into = List.of();
    boolean strict = false;
    while (!in.at(";")) {
      if (into.isEmpty() && in.accept("into")) {
        strict = in.accept("strict");
        into = in.targets();
      } else if (using.isEmpty() && in.accept("using")) {
        using = in.expressionsUntil(";", "into");
      } else {
        throw in.unexpected();
      }
    }
    return new Command.Run(new Command.Query(text, true, using), into, strict);
  }

  /// Any statement of SQL. Its INTO clause may stand anywhere, and is taken out.
  static Command.Run plain(Source in) {
    StringBuilder text = new StringBuilder();
    int start = in.peek(0).start;
    boolean creates = in.at("create");
    boolean imports = in.at("import");
    List<Place> into = List.of();
    boolean strict = false;
    for (int depth = 0; !in.at(";") || (creates && depth > 0); ) {
      if (in.at("into") && !imports && !in.isAt(-1, "insert", "merge", ".")) {
        if (!into.isEmpty()) {
          throw in.near("INTO specified more than once");
        }
        text.append(in.textSince(start)).append(' ');
        in.next();
        strict = in.accept("strict");
        into = in.targets();
        start = in.peek(0).start;
      } else {
        // The body of a routine in SQL has semicolons.
        depth +=
            in.at("(", "case") || (in.at("atomic") && in.isAt(-1, "begin"))
                ? 1
                : in.at(")", "end") ? -1 : 0;
        in.next();
      }
    }
    text.append(in.textSince(start));
    return new Command.Run(
        Command.Query.of(in.statement(text.toString().stripTrailing())), into, strict);
  }
}
