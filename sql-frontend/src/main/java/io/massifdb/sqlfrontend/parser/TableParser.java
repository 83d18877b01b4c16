package io.massifdb.sqlfrontend.parser;

import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.*;

import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.TableProperties;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.lexer.SqlToken;
import io.massifdb.sqlfrontend.parser.generated.ParseException;
import io.massifdb.sqlfrontend.tree.Ddl;
import io.massifdb.sqlfrontend.tree.Ddl.AlterAction;
import io.massifdb.sqlfrontend.tree.Ddl.ColumnDefinition;
import io.massifdb.sqlfrontend.tree.Ddl.TableConstraint;
import io.massifdb.sqlfrontend.tree.Ddl.TableLike;
import io.massifdb.sqlfrontend.tree.Declaration;
import io.massifdb.sqlfrontend.tree.PartitionClauses;
import io.massifdb.sqlfrontend.tree.Statement;
import io.massifdb.sqlfrontend.tree.Statement.Query;
import io.massifdb.sqlfrontend.tree.Utility;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.apache.calcite.sql.SqlIdentifier;
import org.jspecify.annotations.Nullable;

/// CREATE TABLE: columns and constraints.
final class TableParser {
  private final StatementParser statements;
  private final QueryParser in;
  private TableProperties.OnCommit onCommit = TableProperties.OnCommit.KEEP;

  TableParser(StatementParser statements) {
    this.statements = statements;
    this.in = statements.in;
  }

  Statement createTable(boolean temporary, boolean unlogged) throws ParseException {
    in.expect(TABLE);
    boolean ifNotExists = statements.ifNotExists();
    SqlIdentifier name = statements.name();
    if (in.word(1, "of")) {
      throw in.unsupported("a typed table", in.peek(1));
    }
    boolean columnsAhead = in.at(LPAREN) && !plainColumnList();
    if (!columnsAhead && !in.word(1, "partition")) {
      return createTableAs(name, ifNotExists, temporary, unlogged, false);
    }
    SqlIdentifier parent = in.accept("partition", "of") ? statements.name() : null;
    boolean listed = parent == null || in.at(LPAREN);
    if (listed) {
      in.expect(LPAREN);
    }
    List<ColumnDefinition> columns = new ArrayList<>();
    List<TableConstraint> constraints = new ArrayList<>();
    List<TableLike> likes = new ArrayList<>();
    while (listed && !in.at(RPAREN)) {
      if (parent == null && in.accept(LIKE)) {
        likes.add(like(columns.size()));
      } else if (ConstraintParser.isAhead(in)) {
        constraints.add(tableConstraint());
      } else {
        ColumnDefinition column = parent == null ? column() : columnOptions();
        columns.add(column);
        constraints.addAll(column.constraints());
      }
      if (!in.accept(COMMA)) {
        break;
      }
      if (in.at(RPAREN)) {
        throw in.syntaxError(in.peek(1));
      }
    }
    if (listed) {
      in.expect(RPAREN);
    }
    List<SqlIdentifier> parents = parent == null ? parents() : List.of();
    PartitionParser partitions = new PartitionParser(statements);
    PartitionClauses clauses =
        new PartitionClauses(
            parent == null ? null : new PartitionClauses.Of(parent, partitions.bound()),
            partitions.by(),
            parents);
    Ddl.TableOptions options = new Ddl.TableOptions(unlogged, tail());
    return new Ddl.CreateTable(
        name, ifNotExists, temporary, onCommit, columns, constraints, likes, options, clauses);
  }

  private List<SqlIdentifier> parents() throws ParseException {
    List<SqlIdentifier> parents = new ArrayList<>();
    if (in.accept("inherits")) {
      in.expect(LPAREN);
      do {
        parents.add(statements.name());
      } while (in.accept(COMMA));
      in.expect(RPAREN);
    }
    return parents;
  }

  /// LIKE has been read.
  private TableLike like(int position) throws ParseException {
    SqlIdentifier source = statements.name();
    Set<TableLike.Including> including = EnumSet.noneOf(TableLike.Including.class);
    while (in.word(1, "including") || in.word(1, "excluding")) {
      boolean add = in.next().value.equals("including");
      SqlToken what = in.next();
      Set<TableLike.Including> named = included(what);
      if (add) {
        including.addAll(named);
      } else {
        including.removeAll(named);
      }
    }
    return new TableLike(source, position, Set.copyOf(including), /* ofParent= */ false);
  }

  private Set<TableLike.Including> included(SqlToken what) {
    if (what.kind == ALL) {
      return EnumSet.allOf(TableLike.Including.class);
    }
    for (TableLike.Including part : TableLike.Including.values()) {
      if (what.is(part.name().toLowerCase(Locale.ROOT))) {
        return EnumSet.of(part);
      }
    }
    throw in.syntaxError(what);
  }

  private Map<String, String> tail() throws ParseException {
    Map<String, String> options = Map.of();

    if (in.accept(USING)) {
      statements.ignored.accessMethod();
    }
    if (in.accept(WITH)) {
      options = statements.ignored.storageParameters();
    } else {
      in.accept("without", "oids");
    }
    onCommit();
    if (in.accept("tablespace")) {
      statements.ignored.tablespace();
    }
    return options;
  }

  private void onCommit() {
    if (!in.at(ON) || !in.peek(2).is("commit")) {
      return;
    }
    in.next();
    in.next();
    if (in.accept("drop")) {
      onCommit = TableProperties.OnCommit.DROP;
    } else if (in.accept("delete")) {
      in.expect("rows");
      onCommit = TableProperties.OnCommit.DELETE_ROWS;
    } else {
      in.expect("preserve");
      in.expect("rows");
    }
  }

  /// Whether the parentheses hold only column names, as in CREATE TABLE AS.
  private boolean plainColumnList() {
    int i = 2;
    while (in.peek(i).kind == IDENT) {
      int after = in.peek(i + 1).kind;
      if (after == RPAREN) {
        SqlToken next = in.peek(i + 2);
        return next.kind == AS
            || next.kind == ON
            || next.kind == WITH
            || next.kind == USING
            || next.is("without")
            || next.is("tablespace");
      }
      if (after != COMMA) {
        return false;
      }
      i += 2;
    }
    return false;
  }

  Statement createMaterializedView() throws ParseException {
    in.expect("materialized");
    in.expect("view");
    boolean ifNotExists = statements.ifNotExists();
    return createTableAs(statements.name(), ifNotExists, false, false, true);
  }

  private Statement createTableAs(
      SqlIdentifier name,
      boolean ifNotExists,
      boolean temporary,
      boolean unlogged,
      boolean materialized)
      throws ParseException {
    List<SqlIdentifier> columns = statements.optionalColumnList();
    Ddl.TableOptions options = new Ddl.TableOptions(unlogged, tail());
    in.expect(AS);
    if (!materialized && in.word(1, "execute")) {
      String head = statements.textRead();
      Statement execute = new CursorParser(statements).statement("execute");
      return new Utility.CreateTableAsExecute(head, (Utility.Execute) execute, withData());
    }
    SqlToken first = in.peek(1);
    Query query = statements.query();
    String text = statements.sourceText(in.textSince(first));
    boolean withData = withData();
    return new Ddl.CreateTableAs(
        name,
        ifNotExists,
        temporary,
        materialized,
        onCommit,
        columns,
        query,
        text,
        withData,
        options);
  }

  private boolean withData() {
    if (!in.accept(WITH)) {
      return true;
    }
    boolean withData = !in.accept("no");
    in.expect("data");
    return withData;
  }

  /// A new table has no rows, so NOT VALID means nothing where it is allowed.
  private TableConstraint tableConstraint() throws ParseException {
    AlterAction.AddConstraint added = ConstraintParser.ofTable(statements);
    if (added.notValid()
        && !(added.constraint() instanceof TableConstraint.Check
            || added.constraint() instanceof TableConstraint.Reference
            || added.constraint() instanceof TableConstraint.NotNull)) {
      throw in.unsupported("NOT VALID for a key or an exclusion constraint", in.peek(0));
    }
    return added.constraint();
  }

  /// A column of CREATE TABLE or ADD COLUMN.
  ColumnDefinition column() throws ParseException {
    SqlIdentifier name = in.SimpleIdentifier();
    TypeNames.Read type = TypeNames.read(in);
    ColumnState state = new ColumnState(name, type.type(), type.serial());
    state.storage = statements.ignored.columnStorage();
    return column(state);
  }

  /// Reads a partition's options for a column inherited from its parent.
  private ColumnDefinition columnOptions() throws ParseException {
    SqlIdentifier name = in.SimpleIdentifier();
    if (in.accept(WITH)) {
      in.expect("options");
    }
    return column(new ColumnState(name, SqlType.UNKNOWN, false));
  }

  private ColumnDefinition column(ColumnState state) throws ParseException {
    while (constraint(state)) {
      // Everything happens in the condition.
    }
    if (state.serial) {
      state.nullable = nullability(state, false, in.peek(0));
    }
    if (state.noInherit
        && (state.inherits
            || state.serial
            || Each.any(state.constraints, TableConstraint.PrimaryKey.class::isInstance))) {
      throw in.invalid(
          "conflicting NO INHERIT declarations for not-null constraints on column \""
              + state.name.getSimple()
              + "\"",
          in.peek(0));
    }
    return new ColumnDefinition(
        state.name,
        state.type,
        state.serial,
        state.filling,
        state.sequence,
        state.nullable,
        state.defaultValue,
        List.copyOf(state.constraints),
        state.storage);
  }

  private static final class ColumnState {
    final SqlIdentifier name;
    SqlType type;
    boolean serial;
    boolean collated;
    ColumnDescriptor.Filling filling = ColumnDescriptor.Filling.DEFAULT;
    Ddl.@Nullable SequenceOptions sequence;
    List<Declaration.ColumnOption> storage = List.of();
    @Nullable Boolean nullable;

    /// Whether a NOT NULL was read with NO INHERIT, and whether one was read without.
    boolean noInherit;

    boolean inherits;

    Statement.@Nullable Expression defaultValue;
    final List<TableConstraint> constraints = new ArrayList<>();

    ColumnState(SqlIdentifier name, SqlType type, boolean serial) {
      this.name = name;
      this.type = type;
      this.serial = serial;
    }
  }

  private boolean constraint(ColumnState column) throws ParseException {
    SqlIdentifier name = in.accept(CONSTRAINT) ? in.SimpleIdentifier() : null;

    SqlToken first = in.peek(1);
    switch (first.kind) {
      case NOT -> {
        in.next();
        if (in.at(DEFERRABLE)) {
          throw in.invalid("misplaced NOT DEFERRABLE clause", first);
        }
        in.expect(NULL);
        column.nullable = nullability(column, false, first);
        boolean noInherit = in.accept("no", "inherit");
        column.noInherit |= noInherit;
        column.inherits |= !noInherit;
        if (name != null || noInherit) {
          column.constraints.add(
              new TableConstraint.NotNull(name, column.name, noInherit, /* standalone= */ false));
        }
      }
      case NULL -> {
        in.next();
        column.nullable = nullability(column, true, first);
      }
      case DEFAULT_ -> {
        in.next();
        if (column.defaultValue != null || column.serial) {
          throw in.invalid(
              (column.filling.isGenerated()
                      ? "both default and generation expression specified for column \""
                      : column.filling.isIdentity()
                          ? "both default and identity specified for column \""
                          : "multiple default values specified for column \"")
                  + column.name.getSimple()
                  + "\"",
              first);
        }
        column.defaultValue = statements.defaultValue(column.type);
      }
      case PRIMARY, UNIQUE, CHECK, REFERENCES ->
          column.constraints.add(ConstraintParser.ofColumn(statements, name, column.name));
      case COLLATE -> {
        in.next();
        if (column.collated) {
          throw in.invalid("multiple COLLATE clauses not allowed", first);
        }
        column.collated = true;
        column.type = CollationParser.collated(column.type, in);
      }
      case DEFERRABLE, INITIALLY ->
          throw in.invalid("misplaced " + first.value.toUpperCase(Locale.ROOT) + " clause", first);
      default -> {
        if (in.word(1, "options") && in.peek(2).kind == LPAREN) {
          throw in.unsupported("OPTIONS of a foreign table", first);
        }
        if (!in.word(1, "generated")) {
          if (name != null) {
            throw in.syntaxError(first);
          }
          return false;
        }
        generated(column);
      }
    }
    return true;
  }

  private Boolean nullability(ColumnState column, boolean nullable, SqlToken at) {
    if (column.nullable != null && column.nullable != nullable) {
      throw in.invalid(
          "conflicting NULL/NOT NULL declarations for column \"" + column.name.getSimple() + "\"",
          at);
    }
    return nullable;
  }

  private void generated(ColumnState column) throws ParseException {
    in.expect("generated");
    boolean always = in.accept("always");
    if (!always) {
      in.expect("by");
      in.expect(DEFAULT_);
    }
    in.expect(AS);
    ColumnDescriptor.Filling filling =
        always
            ? ColumnDescriptor.Filling.IDENTITY_ALWAYS
            : ColumnDescriptor.Filling.IDENTITY_BY_DEFAULT;
    boolean identity = in.accept("identity");
    if (identity && column.filling.isIdentity()) {
      throw in.invalid(
          "multiple identity specifications for column \"" + column.name.getSimple() + "\"",
          in.peek(0));
    }
    // A serial type brings its own default.
    if (column.defaultValue != null || (column.serial && !column.filling.isIdentity())) {
      throw in.invalid(
          (identity
                  ? "both default and identity specified for column \""
                  : "both default and generation expression specified for column \"")
              + column.name.getSimple()
              + "\"",
          in.peek(0));
    }
    if (identity) {
      column.serial = true;
      column.filling = filling;
      column.sequence = identityOptions();
      return;
    }
    if (!always) {
      throw in.invalid("for a generated column, GENERATED ALWAYS must be specified", in.peek(0));
    }
    if (column.filling.isIdentity()) {
      throw in.invalid(
          "both identity and generation expression specified for column \""
              + column.name.getSimple()
              + "\"",
          in.peek(0));
    }
    in.expect(LPAREN);
    column.defaultValue = statements.expression("column generation expression");
    in.expect(RPAREN);
    if (in.accept("stored")) {
      column.filling = ColumnDescriptor.Filling.GENERATED;
    } else {
      in.accept("virtual");
      column.filling = ColumnDescriptor.Filling.GENERATED_VIRTUAL;
    }
  }

  /// Reads the optional parentheses after AS IDENTITY.
  Ddl.@Nullable SequenceOptions identityOptions() throws ParseException {
    if (!in.accept(LPAREN)) {
      return null;
    }
    SqlToken first = in.peek(1);
    Ddl.SequenceOptions options = new SequenceParser(statements).options();
    // The column's type is that of its sequence.
    if (options.type() != null) {
      throw StatementParser.conflictingOptions();
    }
    if (options.restart() || options.ownedBy() != null) {
      throw in.unsupported("RESTART or OWNED BY in the definition of an identity column", first);
    }
    in.expect(RPAREN);
    return options;
  }
}
