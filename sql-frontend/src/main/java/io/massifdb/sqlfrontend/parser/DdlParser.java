package io.massifdb.sqlfrontend.parser;

import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.*;

import io.massifdb.catalog.descriptor.IndexMethod;
import io.massifdb.catalog.descriptor.TableProperties;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collation.BuiltInCollations;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.ignored.Ignored;
import io.massifdb.expression.ignored.StorageParameter;
import io.massifdb.expression.text.Quoting;
import io.massifdb.sqlfrontend.lexer.SqlToken;
import io.massifdb.sqlfrontend.parser.generated.ParseException;
import io.massifdb.sqlfrontend.tree.Ddl;
import io.massifdb.sqlfrontend.tree.Ddl.ObjectKind;
import io.massifdb.sqlfrontend.tree.Expr;
import io.massifdb.sqlfrontend.tree.RoutineChange;
import io.massifdb.sqlfrontend.tree.Statement;
import io.massifdb.sqlfrontend.tree.Statement.IndexElement;
import io.massifdb.sqlfrontend.tree.Statement.Query;
import io.massifdb.sqlfrontend.tree.TextArgument;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.parser.SqlParserPos;

/// CREATE and DROP, apart from what tables, sequences and roles have in their own classes.
final class DdlParser {
  private static final Set<String> TEMPORARY = Set.of("table", "view", "sequence", "recursive");
  private static final Set<String> REPLACEABLE =
      Set.of(
          "view",
          "recursive",
          "function",
          "procedure",
          "aggregate",
          "rule",
          "trigger",
          "constraint",
          "language");

  private final StatementParser statements;
  private final QueryParser in;

  DdlParser(StatementParser statements) {
    this.statements = statements;
    this.in = statements.in;
  }

  Statement create() throws ParseException {
    in.expect(CREATE);
    boolean orReplace = false;
    if (in.accept(OR)) {
      in.expect("replace");
      orReplace = true;
    }
    boolean temporary = false;
    if (in.accept("global") || in.accept("local")) {
      temporary = true;
    }
    if (in.accept("temporary") || in.accept("temp")) {
      temporary = true;
    }
    boolean unlogged = !temporary && statements.ignored.unlogged();
    SqlToken kind = in.peek(1);
    if (unlogged && kind.is("materialized")) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED, "materialized views cannot be unlogged");
    }
    if ((temporary && !TEMPORARY.contains(kind.value))
        || (unlogged && !kind.is("table") && !kind.is("sequence"))
        || (orReplace && !REPLACEABLE.contains(kind.value))) {
      throw in.syntaxError(kind);
    }
    return switch (kind.value) {
      case "table" -> new TableParser(statements).createTable(temporary, unlogged);
      case "unique", "index" -> createIndex();
      case "view", "recursive" -> createView(orReplace, temporary);
      case "materialized" -> new TableParser(statements).createMaterializedView();
      case "schema" -> new SchemaParser(statements).create();
      case "database" -> createDatabase();
      case "sequence" -> new SequenceParser(statements).create(temporary, unlogged);
      case "role", "user", "group" -> new RoleParser(statements).create();
      case "type" -> new TypeParser(statements).createType();
      case "domain" -> new TypeParser(statements).createDomain();
      case "cast" -> new TypeParser(statements).createCast();
      case "collation" -> new CollationParser(statements).create();
      case "trigger", "constraint" -> new TriggerParser(statements).create(orReplace);
      case "extension" -> new ExtensionParser(statements).create();
      case "text" -> new ExtensionParser(statements).createSearchObject();
      case "policy" -> new PolicyParser(statements).create();
      case "function", "procedure", "aggregate" -> new RoutineParser(statements).create(orReplace);
      case "publication" -> new PublicationParser(statements).create();
      case "operator" -> new OperatorParser(statements).create();
      case "event" -> {
        in.next();
        yield new EventTriggerParser(statements).create();
      }
      case "rule", "language", "server", "foreign", "statistics", "tablespace" ->
          throw in.unsupported("CREATE " + kind.value.toUpperCase(java.util.Locale.ROOT), kind);
      default -> throw in.syntaxError(kind);
    };
  }

  private Statement createIndex() throws ParseException {
    boolean unique = in.accept(UNIQUE);
    in.expect("index");
    boolean concurrently = in.accept("concurrently");
    boolean ifNotExists = statements.ifNotExists();
    SqlIdentifier name = in.at(ON) ? null : in.SimpleIdentifier();
    in.expect(ON);
    SqlIdentifier table = statements.relation();
    String method = in.accept(USING) ? statements.word() : "btree";
    List<IndexElement> elements = indexElements(unique || IndexMethod.isUnordered(method));
    List<SqlIdentifier> include = List.of();
    if (in.accept("include")) {
      include = statements.columnList();
    }
    boolean notDistinct = false;
    if (in.accept("nulls")) {
      notDistinct = in.accept(NOT);
      in.expect(DISTINCT);
    }
    Map<String, String> options = in.accept(WITH) ? options() : Map.of();
    if (in.accept("tablespace")) {
      statements.ignored.tablespace();
    }
    Statement.Expression where = in.accept(WHERE) ? statements.expression("index predicate") : null;
    return new Ddl.CreateIndex(
        name,
        table,
        unique,
        concurrently,
        ifNotExists,
        method,
        elements,
        include,
        notDistinct,
        options,
        where);
  }

  List<IndexElement> indexElements() throws ParseException {
    return indexElements(false);
  }

  private List<IndexElement> indexElements(boolean heedsClass) throws ParseException {
    in.expect(LPAREN);
    List<IndexElement> elements = new ArrayList<>();
    do {
      elements.add(indexElement(heedsClass));
    } while (in.accept(COMMA));
    in.expect(RPAREN);
    return elements;
  }

  /// @param heedsClass whether an operator class may have an effect
  IndexElement indexElement(boolean heedsClass) throws ParseException {
    SqlToken first = in.peek(1);
    Expr key = in.operand(OperatorPrecedence.Level.COLLATE);
    Statement.Expression expression = statements.withText(first, key, "index expression");
    Expr bare =
        key instanceof Expr.Collate collate && BuiltInCollations.isByCodePoints(collate.collation())
            ? collate.operand()
            : key;
    SqlIdentifier column =
        bare instanceof Expr.ColumnRef(List<String> parts, int position) && parts.size() == 1
            ? new SqlIdentifier(parts.getFirst(), new SqlParserPos(1, position))
            : null;
    SqlIdentifier named = in.at(IDENT) && !in.word(1, "nulls") ? statements.name() : null;
    Map<String, String> options = Map.of();
    if (named != null && !heedsClass) {
      if (in.at(LPAREN)) {
        throw in.unsupported("an option of the operator class " + named, in.peek(1));
      }
      statements.ignored.add(Ignored.OPERATOR_CLASS.of("operator class", named.toString()));
    } else if (named != null && in.at(LPAREN)) {
      options = statements.ignored.classParameters();
    }
    boolean descending = in.accept(DESC);
    if (!descending) {
      in.accept(ASC);
    }
    boolean nullsFirst = descending;
    if (in.accept("nulls")) {
      nullsFirst = in.accept("first");
      if (!nullsFirst) {
        in.expect("last");
      }
    }
    return new IndexElement(column, expression, named, options, descending, nullsFirst);
  }

  /// WITH (name = value, ...): names in lower case, values as text.
  Map<String, String> options() throws ParseException {
    return options(false);
  }

  /// @param reset whether the list follows RESET, which would drop a value that was meant to be set
  Map<String, String> options(boolean reset) throws ParseException {
    Map<String, String> options = new LinkedHashMap<>();
    in.expect(LPAREN);
    do {
      String name = statements.name().toString();
      if (reset && in.at(EQ)) {
        throw in.invalid("RESET must not include values for parameters", in.peek(1));
      }
      String value = in.accept(EQ) ? statements.optionValue() : "true";
      if (options.put(name, value) != null) {
        throw new SqlException(
            SqlState.INVALID_PARAMETER_VALUE,
            "parameter \"" + name + "\" specified more than once");
      }
    } while (in.accept(COMMA));
    in.expect(RPAREN);
    return options;
  }

  private Statement createView(boolean orReplace, boolean temporary) throws ParseException {
    boolean recursive = in.accept("recursive");
    in.expect("view");
    SqlIdentifier name = statements.name();
    List<SqlIdentifier> columns = statements.optionalColumnList();
    if (recursive && columns.isEmpty()) {
      throw in.syntaxError(in.peek(1));
    }
    Map<String, String> options = in.accept(WITH) ? options() : Map.of();
    if (Each.any(options.keySet(), StorageParameter::isOfTtl)) {
      throw new SqlException(SqlState.WRONG_OBJECT_TYPE, "a view cannot have a TTL");
    }
    in.expect(AS);
    SqlToken first = in.peek(1);
    Query query = statements.query();
    String text = in.textSince(first);
    if (recursive) {
      text = recursion(name, columns, text);
      query = (Query) SqlParser.parseOne(text).statement();
    }
    TableProperties.CheckOption check = checkOption(options);
    Map<String, String> written = new LinkedHashMap<>(options);
    if (check != TableProperties.CheckOption.NONE) {
      written.put("check_option", check.name().toLowerCase(java.util.Locale.ROOT));
    }
    return new Ddl.CreateView(
        name,
        temporary,
        orReplace,
        columns,
        query,
        text,
        check,
        PolicyParser.securityOf(options),
        written);
  }

  /// Rewrites a recursive view as a WITH RECURSIVE query.
  private static String recursion(SqlIdentifier view, List<SqlIdentifier> columns, String query) {
    String names =
        columns.stream()
            .map(column -> Quoting.identifier(column.getSimple()))
            .collect(Collectors.joining(", "));
    return "WITH RECURSIVE %1$s (%2$s) AS (%3$s) SELECT %2$s FROM %1$s"
        .formatted(Quoting.identifier(view.names.getLast()), names, query);
  }

  private TableProperties.CheckOption checkOption(Map<String, String> options) {
    String option = options.get("check_option");
    if (!in.accept(WITH)) {
      return option == null ? TableProperties.CheckOption.NONE : PolicyParser.checkOption(option);
    }
    boolean local = in.accept("local");
    if (!local) {
      in.accept("cascaded");
    }
    in.expect("check");
    in.expect("option");
    if (option != null) {
      throw new SqlException(
          SqlState.INVALID_PARAMETER_VALUE, "parameter \"check_option\" specified more than once");
    }
    return local ? TableProperties.CheckOption.LOCAL : TableProperties.CheckOption.CASCADED;
  }

  private Statement createDatabase() throws ParseException {
    in.expect("database");
    SqlIdentifier name = in.SimpleIdentifier();
    in.accept(WITH);
    Map<String, String> options = new LinkedHashMap<>();
    TextArgument asOf = null;
    while (!in.at(EOF)) {
      if (in.word(1, "as")) {
        if (asOf != null || !options.containsKey("template") || !in.word(2, "of")) {
          throw in.syntaxError(in.peek(1));
        }
        asOf = new BackupParser(statements).asOf();
        continue;
      }
      SqlToken option = in.next();
      String key = option.value;
      if (key.equals("connection")) {
        in.expect("limit");
      }
      in.accept(EQ);
      options.merge(
          key,
          in.accept(DEFAULT_) ? "default" : statements.optionValue(),
          StatementParser::requireNoConflict);
    }
    return new Ddl.CreateDatabase(name, options, asOf);
  }

  Statement drop() throws ParseException {
    in.expect("drop");
    if (in.word(1, "owned")) {
      return new GrantParser(statements).owned(false);
    }
    SqlToken word = in.next();
    if (word.is("type") || word.is("domain")) {
      return new TypeParser(statements).drop(word.is("domain"));
    }
    if (word.is("policy")) {
      return new PolicyParser(statements).drop();
    }
    RoutineChange.Word routines = SignatureParser.word(word);
    if (routines != null) {
      return new RoutineParser(statements).drop(routines);
    }
    if (word.is("publication")) {
      return new PublicationParser(statements).drop();
    }
    if (word.is("trigger")) {
      return new TriggerParser(statements).drop();
    }
    if (word.is("event")) {
      return new EventTriggerParser(statements).drop();
    }
    if (word.is("collation")) {
      return new CollationParser(statements).drop();
    }
    if (word.is("extension")) {
      return new ExtensionParser(statements).drop();
    }
    if (word.is("text")) {
      return new ExtensionParser(statements).dropSearchObjects();
    }
    if (word.is("cast")) {
      return new TypeParser(statements).dropCast();
    }
    ObjectKind kind =
        switch (word.value) {
          case "table" -> ObjectKind.TABLE;
          case "view" -> ObjectKind.VIEW;
          case "materialized" -> {
            in.expect("view");
            yield ObjectKind.MATERIALIZED_VIEW;
          }
          case "index" -> ObjectKind.INDEX;
          case "sequence" -> ObjectKind.SEQUENCE;
          case "schema" -> ObjectKind.SCHEMA;
          case "database" -> ObjectKind.DATABASE;
          case "role", "user", "group" -> ObjectKind.ROLE;

          case "rule", "owned", "language" ->
              throw in.unsupported("DROP " + word.value.toUpperCase(java.util.Locale.ROOT), word);
          default -> throw in.syntaxError(word);
        };
    boolean concurrently = kind == ObjectKind.INDEX && in.accept("concurrently");
    boolean ifExists = statements.ifExists();
    List<SqlIdentifier> names = new ArrayList<>();
    do {
      names.add(kind == ObjectKind.ROLE ? new RoleParser(statements).role() : statements.name());

    } while (in.accept(COMMA));
    boolean cascade = kind == ObjectKind.DATABASE ? forced() : statements.cascade();
    return new Ddl.Drop(kind, names, ifExists, cascade, concurrently);
  }

  /// Reads the optional `WITH (FORCE)` of DROP DATABASE.
  private boolean forced() {
    boolean with = in.accept(WITH);
    if (!with && !in.at(LPAREN)) {
      return false;
    }
    in.expect(LPAREN);
    do {
      in.expect("force");
    } while (in.accept(COMMA));
    in.expect(RPAREN);
    return true;
  }
}
