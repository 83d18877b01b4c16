package io.massifdb.sqlfrontend.parser;

import static io.massifdb.sqlfrontend.parser.StatementParser.requireNoConflict;
import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.*;

import io.massifdb.catalog.name.CatalogTypes;
import io.massifdb.expression.ignored.Ignored;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.lexer.SqlToken;
import io.massifdb.sqlfrontend.parser.generated.ParseException;
import io.massifdb.sqlfrontend.tree.Ddl;
import io.massifdb.sqlfrontend.tree.Ddl.SequenceOptions;
import io.massifdb.sqlfrontend.tree.Statement;
import java.util.Objects;
import org.apache.calcite.sql.SqlIdentifier;
import org.jspecify.annotations.Nullable;

/// CREATE and ALTER SEQUENCE.
final class SequenceParser {
  private final StatementParser statements;
  private final QueryParser in;

  private @Nullable SqlType type;
  private @Nullable Long start;
  private @Nullable Long increment;
  private @Nullable Long minimum;
  private @Nullable Long maximum;
  private @Nullable Long cache;
  private @Nullable Boolean cycle;
  private @Nullable Boolean logged;
  private @Nullable SqlIdentifier ownedBy;
  private @Nullable SqlIdentifier sequenceName;
  private boolean noMinimum;
  private boolean noMaximum;
  private boolean restart;
  private @Nullable Long restartWith;

  SequenceParser(StatementParser statements) {
    this.statements = statements;
    this.in = statements.in;
  }

  Statement create(boolean temporary, boolean unlogged) throws ParseException {
    in.expect("sequence");
    boolean ifNotExists = statements.ifNotExists();
    SqlIdentifier name = statements.name();
    return new Ddl.CreateSequence(name, temporary, unlogged, ifNotExists, ownOptions());
  }

  /// The options of a statement that names the sequence itself, and not an identity column.
  SequenceOptions ownOptions() throws ParseException {
    SqlToken first = in.peek(1);
    SequenceOptions options = options();
    if (sequenceName != null || logged != null) {
      throw in.invalid(
          "invalid sequence option " + (logged == null ? "SEQUENCE NAME" : "LOGGED or UNLOGGED"),
          first);
    }
    return options;
  }

  SequenceOptions options() throws ParseException {
    while (option()) {
      // Everything happens in the condition.
    }
    if ((noMinimum && minimum != null) || (noMaximum && maximum != null)) {
      throw StatementParser.conflictingOptions();
    }
    return new SequenceOptions(
        type,
        start,
        increment,
        minimum,
        maximum,
        cache,
        cycle,
        ownedBy,
        restart,
        restartWith,
        noMinimum,
        noMaximum,
        sequenceName);
  }

  private boolean option() throws ParseException {
    if (in.accept(AS)) {
      type = requireNoConflict(type, CatalogTypes.asBuiltIn(TypeNames.read(in).type()));
    } else if (in.accept("start")) {
      in.accept(WITH);
      start = requireNoConflict(start, statements.integer());
    } else if (in.accept("increment")) {
      in.accept("by");
      increment = requireNoConflict(increment, statements.integer());
    } else if (in.accept("minvalue")) {
      minimum = requireNoConflict(minimum, statements.integer());
    } else if (in.accept("maxvalue")) {
      maximum = requireNoConflict(maximum, statements.integer());
    } else if (in.accept("cache")) {
      cache = requireNoConflict(cache, statements.integer());
    } else if (in.accept("cycle")) {
      cycle = requireNoConflict(cycle, true);
    } else if (in.accept("no")) {
      if (in.accept("cycle")) {
        cycle = requireNoConflict(cycle, false);
      } else if (in.accept("minvalue")) {
        noMinimum = true;
      } else {
        in.expect("maxvalue");
        noMaximum = true;
      }
    } else if (in.accept("owned")) {
      in.expect("by");
      ownedBy = name(ownedBy);
    } else if (in.accept("sequence")) {
      in.expect("name");
      sequenceName = name(sequenceName);
    } else if (in.word(1, "logged") || in.word(1, "unlogged")) {
      logged = requireNoConflict(logged, in.next().is("logged"));
      if (!logged) {
        statements.ignored.add(Ignored.UNLOGGED.of("UNLOGGED"));
      }
    } else if (in.accept("restart")) {
      restart();
    } else {
      return false;
    }
    return true;
  }

  private SqlIdentifier name(@Nullable SqlIdentifier earlier) throws ParseException {
    SqlIdentifier name = statements.name();
    if (earlier != null && !earlier.names.equals(name.names)) {
      throw StatementParser.conflictingOptions();
    }
    return name;
  }

  private void restart() {
    boolean hasValue = in.accept(WITH) || in.at(ICONST) || in.at(MINUS) || in.at(QueryParser.PLUS);
    Long value = hasValue ? Long.valueOf(statements.integer()) : null;
    if (restart && !Objects.equals(restartWith, value)) {
      throw StatementParser.conflictingOptions();
    }
    restart = true;
    restartWith = value;
  }
}
