package io.massifdb.sqlfrontend.parser;

import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.COMMA;
import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.EQ;
import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.FROM;
import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.IDENT;
import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.LPAREN;
import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.RPAREN;
import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.SCONST;
import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.TO;

import io.massifdb.expression.collation.Collation;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.text.Quoting;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.lexer.SqlToken;
import io.massifdb.sqlfrontend.parser.generated.ParseException;
import io.massifdb.sqlfrontend.tree.Ddl;
import io.massifdb.sqlfrontend.tree.Statement;
import io.massifdb.sqlfrontend.tree.TypeChange;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.apache.calcite.sql.SqlIdentifier;

/// CREATE, ALTER and DROP COLLATION, and COLLATE after a type.
final class CollationParser {
  private final StatementParser statements;
  private final QueryParser in;

  CollationParser(StatementParser statements) {
    this.statements = statements;
    this.in = statements.in;
  }

  /// Reads the name after COLLATE and returns the type with that collation.
  static SqlType collated(SqlType type, QueryParser in) throws ParseException {
    return type.withCollation(Collation.named(in.CollationName().names));
  }

  Statement create() throws ParseException {
    in.next();
    boolean ifNotExists = statements.ifNotExists();
    SqlIdentifier name = statements.name();
    Map<String, String> options = new LinkedHashMap<>();
    if (in.accept(FROM)) {
      options.put(
          "from", String.join(".", Each.map(in.CollationName().names, Quoting::identifier)));
    } else {
      in.expect(LPAREN);
      do {
        String option = in.next().image.toLowerCase(Locale.ROOT);
        options.put(option, in.accept(EQ) ? word(in.next()) : "true");
      } while (in.accept(COMMA));
      in.expect(RPAREN);
    }
    return new Ddl.DefineType(new TypeChange.CreateCollation(name, ifNotExists, options));
  }

  private static String word(SqlToken token) {
    return token.kind == SCONST || token.kind == IDENT ? token.value : token.image;
  }

  Statement alter() throws ParseException {
    SqlIdentifier name = statements.name();
    if (in.accept("owner")) {
      in.expect(TO);
      return new Ddl.DefineType(
          new TypeChange.SetCollationOwner(name, new RoleParser(statements).role()));
    }
    SqlIdentifier newName = null;
    SqlIdentifier newSchema = null;
    if (in.accept("rename")) {
      in.expect(TO);
      newName = in.SimpleIdentifier();
    } else if (in.accept("set")) {
      in.expect("schema");
      newSchema = in.SimpleIdentifier();
    } else {
      in.expect("refresh");
      in.expect("version");
      return new Ddl.DefineType(new TypeChange.RefreshCollations(name, false));
    }
    return new Ddl.DefineType(new TypeChange.AlterCollation(name, newName, newSchema));
  }

  Statement drop() throws ParseException {
    boolean ifExists = statements.ifExists();
    List<SqlIdentifier> names = statements.names();
    return new Ddl.DefineType(new TypeChange.DropCollations(names, ifExists, statements.cascade()));
  }
}
