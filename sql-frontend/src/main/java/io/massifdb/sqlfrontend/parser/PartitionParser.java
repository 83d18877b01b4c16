package io.massifdb.sqlfrontend.parser;

import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.COMMA;
import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.DEFAULT_;
import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.EOF;
import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.FOR;
import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.FROM;
import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.ICONST;
import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.IN;
import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.LPAREN;
import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.RPAREN;
import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.TO;
import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.WITH;

import io.massifdb.catalog.descriptor.Partitioning;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.sqlfrontend.lexer.SqlToken;
import io.massifdb.sqlfrontend.parser.generated.ParseException;
import io.massifdb.sqlfrontend.tree.Ddl.AlterAction;
import io.massifdb.sqlfrontend.tree.PartitionClauses;
import io.massifdb.sqlfrontend.tree.PartitionClauses.Bound;
import io.massifdb.sqlfrontend.tree.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.calcite.sql.SqlIdentifier;
import org.jspecify.annotations.Nullable;

/// The clauses of CREATE and ALTER about partitions.
final class PartitionParser {
  private final StatementParser statements;
  private final QueryParser in;

  PartitionParser(StatementParser statements) {
    this.statements = statements;
    this.in = statements.in;
  }

  /// Null without PARTITION BY.
  PartitionClauses.@Nullable By by() throws ParseException {
    if (!in.accept("partition")) {
      return null;
    }
    in.expect("by");
    String word = statements.word();
    for (Partitioning.Strategy strategy : Partitioning.Strategy.values()) {
      if (strategy.name().equalsIgnoreCase(word)) {
        return new PartitionClauses.By(strategy, new DdlParser(statements).indexElements());
      }
    }
    throw new SqlException(
        SqlState.INVALID_PARAMETER_VALUE, "unrecognized partitioning strategy \"" + word + "\"");
  }

  /// ATTACH has been read.
  AlterAction attach() throws ParseException {
    in.expect("partition");
    SqlIdentifier name = statements.name();
    return new AlterAction.AttachPartition(name, in.at(EOF) ? null : bound());
  }

  /// DETACH has been read.
  AlterAction detach() throws ParseException {
    in.expect("partition");
    return new AlterAction.DetachPartition(
        statements.name(), in.accept("concurrently"), in.accept("finalize"));
  }

  Bound bound() throws ParseException {
    if (in.accept(DEFAULT_)) {
      return new Bound.Default();
    }
    in.expect(FOR);
    in.expect("values");
    if (in.accept(IN)) {
      return new Bound.In(values());
    }
    if (in.accept(WITH)) {
      return hash();
    }
    in.expect(FROM);
    List<Statement.Expression> from = values();
    in.expect(TO);
    return new Bound.Range(from, values());
  }

  private Bound hash() throws ParseException {
    Map<String, Long> given = new HashMap<>();
    in.expect(LPAREN);
    do {
      SqlToken word = in.next();
      if (!word.is("modulus") && !word.is("remainder")) {
        throw in.invalid(
            "unrecognized hash partition bound specification \"" + word.value + "\"", word);
      }
      if (!in.at(ICONST)) {
        throw in.syntaxError(in.peek(1));
      }
      if (given.put(word.value, statements.integer()) != null) {
        throw new SqlException(
            SqlState.DUPLICATE_OBJECT, word.value + " for hash partition provided more than once");
      }
    } while (in.accept(COMMA));
    in.expect(RPAREN);
    return new Bound.Hash(required(given, "modulus"), required(given, "remainder"));
  }

  private static long required(Map<String, Long> given, String name) {
    Long value = given.get(name);
    if (value == null) {
      throw new SqlException(SqlState.SYNTAX_ERROR, name + " for hash partition must be specified");
    }
    return value;
  }

  private List<Statement.Expression> values() throws ParseException {
    List<Statement.Expression> values = new ArrayList<>();
    in.expect(LPAREN);
    do {
      values.add(statements.expression("partition bound"));
    } while (in.accept(COMMA));
    in.expect(RPAREN);
    return values;
  }
}
