package io.massifdb.sqlfrontend.parser;

import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.DEFAULT_;
import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.DOT;
import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.EQ;
import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.TO;

import io.massifdb.expression.PostgresVersion;
import io.massifdb.sqlfrontend.lexer.SqlToken;
import io.massifdb.sqlfrontend.tree.Ddl;
import io.massifdb.sqlfrontend.tree.Statement;
import io.massifdb.sqlfrontend.tree.Utility;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/// SET, RESET and SHOW CLUSTER SETTING, as in CockroachDB. The verb has been read.
final class ClusterSettingParser {
  private final StatementParser statements;
  private final QueryParser in;

  ClusterSettingParser(StatementParser statements) {
    this.statements = statements;
    this.in = statements.in;
  }

  static boolean follows(QueryParser in) {
    int at = in.word(1, "all") ? 2 : 1;
    return in.word(at, "cluster") && (in.word(at + 1, "setting") || in.word(at + 1, "settings"));
  }

  Statement statement(String verb) {
    if (verb.equals("show") && (in.accept("all") || in.word(2, "settings"))) {
      in.expect("cluster");
      in.expect("settings");
      return new Utility.ClusterSettingStatement.Show(null);
    }
    in.expect("cluster");
    in.expect("setting");
    String name = name();
    if (verb.equals("show")) {
      return new Utility.ClusterSettingStatement.Show(name);
    }
    if (verb.equals("reset")) {
      return set(name, null);
    }
    if (!in.accept(TO)) {
      in.expect(EQ);
    }
    return set(name, in.accept(DEFAULT_) ? null : statements.optionValue());
  }

  private static Statement set(String name, @Nullable String value) {
    return name.equals(PostgresVersion.SETTING.name())
        ? new Ddl.SetPostgresVersion(value)
        : new Utility.ClusterSettingStatement.Set(name, value);
  }

  /// Reads a setting's name, whose parts may be reserved words.
  private String name() {
    StringJoiner name = new StringJoiner(".");
    do {
      SqlToken part = in.next();
      if (part.value.isEmpty() || !Character.isLetter(part.value.charAt(0))) {
        throw in.syntaxError(part);
      }
      name.add(part.value);
    } while (in.accept(DOT));
    return name.toString();
  }
}
