package io.massifdb.sqlfrontend.parser;

import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.*;

import io.massifdb.catalog.descriptor.TableReplication;
import io.massifdb.sqlfrontend.lexer.SqlToken;
import io.massifdb.sqlfrontend.parser.generated.ParseException;
import io.massifdb.sqlfrontend.tree.Ddl;
import io.massifdb.sqlfrontend.tree.PublicationChange;
import io.massifdb.sqlfrontend.tree.Statement;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.apache.calcite.sql.SqlIdentifier;

/// CREATE, ALTER and DROP PUBLICATION from the name on, and REPLICA IDENTITY.
final class PublicationParser {
  private final StatementParser statements;
  private final QueryParser in;

  PublicationParser(StatementParser statements) {
    this.statements = statements;
    this.in = statements.in;
  }

  Statement create() throws ParseException {
    in.expect("publication");
    String name = statements.word();
    boolean allTables = false;
    PublicationChange.Members members = PublicationChange.Members.NONE;
    if (in.accept("for")) {
      allTables = in.accept("all", "tables");
      if (!allTables) {
        members = members();
      }
    }
    Map<String, String> options = in.accept("with") ? options() : Map.of();
    return new Ddl.DefinePublication(
        new PublicationChange.Create(name, allTables, members, options));
  }

  Statement alter() throws ParseException {
    String name = statements.word();
    SqlToken verb = in.next();
    return new Ddl.DefinePublication(
        switch (verb.value) {
          case "add" -> new PublicationChange.AddMembers(name, members());
          case "drop" -> new PublicationChange.DropMembers(name, members());
          case "set" ->
              in.at(LPAREN)
                  ? new PublicationChange.SetOptions(name, options())
                  : new PublicationChange.SetMembers(name, members());
          case "owner" -> {
            in.expect("to");
            yield new PublicationChange.SetOwner(name, new RoleParser(statements).role());
          }
          case "rename" -> {
            in.expect("to");
            yield new PublicationChange.Rename(name, statements.word());
          }
          default -> throw in.syntaxError(verb);
        });
  }

  Statement drop() throws ParseException {
    boolean ifExists = statements.ifExists();
    List<String> names = new ArrayList<>();
    do {
      names.add(statements.word());
    } while (in.accept(COMMA));
    statements.cascade(); // nothing depends on a publication
    return new Ddl.DefinePublication(new PublicationChange.Drop(names, ifExists));
  }

  Ddl.AlterAction replicaIdentity() throws ParseException {
    in.expect("identity");
    SqlToken word = in.next();
    if (word.is("using")) {
      in.expect("index");
      return new Ddl.AlterAction.SetReplicaIdentity(
          TableReplication.Identity.INDEX, statements.word());
    }
    if (!word.is("default") && !word.is("full") && !word.is("nothing")) {
      throw in.syntaxError(word);
    }
    return new Ddl.AlterAction.SetReplicaIdentity(
        TableReplication.Identity.valueOf(word.value.toUpperCase(Locale.ROOT)), "");
  }

  /// An item without TABLE or TABLES IN SCHEMA is of the same kind as the one before it.
  private PublicationChange.Members members() throws ParseException {
    if (!in.word(1, "table") && !in.word(1, "tables")) {
      throw in.syntaxError(in.peek(1));
    }
    List<PublicationChange.Table> tables = new ArrayList<>();
    List<String> schemas = new ArrayList<>();
    boolean ofSchemas = false;
    do {
      if (in.accept("tables", "in")) {
        in.expect("schema");
        ofSchemas = true;
      } else if (in.accept("table")) {
        ofSchemas = false;
      }
      if (ofSchemas) {
        schemas.add(in.accept("current_schema") ? "" : statements.word());
      } else {
        tables.add(table());
      }
    } while (in.accept(COMMA));
    return new PublicationChange.Members(tables, schemas);
  }

  private PublicationChange.Table table() throws ParseException {
    SqlIdentifier name = statements.relation();
    List<SqlIdentifier> columns = statements.optionalColumnList();
    Statement.Expression filter = null;
    if (in.accept("where")) {
      in.expect(LPAREN);
      filter = statements.expression("publication WHERE expression");
      in.expect(RPAREN);
    }
    return new PublicationChange.Table(name, columns, filter);
  }

  Map<String, String> options() throws ParseException {
    Map<String, String> options = new LinkedHashMap<>();
    in.expect(LPAREN);
    do {
      String name = in.Label().getSimple();
      String value = in.accept(EQ) ? statements.optionValue() : "true";
      if (options.put(name, value) != null) {
        throw StatementParser.conflictingOptions();
      }
    } while (in.accept(COMMA));
    in.expect(RPAREN);
    return options;
  }
}
