package io.massifdb.sqlfrontend.parser;

import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.CREATE;
import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.GRANT;
import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.IDENT;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.sqlfrontend.lexer.SqlToken;
import io.massifdb.sqlfrontend.parser.generated.ParseException;
import io.massifdb.sqlfrontend.tree.Ddl;
import io.massifdb.sqlfrontend.tree.RoutineChange;
import io.massifdb.sqlfrontend.tree.Statement;
import io.massifdb.sqlfrontend.tree.TriggerChange;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import org.apache.calcite.sql.SqlIdentifier;

/// CREATE SCHEMA, with the statements that it lists.
final class SchemaParser {
  /// The words that may follow the CREATE of an element.
  private static final Set<String> ELEMENT_WORDS =
      Set.of(
          "or",
          "global",
          "local",
          "temp",
          "temporary",
          "unlogged",
          "sequence",
          "table",
          "recursive",
          "view",
          "unique",
          "index",
          "constraint",
          "trigger");

  private final StatementParser statements;
  private final QueryParser in;

  SchemaParser(StatementParser statements) {
    this.statements = statements;
    this.in = statements.in;
  }

  Statement create() throws ParseException {
    in.expect("schema");
    boolean ifNotExists = statements.ifNotExists();
    SqlIdentifier name =
        in.at(IDENT) && !in.word(1, "authorization") ? in.SimpleIdentifier() : null;
    SqlIdentifier owner = in.accept("authorization") ? new RoleParser(statements).role() : null;
    if (name == null && owner == null) {
      throw in.syntaxError(in.peek(1));
    }
    SqlToken first = in.peek(1);
    List<Ddl.SchemaElement> elements = new ArrayList<>();
    while (in.at(CREATE) || in.at(GRANT)) {
      elements.add(element());
    }
    if (ifNotExists && !elements.isEmpty()) {
      throw new SqlException(
              SqlState.FEATURE_NOT_SUPPORTED,
              "CREATE SCHEMA IF NOT EXISTS cannot include schema elements")
          .withPosition(in.position(first));
    }
    elements.sort(Comparator.comparing(Ddl.SchemaElement::kind));
    return new Ddl.CreateSchema(name, ifNotExists, owner, List.copyOf(elements));
  }

  private Ddl.SchemaElement element() throws ParseException {
    SqlToken first = in.peek(1);
    if (first.kind == CREATE && !ELEMENT_WORDS.contains(in.peek(2).value)) {
      throw in.syntaxError(in.peek(2));
    }
    Statement statement = statements.statement();
    var _ = statements.ignored.finish(statement);
    Ddl.SchemaElement.Kind kind =
        switch (statement) {
          case Ddl.CreateSequence _ -> Ddl.SchemaElement.Kind.SEQUENCE;
          case Ddl.CreateTable _ -> Ddl.SchemaElement.Kind.TABLE;
          case Ddl.CreateView _ -> Ddl.SchemaElement.Kind.VIEW;
          case Ddl.CreateIndex _ -> Ddl.SchemaElement.Kind.INDEX;
          case Ddl.DefineTrigger(TriggerChange.Create _) -> Ddl.SchemaElement.Kind.TRIGGER;
          case Ddl.Grant _, Ddl.DefineRoutine(RoutineChange.Grant _) ->
              Ddl.SchemaElement.Kind.GRANT;
          default -> throw in.syntaxError(first);
        };
    return new Ddl.SchemaElement(kind, (Ddl) statement, in.textSince(first));
  }
}
