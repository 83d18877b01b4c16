package io.massifdb.sqlfrontend.parser;

import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.COMMA;
import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.EOF;
import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.EQ;

import io.massifdb.expression.text.Quoting;
import io.massifdb.sqlfrontend.parser.generated.ParseException;
import io.massifdb.sqlfrontend.tree.Ddl;
import io.massifdb.sqlfrontend.tree.Ddl.ConfigureZone.ZoneOwner;
import io.massifdb.sqlfrontend.tree.Ddl.ZoneValue;
import io.massifdb.sqlfrontend.tree.Statement;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.parser.SqlParserPos;

/// CONFIGURE ZONE and SHOW ZONE CONFIGURATION, in CockroachDB's syntax.
final class ZoneParser {
  private static final String ZONES = " FROM massif_internal.massif_zones WHERE ";

  private final StatementParser statements;
  private final QueryParser in;

  ZoneParser(StatementParser statements) {
    this.statements = statements;
    this.in = statements.in;
  }

  boolean isAhead() {
    return in.word(1, "configure") && in.word(2, "zone");
  }

  Statement alterRange() throws ParseException {
    requireDefaultRange();
    return configure(ZoneOwner.RANGE, new SqlIdentifier("default", SqlParserPos.ZERO), false);
  }

  private void requireDefaultRange() {
    if (in.at(EOF)) {
      throw in.syntaxError(in.peek(1));
    }
    if (!in.accept("default")) {
      throw in.unsupported("a range other than default", in.peek(1));
    }
  }

  Statement alterRelation(Ddl.ObjectKind kind, SqlIdentifier name, boolean ifExists)
      throws ParseException {
    if (kind != Ddl.ObjectKind.TABLE && kind != Ddl.ObjectKind.MATERIALIZED_VIEW) {
      throw in.unsupported("ALTER " + kind + " ... CONFIGURE ZONE", in.peek(1));
    }
    return configure(ZoneOwner.TABLE, name, ifExists);
  }

  Statement configure(ZoneOwner target, SqlIdentifier name, boolean ifExists)
      throws ParseException {
    in.expect("configure");
    in.expect("zone");
    Map<String, ZoneValue> values = new LinkedHashMap<>();
    if (!in.accept("discard")) {
      in.expect("using");
      if (!in.accept("default")) {
        do {
          ZoneValue value = value();
          if (values.put(value.field(), value) != null) {
            throw StatementParser.conflictingOptions();
          }
        } while (in.accept(COMMA));
      }
    }
    return new Ddl.ConfigureZone(target, name, ifExists, List.copyOf(values.values()));
  }

  private ZoneValue value() throws ParseException {
    String field = String.join(".", statements.name().names);
    in.expect(EQ);
    if (in.accept("copy", "from")) {
      in.expect("parent");
      return new ZoneValue(field, null, true);
    }
    return new ZoneValue(field, in.accept("default") ? null : statements.optionValue(), false);
  }

  boolean isShowAhead() {
    int zone = in.word(1, "all") ? 2 : 1;
    return in.word(zone, "zone")
        && (in.word(zone + 1, "configuration") || in.word(zone + 1, "configurations"));
  }

  /// Rewrites SHOW ZONE CONFIGURATION as a query, which looks up the name when it runs.
  Statement show() throws ParseException {
    in.accept("all");
    in.expect("zone");
    if (in.accept("configurations")) {
      return query("SELECT target, raw_config_sql" + ZONES + "raw_config_sql IS NOT NULL");
    }
    in.expect("configuration");
    if (!in.accept("for")) {
      in.expect("from");
    }
    return query(
        "SELECT inherited_from AS target, full_config_sql AS raw_config_sql" + ZONES + shown());
  }

  private String shown() throws ParseException {
    if (in.accept("range")) {
      requireDefaultRange();
      return "database_name IS NULL";
    }
    if (in.accept("database")) {
      // The function is called for its error about a database that does not exist.
      return "table_name IS NULL AND database_name = CASE WHEN pg_catalog.has_database_privilege(%1$s, 'connect') THEN %1$s ELSE %1$s || '' END"
          .formatted(literal(statements.word()));
    }
    if (in.word(1, "index") || in.word(1, "partition")) {
      throw in.unsupported("a zone configuration of an index or a partition", in.peek(1));
    }
    in.expect("table");
    String name =
        statements.name().names.stream().map(Quoting::identifier).collect(Collectors.joining("."));
    return "table_id = " + literal(name) + "::pg_catalog.regclass::pg_catalog.oid";
  }

  private static String literal(String text) {
    return "'" + text.replace("'", "''") + "'::pg_catalog.text";
  }

  private static Statement query(String sql) {
    return SqlParser.parseOne(sql).statement();
  }
}
