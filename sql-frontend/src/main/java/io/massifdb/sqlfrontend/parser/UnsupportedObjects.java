package io.massifdb.sqlfrontend.parser;

import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.EOF;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.ignored.Ignored;
import io.massifdb.sqlfrontend.parser.generated.ParseException;
import io.massifdb.sqlfrontend.tree.Statement;
import io.massifdb.sqlfrontend.tree.Utility;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// CREATE, ALTER and DROP of the kinds of object that MassifDB does not have. They fail with 0A000
/// and a hint, unless leaving them out changes no result.
final class UnsupportedObjects {
  private record Kind(String words, @Nullable String hint) {}

  private static final String NO_WRAPPERS =
      "MassifDB has no foreign data wrappers. Load the data with COPY.";

  private static final List<Kind> REFUSED =
      List.of(
          new Kind("rule", "Use a trigger, or a view with an INSTEAD OF trigger."),
          new Kind("foreign data wrapper", NO_WRAPPERS),
          new Kind("foreign table", NO_WRAPPERS),
          new Kind("server", NO_WRAPPERS),
          new Kind("language", "Routines are written in SQL or PL/pgSQL."),
          new Kind("tablespace", "Place data with CONFIGURE ZONE."),
          new Kind("assertion", "Use a constraint trigger."),
          new Kind("access method", null),
          new Kind("operator class", null),
          new Kind("operator family", null),
          new Kind("conversion", null),
          new Kind("transform", null));

  private static final List<String> MODIFIERS =
      List.of("or", "replace", "trusted", "procedural", "default");

  private final StatementParser statements;
  private final QueryParser in;
  private final String verb;
  private int kindAt = 2;

  private UnsupportedObjects(StatementParser statements) {
    this.statements = statements;
    this.in = statements.in;
    this.verb = in.peek(1).value;
    while (MODIFIERS.stream().anyMatch(word -> in.word(kindAt, word))) {
      kindAt++;
    }
  }

  /// Null, with nothing read, if the statement is about something else.
  static @Nullable Statement read(StatementParser statements) throws ParseException {
    QueryParser in = statements.in;
    return in.word(1, "create") || in.word(1, "alter") || in.word(1, "drop")
        ? new UnsupportedObjects(statements).read()
        : null;
  }

  private @Nullable Statement read() throws ParseException {
    if (isAbout("statistics")) {
      return StatisticsParser.read(statements);
    }
    if (isAbout("language plpgsql")
        && !verb.equals("drop")
        && !isAbout("language plpgsql rename")) {
      return withoutEffect("language", Ignored.LANGUAGE);
    }
    // A role may be called "mapping".
    if (isAbout("user mapping for") || isAbout("user mapping if")) {
      throw refusal(new Kind("user mapping", NO_WRAPPERS));
    }
    for (Kind kind : REFUSED) {
      if (isAbout(kind.words())) {
        throw refusal(kind);
      }
    }
    return null;
  }

  private boolean isAbout(String words) {
    int at = kindAt;
    for (String word : words.split(" ")) {
      if (!in.word(at++, word)) {
        return false;
      }
    }
    return true;
  }

  private Statement withoutEffect(String kind, Ignored reason) {
    while (!in.at(EOF)) {
      in.next();
    }
    statements.ignored.add(reason.of(command(kind)));
    return new Utility.Upkeep(command(kind));
  }

  private SqlException refusal(Kind kind) {
    return new SqlException(
            SqlState.FEATURE_NOT_SUPPORTED,
            command(kind.words()) + " is not supported",
            null,
            kind.hint())
        .withPosition(in.position(in.peek(kindAt)));
  }

  private String command(String kind) {
    return (verb + " " + kind).toUpperCase(Locale.ROOT);
  }
}
