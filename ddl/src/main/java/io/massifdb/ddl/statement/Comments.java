package io.massifdb.ddl.statement;

import static io.massifdb.ddl.DdlContext.last;

import io.massifdb.catalog.descriptor.Commented;
import io.massifdb.catalog.descriptor.Descriptor;
import io.massifdb.catalog.descriptor.EventTrigger;
import io.massifdb.catalog.descriptor.NotNullNames;
import io.massifdb.catalog.descriptor.ObjectComments;
import io.massifdb.catalog.descriptor.ObjectComments.Target;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.catalog.descriptor.SearchObject;
import io.massifdb.catalog.descriptor.SequenceDescriptor;
import io.massifdb.catalog.descriptor.StatisticsObject;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.TypeDescriptor;
import io.massifdb.catalog.name.CatalogTypes;
import io.massifdb.catalog.publication.PublishedTable;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.ddl.declaration.StatisticsDeclarations;
import io.massifdb.ddl.extension.Extensions;
import io.massifdb.ddl.extension.SearchObjects;
import io.massifdb.ddl.policy.Policies;
import io.massifdb.ddl.trigger.EventTriggers;
import io.massifdb.ddl.trigger.Triggers;
import io.massifdb.ddl.type.CastDefinitions;
import io.massifdb.ddl.type.CollationDefinitions;
import io.massifdb.ddl.type.TypeDefinitions;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collation.BuiltInCollations;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.datatype.Casts;
import io.massifdb.expression.datatype.UserCasts;
import io.massifdb.expression.ignored.Ignored;
import io.massifdb.expression.type.RowType;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.tree.Ddl;
import java.util.Objects;
import java.util.Optional;
import org.apache.calcite.sql.SqlIdentifier;

/// Implements COMMENT.
public final class Comments {

  private final Ddl.Comment statement;
  private final SqlIdentifier name;
  private final DdlContext context;

  private Comments(Ddl.Comment statement, DdlContext context) {
    this.statement = statement;
    this.name = statement.name();
    this.context = context;
  }

  public static SchemaChange comment(Ddl.Comment statement, DdlContext context) {
    return new Comments(statement, context).change();
  }

  private SchemaChange change() {
    String text = statement.text();
    return switch (statement.objectKind()) {
      case "table", "view", "materialized view" -> store(table(name), Target.named("table", ""));
      case "column" -> column();
      case "index" -> {
        DdlContext.FoundIndex found =
            context.findIndex(name).orElseThrow(() -> DdlContext.undefinedTable(name));
        context.requireOwner("index", last(name), found.table().owner());
        yield store(found.table(), Target.named("index", found.index().name()));
      }
      case "constraint" -> constraint();
      case "domain constraint" -> domainConstraint();
      case "trigger" -> Triggers.comment(name, text, context);
      case Policies.COMMENT_KIND -> {
        TableDescriptor table = table(name.skipLast(1));
        String policy = Policies.existing(last(name), table).name();
        yield store(table, Target.named(Policies.COMMENT_KIND, policy));
      }
      case "rule" -> rule();
      case "extension" -> Extensions.comment(last(name), text, context);
      case "text search configuration" ->
          SearchObjects.comment(SearchObject.Kind.CONFIGURATION, name, text, context);
      case "text search dictionary" ->
          SearchObjects.comment(SearchObject.Kind.DICTIONARY, name, text, context);
      case "schema" -> schema();
      case "sequence" ->
          context.existing(name) instanceof SequenceDescriptor sequence
              ? store(sequence, Target.WHOLE)
              : refuse(SqlState.WRONG_OBJECT_TYPE, "\"" + last(name) + "\" is not a sequence");
      case "type", "domain" -> type();
      case "database" ->
          context
              .catalog()
              .database(last(name))
              .map(it -> store(it, Target.WHOLE))
              // As in PostgreSQL, so that a dump loads into a database of another name.
              .orElseGet(() ->
                  SchemaChange.nothing(context.catalog(), SqlState.WARNING.code(), absence()));
      case "role" ->
          context
              .catalog()
              .role(last(name))
              .map(it -> store(it, Target.WHOLE))
              .orElseGet(this::missing);
      case "collation" ->
          CollationDefinitions.find(name, context)
              .map(it -> ofDatabase(it.defined().id()))
              .orElseGet(() -> BuiltInCollations.find(last(name)) == null ? missing() : notKept());
      case "publication" ->
          PublishedTable.find(last(name), context.databaseId(), context.catalog())
              .map(it -> ofDatabase(it.id()))
              .orElseGet(this::missing);
      case "cast" -> cast();
      case EventTrigger.KIND -> {
        if (!name.isSimple()) {
          throw new SqlException(SqlState.SYNTAX_ERROR, "event trigger name cannot be qualified");
        }
        yield ofDatabase(EventTriggers.owned(last(name), context).id());
      }
      case StatisticsObject.COMMENT_KIND -> statistics();
      case "access method",
          "language",
          "large object",
          "operator class",
          "operator family",
          "procedural language",
          "tablespace",
          "text search parser",
          "text search template" ->
          notKept();
      default -> missing();
    };
  }

  private SchemaChange column() {
    if (name.isSimple()) {
      throw new SqlException(SqlState.SYNTAX_ERROR, "column name must be qualified");
    }
    SqlIdentifier holder = name.skipLast(1);
    Target column = Target.named("column", last(name));
    if (context.order().relation(holder.names).orElse(null) instanceof TypeDescriptor type
        && type.type().user() instanceof RowType row) {
      context.requireOwner(type);
      if (row.indexOf(last(name)) < 0) {
        throw new SqlException(
            SqlState.UNDEFINED_COLUMN,
            "column \"%s\" of relation \"%s\" does not exist".formatted(last(name), type.name()));
      }
      return store(type, column);
    }
    TableDescriptor table = table(holder);
    var _ = DdlContext.column(table, name);
    return store(table, column);
  }

  private SchemaChange constraint() {
    TableDescriptor table = table(name.skipLast(1));
    if (!table.hasConstraint(last(name))
        && NotNullNames.column(table, last(name)).isEmpty()
        && table.triggers().named(last(name)).filter(it -> it.constraint() != null).isEmpty()) {
      throw new SqlException(
          SqlState.UNDEFINED_OBJECT,
          "constraint \"%s\" for table \"%s\" does not exist".formatted(last(name), table.name()));
    }
    return store(table, Target.named("constraint", last(name)));
  }

  private SchemaChange domainConstraint() {
    TypeDescriptor type = TypeDefinitions.type(name.skipLast(1), true, context);
    if (!Each.any(
            CatalogTypes.ownChecks(type, context.catalog()), it -> it.name().equals(last(name)))
        && !CatalogTypes.ownNotNull(type, context.catalog()).equals(Optional.of(last(name)))) {
      throw new SqlException(
          SqlState.UNDEFINED_OBJECT,
          "constraint \"%s\" for domain %s does not exist".formatted(last(name), type.name()));
    }
    return store(type, Target.named("constraint", last(name)));
  }

  /// The only rules are those that `pg_rewrite` shows for views.
  private SchemaChange rule() {
    return last(name).equals("_RETURN")
            && !name.isSimple()
            && context.findRelation(name.skipLast(1)).orElse(null) instanceof TableDescriptor view
            && view.viewSql() != null
        ? store(view, Target.named("rule", ""))
        : missing();
  }

  private SchemaChange statistics() {
    StatisticsDeclarations.Found found = StatisticsDeclarations.find(name, context).orElse(null);
    if (found == null) {
      return StatisticsDeclarations.notFound(name, false, context);
    }
    context.requireOwner("statistics object", last(name), found.table().owner());
    return found.object().isListed()
        ? store(found.table(), Target.named(StatisticsObject.COMMENT_KIND, last(name)))
        : SchemaChange.of(context.catalog());
  }

  private SchemaChange schema() {
    SchemaDescriptor schema = context.schemaNamed(last(name));
    context.requireOwner(schema);
    if (Objects.equals(schema.comment(), statement.text())) {
      return SchemaChange.of(context.catalog());
    }
    // The empty text hides the comment that `public` begins with.
    String text = Objects.requireNonNullElse(statement.text(), "");
    return store(schema, schema.comments().with(Target.WHOLE, text));
  }

  private SchemaChange type() {
    boolean domain = statement.objectKind().equals("domain");
    return switch (context.order().type(name.names).orElse(null)) {
      case TypeDescriptor type when type.isDomain() || !domain -> store(type, Target.WHOLE);
      case TableDescriptor table when !domain && context.rights().owns(table.owner()) ->
          store(table, Target.named("type", ""));
      case TableDescriptor table when !domain ->
          refuse(SqlState.INSUFFICIENT_PRIVILEGE, "must be owner of type " + table.name());
      case TypeDescriptor type ->
          refuse(SqlState.WRONG_OBJECT_TYPE, "\"" + type.name() + "\" is not a domain");
      case null, default -> !domain && SqlType.fromName(last(name)) != null ? notKept() : missing();
    };
  }

  private SchemaChange cast() {
    SqlType source = context.resolve(statement.types().getFirst());
    SqlType target = context.resolve(statement.types().getLast());
    UserCasts.UserCast found = context.database().casts().find(source, target);
    if (found == null && Casts.listed(source, target) == null) {
      throw new SqlException(
          SqlState.UNDEFINED_OBJECT, CastDefinitions.named(source, target) + " does not exist");
    }
    return found == null ? notKept() : ofDatabase(found.id());
  }

  private TableDescriptor table(SqlIdentifier named) {
    Relation found =
        context.findRelation(named).orElseThrow(() -> DdlContext.undefinedTable(named));
    if (found instanceof TableDescriptor table) {
      context.requireOwner(table);
      return table;
    }
    throw new SqlException(SqlState.WRONG_OBJECT_TYPE, "\"" + last(named) + "\" is not a table");
  }

  /// Stores the comment on an object that has no descriptor of its own.
  private SchemaChange ofDatabase(long id) {
    return store(context.database(), Target.numbered(statement.objectKind(), id));
  }

  private <T extends Descriptor & Commented> SchemaChange store(T holder, Target target) {
    return store(holder, holder.comments().with(target, statement.text()));
  }

  private <T extends Descriptor & Commented> SchemaChange store(T holder, ObjectComments comments) {
    return SchemaChange.of(
        context.catalog().with(holder.withComments(comments).withVersion(holder.version() + 1)));
  }

  private SchemaChange notKept() {
    return unchanged(
        new SchemaChange.Notice("00000", subject() + " has no effect", Ignored.COMMENT.reason()));
  }

  /// Removing a comment that is not kept needs no notice.
  private SchemaChange unchanged(SchemaChange.Notice notice) {
    SchemaChange change = SchemaChange.of(context.catalog());
    return statement.text() == null ? change : change.with(notice);
  }

  private String subject() {
    return "comment on %s \"%s\"".formatted(statement.objectKind(), name);
  }

  private SchemaChange missing() {
    return refuse(SqlState.UNDEFINED_OBJECT, absence());
  }

  private String absence() {
    return "%s \"%s\" does not exist".formatted(statement.objectKind(), name);
  }

  private static SchemaChange refuse(SqlState state, String message) {
    throw new SqlException(state, message);
  }
}
