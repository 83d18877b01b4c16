package io.massifdb.sqlfrontend.deparse;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.Definition;
import io.massifdb.catalog.dependency.StoredText;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.TypeDescriptor;
import io.massifdb.catalog.name.CatalogRoutines;
import io.massifdb.catalog.name.CatalogTypes;
import io.massifdb.catalog.routine.RoutineParameter;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.codec.UserValues;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.datatype.CanonicalText;
import io.massifdb.expression.datatype.UserCasts;
import io.massifdb.expression.type.SqlType;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.sqlfrontend.algebra.Clusters;
import io.massifdb.sqlfrontend.bind.Binder;
import io.massifdb.sqlfrontend.bind.context.BindContext;
import io.massifdb.sqlfrontend.bind.context.SqlBodies;
import io.massifdb.sqlfrontend.bind.result.BoundStatement;
import io.massifdb.sqlfrontend.bind.result.Heading;
import io.massifdb.sqlfrontend.bind.scope.Clause;
import io.massifdb.sqlfrontend.bind.scope.Resolutions;
import io.massifdb.sqlfrontend.deparse.Printed.Shape;
import io.massifdb.sqlfrontend.lexer.Lexer;
import io.massifdb.sqlfrontend.parser.SqlParser;
import io.massifdb.sqlfrontend.tree.Expr;
import io.massifdb.sqlfrontend.tree.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/// Binds definitions and prints them. Confined to one statement.
public final class Deparser {
  private final BindContext context;
  private final EvaluationContext session;
  private final Supplier<Resolutions> newResolutions;

  /// @param session supplies the time zone, styles and current time for reading and writing
  ///   constants
  public Deparser(BindContext context, EvaluationContext session) {
    this(context, session, Resolutions::new);
  }

  private Deparser(
      BindContext context, EvaluationContext session, Supplier<Resolutions> newResolutions) {
    this.context = context;
    this.session = session;
    this.newResolutions = newResolutions;
  }

  /// Converts a definition as its author wrote it to the stored form.
  ///
  /// @throws SqlException if the definition does not bind by PostgreSQL's rules
  public String stored(Definition definition) {
    String text =
        new Deparser(context, session, Resolutions::ofNew)
            .store(
                definition,
                (constant, type) -> CanonicalText.of(constant, type, session),
                UnaryOperator.identity());
    if (!functionCasts(definition.withText(text)).isEmpty()) {
      throw unwrittenCast();
    }
    return text;
  }

  /// The ids of the casts with a function to which the definition leaves a conversion. A stored
  /// text should leave none, since it would change its meaning with the cast.
  public Set<Long> functionCasts(Definition definition) {
    Resolutions resolutions = new Resolutions();
    if (Each.any(casts().casts(), it -> it.functionId() != 0)) {
      DefinitionTree.of(definition).forEach(it -> bind(definition, it, resolutions));
    }
    return resolutions.functionCasts();
  }

  private static SqlException unwrittenCast() {
    return new SqlException(
            SqlState.FEATURE_NOT_SUPPORTED,
            "this implicit use of a cast's function is not supported in a stored definition")
        .withHint("Write the cast explicitly.");
  }

  /// The stored form after a type has changed: with the new names of its labels and fields.
  ///
  /// @param retyped from a type of the present catalog to what it becomes
  public String retyped(Definition definition, UnaryOperator<SqlType> retyped) {
    return store(
        definition,
        (text, type) ->
            retyped.apply(type).equals(type)
                ? text
                : UserValues.respelled(text, type, retyped.apply(type)),
        retyped);
  }

  /// As [#stored], where the author's session is gone. A constant that would depend on it keeps its
  /// text.
  public String storedWithoutSession(Definition definition) {
    return store(definition, CanonicalText::withoutSession, UnaryOperator.identity());
  }

  /// PostgreSQL's text; a query ends without its semicolon.
  public String shown(Definition definition, Style style) {
    return shown(definition, style, 0);
  }

  /// @param width beyond which a query's lists go on in a new line; negative for never
  public String shown(Definition definition, Style style, int width) {
    return show(definition, style, width).text();
  }

  /// Prints an index key, in parentheses unless it looks like a call or is a column. Its COLLATE
  /// stands behind them.
  public String indexKey(Definition definition, Style style) {
    return show(definition, style, 0, Deparser::indexKey).text();
  }

  private static Printed indexKey(Printer printer, Expr key) {
    Expr bare = key instanceof Expr.Collate it ? it.operand() : key;
    Printed printed = printer.expressions.print(bare);
    String text =
        printed.shape() == Shape.CALL
                || printed.shape() == Shape.KEYWORD_CALL
                || (key instanceof Expr.Collate && bare instanceof Expr.ColumnRef)
            ? printed.text()
            : "(" + printed.text() + ")";
    return new Printed(
        key instanceof Expr.Collate it
            ? text + " COLLATE " + printer.objects.ofCollation(it)
            : text,
        Shape.OPEN);
  }

  private static Printed expression(Printer printer, Expr expression) {
    return printer.expressions.print(expression);
  }

  /// Binds an expression over the table's row that DDL will run within a statement of its own,
  /// which checks no privilege.
  ///
  /// @throws SqlException 42501 if its author may not use a schema that it names
  public void requireBindable(String sql, TableDescriptor table) {
    Definition definition = new Definition(table, Definition.Kind.INDEXED, 0, sql);
    DefinitionTree.of(definition).forEach(it -> bind(definition, it, new Resolutions()));
  }

  /// Whether the definition can be bound.
  public boolean isValid(Definition definition) {
    try {
      DefinitionTree.of(definition).forEach(it -> bind(definition, it, new Resolutions()));
      return true;
    } catch (SqlException e) {
      Work.checkpoint();
      return false;
    }
  }

  private Printed show(Definition definition, Style style, int width) {
    return show(definition, style, width, Deparser::expression);
  }

  /// @param root prints the definition if it is an expression
  private Printed show(
      Definition definition, Style style, int width, BiFunction<Printer, Expr, Printed> root) {
    try {
      return print(
          definition,
          style,
          width,
          (text, type) -> CanonicalText.shown(text, type, session),
          UnaryOperator.identity(),
          root);
    } catch (SqlException e) {
      Work.checkpoint();
      if (StoredText.references(definition.text()).isEmpty()) {
        // An earlier release has accepted it, and it means what its names mean when it is used.
        return new Printed(StoredText.replace(definition.text(), _ -> ""), Shape.OPEN);
      }
      throw e;
    }
  }

  private String store(
      Definition definition, Literals.Spelling spelling, UnaryOperator<SqlType> retyped) {
    return StoredText.resolved(
        print(definition, Style.STORED, 0, spelling, retyped, Deparser::expression).text());
  }

  private Printed print(
      Definition definition,
      Style style,
      int width,
      Literals.Spelling spelling,
      UnaryOperator<SqlType> retyped,
      BiFunction<Printer, Expr, Printed> root) {
    List<Printed> parts =
        Each.map(
            DefinitionTree.of(definition),
            it -> print(definition, it, style, width, spelling, retyped, root));
    return parts.size() == 1
        ? parts.getFirst()
        : new Printed(String.join(";\n", Each.map(parts, Printed::text)), Shape.OPEN);
  }

  private Printed print(
      Definition definition,
      DefinitionTree tree,
      Style style,
      int width,
      Literals.Spelling spelling,
      UnaryOperator<SqlType> retyped,
      BiFunction<Printer, Expr, Printed> root) {
    Resolutions resolutions = newResolutions.get();
    bind(definition, tree, resolutions);
    if (style == Style.STORED && resolutions.hasRivalCasts()) {
      throw unwrittenCast();
    }
    ObjectTexts objects = new ObjectTexts(context, style);
    Layout layout =
        new Layout(
            style != Style.STORED && !(definition.isBody() && tree.expression() != null), width);
    Printer printer =
        new Printer(
            style,
            resolutions,
            layout,
            objects,
            new Literals(style, objects, new NamedConstants(context, session, objects), spelling),
            retyped);
    if (definition.isBody()) {
      layout.setLevel(1);
      printer.allowsChanges = true;
      printer.parameters = parameters((RoutineDescriptor) definition.owner(), tree, style);
    }
    if (style != Style.STORED
        && definition.kind() == Definition.Kind.QUERY
        && !definition.isBody()
        && !context.catalog().postgresVersion().qualifiesColumnsOfSoleTable()) {
      printer.entries.omitSoleItem();
    }
    if (definition.isOfPolicy()) {
      printer.entries.belongTo(definition.owner().name());
    }
    try {
      Expr expression = tree.expression();
      Printed printed =
          expression != null
              ? root.apply(printer, expression)
              : new Printed(
                  tree.statement() instanceof Statement.Query query
                      ? new QueryPrinter(printer)
                          .print(query.node(), names(definition, style), !definition.isBody())
                      : ChangePrinter.print(
                          (Statement.Change) requireNonNull(tree.statement()), false, printer),
                  Shape.OPEN);
      return new Printed(layout.finish(printed.text()), printed.shape());
    } catch (StackOverflowError e) {
      throw Lexer.tooDeep();
    }
  }

  /// Returns the text of each parameter. If the body reads a table, names are qualified by the
  /// routine, because a column of the same name would win.
  private static List<String> parameters(
      RoutineDescriptor routine, DefinitionTree body, Style style) {
    String prefix = body.hasTable() ? Printer.name(routine.name()) + "." : "";
    List<String> texts = new ArrayList<>();
    for (RoutineParameter input : routine.inputs()) {
      texts.add(
          style == Style.STORED || input.name().isEmpty()
              ? "$" + (texts.size() + 1)
              : prefix + Printer.name(input.name()));
    }
    return texts;
  }

  /// A view's columns may have been named or renamed apart from its query.
  private static List<String> names(Definition query, Style style) {
    return style == Style.STORED || query.kind() == Definition.Kind.TRIGGER || query.isBody()
        ? List.of()
        : ((TableDescriptor) query.owner())
            .visibleColumns().stream().map(ColumnDescriptor::name).toList();
  }

  /// The result columns of a view's query.
  ///
  /// @throws SqlException if the query does not bind
  public List<Heading> headings(TableDescriptor view) {
    Statement query = SqlParser.parseOne(Definition.queryOf(view).text()).statement();
    Binder binder = new Binder(context, Clusters.create(), new Resolutions());
    return casts().during(() -> binder.bind(query)).statement()
            instanceof BoundStatement.Select select
        ? select.query().columns()
        : List.of();
  }

  private UserCasts casts() {
    return context
        .catalog()
        .database(context.databaseId())
        .map(DatabaseDescriptor::casts)
        .orElse(new UserCasts(List.of()));
  }

  /// Notes in the resolutions what the nodes of one of the definition's trees mean.
  public void bind(Definition definition, DefinitionTree tree, Resolutions resolutions) {
    Binder binder = new Binder(contextOf(definition), Clusters.create(), resolutions);
    try {
      Statement statement = tree.statement();
      var _ =
          casts()
              .during(() ->
                  statement != null
                      ? binder.bind(statement)
                      : bind(definition, requireNonNull(tree.expression()), binder));
    } catch (SqlException e) {
      // Positions count from the definition's own text, which the client has not sent by itself.
      throw e.withPosition(0);
    }
  }

  private BindContext contextOf(Definition definition) {
    if (!definition.isBody()) {
      return context;
    }
    RoutineDescriptor routine =
        CatalogRoutines.current((RoutineDescriptor) definition.owner(), context.catalog());
    return context
        .withParameterTypes(new ArrayList<>(routine.inputTypes()))
        .withVariables(SqlBodies.variables(routine));
  }

  private Expr bind(Definition definition, Expr tree, Binder binder) {
    if (definition.owner() instanceof TypeDescriptor domain) {
      SqlType base = domain.type().base();
      var _ =
          definition.kind() == Definition.Kind.DOMAIN_CHECK
              ? binder.valueCondition(tree, CatalogTypes.valueType(domain, context.catalog()))
              : binder.expression(
                  tree, Clause.DEFAULT, null, ColumnDescriptor.of(1, domain.name(), base, true));
      return tree;
    }
    if (definition.owner() instanceof RoutineDescriptor routine) {
      RoutineParameter parameter = routine.parameters().get(definition.number());
      SqlType type = parameter.type();
      var _ =
          binder.expression(
              tree,
              Clause.DEFAULT,
              null,
              !type.kind().isPolymorphic()
                  ? ColumnDescriptor.of(1, parameter.name(), type, true)
                  : Literals.isUntyped(tree)
                      ? ColumnDescriptor.of(1, parameter.name(), SqlType.UNKNOWN, true)
                      : null);
      return tree;
    }
    TableDescriptor table = (TableDescriptor) definition.owner();
    var _ =
        switch (definition.kind()) {
          case DEFAULT ->
              binder.expression(tree, Clause.DEFAULT, null, table.column(definition.number()));
          case GENERATED ->
              binder.expression(tree, Clause.GENERATED, table, table.column(definition.number()));
          case INDEXED -> binder.expression(tree, Clause.INDEX, table, null);
          case POLICY_USING, POLICY_CHECK -> binder.expression(tree, Clause.POLICY, table, null);
          case TTL -> binder.expression(tree, Clause.TTL, table, null);
          case CHECK -> binder.expression(tree, Clause.CHECK, table, null);
          case QUERY, TRIGGER, PARAMETER_DEFAULT, ROUTINE, DOMAIN_DEFAULT, DOMAIN_CHECK ->
              throw new AssertionError(definition.kind());
        };
    return tree;
  }
}
