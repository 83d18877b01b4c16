package io.massifdb.sqlfrontend.parser;

import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.COMMA;
import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.DOT;
import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.EQ;
import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.LPAREN;
import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.RPAREN;
import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.SCONST;

import io.massifdb.catalog.descriptor.SearchObject;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.Extension;
import io.massifdb.expression.text.Quoting;
import io.massifdb.sqlfrontend.lexer.SqlToken;
import io.massifdb.sqlfrontend.parser.generated.ParseException;
import io.massifdb.sqlfrontend.tree.Ddl;
import io.massifdb.sqlfrontend.tree.ExtensionChange;
import io.massifdb.sqlfrontend.tree.Statement;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/// Parses CREATE, ALTER and DROP of extensions and text search objects.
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
    boolean cascade = false;
    while (true) {
      if (in.accept("schema")) {
        schema = StatementParser.requireNoConflict(schema, statements.word());
      } else if (in.accept("version")) {
        version = StatementParser.requireNoConflict(version, statements.optionValue());
      } else if (in.accept("cascade")) {
        cascade = true;
      } else {
        break;
      }
    }
    Extension extension = Extension.named(name);
    if (extension == null) {
      throw new SqlException(
              SqlState.FEATURE_NOT_SUPPORTED, "extension \"" + name + "\" is not available")
          .withHint(
              name.equals("pgtap")
                  ? "pgTAP is written in SQL and PL/pgSQL. Load its install script with psql -f"
                      + " pgtap.sql."
                  : "pg_available_extensions lists the extensions that are built in.")
          .withPosition(in.position(at));
    }
    return new Ddl.DefineExtension(
        new ExtensionChange.Create(extension, ifNotExists, schema, version, cascade));
  }

  Statement alter() throws ParseException {
    String name = statements.word();
    if (in.accept("update")) {
      return new Ddl.DefineExtension(
          new ExtensionChange.Update(name, in.accept("to") ? statements.optionValue() : null));
    }
    if (in.word(1, "add") || in.word(1, "drop")) {
      throw in.unsupported("changing the members of an extension", in.peek(1));
    }
    in.expect("set");
    in.expect("schema");
    return new Ddl.DefineExtension(new ExtensionChange.Move(name, statements.word()));
  }

  Statement drop() throws ParseException {
    boolean ifExists = statements.ifExists();
    return new Ddl.DefineExtension(
        new ExtensionChange.Drop(words(), ifExists, statements.cascade()));
  }

  private List<String> words() throws ParseException {
    List<String> words = new ArrayList<>();
    do {
      words.add(statements.word());
    } while (in.accept(COMMA));
    return words;
  }

  private SearchObject.Kind searchKind(String verb) {
    in.expect("search");
    SqlToken kind = in.next();
    if (kind.is("parser") || kind.is("template")) {
      throw in.unsupported(verb + " TEXT SEARCH " + kind.value.toUpperCase(Locale.ROOT), kind);
    }
    if (!kind.is("configuration") && !kind.is("dictionary")) {
      throw in.syntaxError(kind);
    }
    return kind.is("dictionary") ? SearchObject.Kind.DICTIONARY : SearchObject.Kind.CONFIGURATION;
  }

  Statement createSearchObject() throws ParseException {
    in.next();
    SearchObject.Kind kind = searchKind("CREATE");
    SqlIdentifier name = statements.name();
    return new Ddl.DefineExtension(
        kind == SearchObject.Kind.DICTIONARY ? dictionary(name) : configuration(name));
  }

  private ExtensionChange dictionary(SqlIdentifier name) throws ParseException {
    SqlIdentifier template = null;
    Map<String, String> options = new LinkedHashMap<>();
    in.expect(LPAREN);
    do {
      String option = in.next().value;
      in.expect(EQ);
      if (option.equals("template")) {
        template = in.at(SCONST) ? quotedName() : statements.name();
      } else {
        options.put(option, statements.optionValue());
      }
    } while (in.accept(COMMA));
    in.expect(RPAREN);
    if (template == null) {
      throw new SqlException(
          SqlState.INVALID_OBJECT_DEFINITION, "text search template is required");
    }
    return new ExtensionChange.CreateDictionary(name, template, options);
  }

  private ExtensionChange configuration(SqlIdentifier name) throws ParseException {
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
    return new ExtensionChange.CreateConfiguration(name, source);
  }

  private SqlIdentifier quotedName() {
    return new SqlIdentifier(Quoting.parseIdentifier(in.next().value), SqlParserPos.ZERO);
  }

  Statement alterSearchObject() throws ParseException {
    SearchObject.Kind kind = searchKind("ALTER");
    SqlIdentifier name = statements.name();
    return new Ddl.DefineExtension(new ExtensionChange.AlterSearchObject(kind, name, action(kind)));
  }

  private ExtensionChange.Action action(SearchObject.Kind kind) throws ParseException {
    if (in.accept("rename", "to")) {
      return new ExtensionChange.Rename(statements.word());
    }
    if (in.accept("owner", "to")) {
      return new ExtensionChange.SetOwner(new RoleParser(statements).role());
    }
    if (in.accept("set", "schema")) {
      return new ExtensionChange.SetSchema(statements.word());
    }
    return kind == SearchObject.Kind.DICTIONARY ? optionChanges() : mappingChange();
  }

  private ExtensionChange.Action optionChanges() {
    Map<String, @Nullable String> options = new LinkedHashMap<>();
    in.expect(LPAREN);
    do {
      options.put(in.next().value, in.accept(EQ) ? statements.optionValue() : null);
    } while (in.accept(COMMA));
    in.expect(RPAREN);
    return new ExtensionChange.SetOptions(options);
  }

  private ExtensionChange.Action mappingChange() throws ParseException {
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

  Statement dropSearchObjects() throws ParseException {
    SearchObject.Kind kind = searchKind("DROP");
    boolean ifExists = statements.ifExists();
    return new Ddl.DefineExtension(
        new ExtensionChange.DropSearchObjects(
            kind, statements.names(), ifExists, statements.cascade()));
  }
}
