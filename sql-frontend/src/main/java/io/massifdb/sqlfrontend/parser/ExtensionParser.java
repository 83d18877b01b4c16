package io.massifdb.sqlfrontend.parser;

import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.COMMA;
import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.DOT;
import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.EQ;
import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.LPAREN;
import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.RPAREN;
import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.SCONST;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.extension.Extension;
import io.massifdb.expression.text.Quoting;
import io.massifdb.sqlfrontend.lexer.SqlToken;
import io.massifdb.sqlfrontend.parser.generated.ParseException;
import io.massifdb.sqlfrontend.tree.ExtensionChange;
import io.massifdb.sqlfrontend.tree.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.parser.SqlParserPos;

/// CREATE, ALTER and DROP of extensions and text search configurations, from behind the word
/// EXTENSION or TEXT.
final class ExtensionParser {
  private final StatementParser statements;
  private final QueryParser in;

  ExtensionParser(StatementParser statements) {
    this.statements = statements;
    this.in = statements.in;
  }

  Statement create() throws ParseException {
    in.next();
    boolean ifNotExists = statements.ifNotExists();
    SqlToken at = in.peek(1);
    String name = statements.word();
    in.accept("with");
    String schema = null;
    String version = null;
    while (true) {
      if (in.accept("schema")) {
        schema = statements.word();
      } else if (in.accept("version")) {
        version = statements.optionValue();
      } else if (!in.accept("cascade")) { // None of them needs another.
        break;
      }
    }
    Extension extension = Extension.named(name);
    if (extension == null) {
      throw new SqlException(
              SqlState.FEATURE_NOT_SUPPORTED, "extension \"" + name + "\" is not available")
          .withHint("pg_available_extensions lists the extensions that are built in.")
          .withPosition(in.position(at));
    }
    return new Statement.DefineExtension(
        new ExtensionChange.Create(extension, ifNotExists, schema, version));
  }

  Statement alter() throws ParseException {
    String name = statements.word();
    if (in.accept("update")) {
      return new Statement.DefineExtension(
          new ExtensionChange.Update(name, in.accept("to") ? statements.optionValue() : null));
    }
    if (in.word(1, "add") || in.word(1, "drop")) {
      throw in.unsupported("changing the members of an extension", in.peek(1));
    }
    in.expect("set");
    in.expect("schema");
    return new Statement.DefineExtension(new ExtensionChange.Move(name, statements.word()));
  }

  Statement drop() throws ParseException {
    boolean ifExists = statements.ifExists();
    return new Statement.DefineExtension(
        new ExtensionChange.Drop(words(), ifExists, statements.cascade()));
  }

  private List<String> words() throws ParseException {
    List<String> words = new ArrayList<>();
    do {
      words.add(statements.word());
    } while (in.accept(COMMA));
    return words;
  }

  private void configuration(String verb) {
    in.expect("search");
    SqlToken kind = in.next();
    if (kind.is("dictionary") || kind.is("parser") || kind.is("template")) {
      throw in.unsupported(verb + " TEXT SEARCH " + kind.value.toUpperCase(Locale.ROOT), kind);
    }
    if (!kind.is("configuration")) {
      throw in.syntaxError(kind);
    }
  }

  Statement createConfiguration() throws ParseException {
    in.next();
    configuration("CREATE");
    SqlIdentifier name = statements.name();
    in.expect(LPAREN);
    boolean copies = in.accept("copy");
    if (!copies) {
      in.expect("parser");
    }
    in.expect(EQ);
    SqlIdentifier source = null;
    if (copies) {
      source = in.at(SCONST) ? quotedName() : statements.name();
    } else {
      in.accept("pg_catalog");
      in.accept(DOT);
      String parser = in.next().value;
      if (!parser.equals("default")) {
        throw new SqlException(
            SqlState.UNDEFINED_OBJECT, "text search parser \"" + parser + "\" does not exist");
      }
    }
    in.expect(RPAREN);
    return new Statement.DefineExtension(new ExtensionChange.CreateConfiguration(name, source));
  }

  private SqlIdentifier quotedName() {
    return new SqlIdentifier(Quoting.parseIdentifier(in.next().value), SqlParserPos.ZERO);
  }

  Statement alterConfiguration() throws ParseException {
    configuration("ALTER");
    SqlIdentifier name = statements.name();
    return new Statement.DefineExtension(new ExtensionChange.AlterConfiguration(name, action()));
  }

  private ExtensionChange.Action action() throws ParseException {
    if (in.accept("rename", "to")) {
      return new ExtensionChange.Rename(statements.word());
    }
    if (in.accept("owner", "to")) {
      return new ExtensionChange.SetOwner(new RoleParser(statements).role());
    }
    if (in.accept("set", "schema")) {
      return new ExtensionChange.SetSchema(statements.word());
    }
    if (in.accept("drop", "mapping")) {
      boolean ifExists = statements.ifExists();
      in.expect("for");
      return new ExtensionChange.DropMapping(words(), ifExists);
    }
    boolean adds = in.accept("add");
    if (!adds) {
      in.expect("alter");
    }
    in.expect("mapping");
    List<String> tokens = in.accept("for") ? words() : List.of();
    if (!adds && in.accept("replace")) {
      SqlIdentifier old = statements.name();
      in.expect("with");
      return new ExtensionChange.ReplaceDictionary(tokens, old, statements.name());
    }
    in.expect(tokens.isEmpty() ? "for" : "with");
    return new ExtensionChange.SetMapping(tokens, statements.names(), adds);
  }

  Statement dropConfigurations() throws ParseException {
    configuration("DROP");
    boolean ifExists = statements.ifExists();
    return new Statement.DefineExtension(
        new ExtensionChange.DropConfigurations(statements.names(), ifExists, statements.cascade()));
  }
}
