package io.massifdb.ddl.type;

import static io.massifdb.ddl.DdlContext.last;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.Definition;
import io.massifdb.catalog.SystemSchemas;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.GeneratedNames;
import io.massifdb.catalog.descriptor.NotNullConstraint;
import io.massifdb.catalog.descriptor.Owner;
import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.TypeDeclaration;
import io.massifdb.catalog.descriptor.TypeDescriptor;
import io.massifdb.catalog.name.CatalogCollations;
import io.massifdb.catalog.name.CatalogTypes;
import io.massifdb.catalog.privilege.Rights;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.Names;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.ddl.definition.TypeUses;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.AsciiFunctions;
import io.massifdb.expression.collation.BuiltInCollations;
import io.massifdb.expression.collation.Collation;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.type.DomainType;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.kvapi.FormatFeature;
import io.massifdb.planner.plan.ExpressionTree;
import io.massifdb.sqlfrontend.tree.Ddl.TableConstraint;
import io.massifdb.sqlfrontend.tree.Statement;
import io.massifdb.sqlfrontend.tree.TypeChange;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/// Implements CREATE and ALTER DOMAIN. Conditions are bound once, here, and evaluated by casts to
/// the domain.
public final class Domains {
  private Domains() {}

  public static SchemaChange create(TypeChange.CreateDomain create, DdlContext context) {
    SchemaDescriptor schema = context.targetSchema(create.name());
    String name = last(create.name());
    TypeDefinitions.requireFree(schema.id(), name, context);
    SqlType given = TableRowTypes.resolvePart(create.base(), context);
    // The descriptor of a domain over a domain stores only the underlying base type.
    if (context.catalog().relation(given.catalogOid()).orElse(null) instanceof TypeDescriptor below
        && !context.rights().mayUse(below)) {
      throw Rights.denied("type", below.name());
    }
    if (given.kind() == TypeKind.RECORD && given.row() == null) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED, "a domain over " + given + " is not supported");
    }
    DomainType below = given.domain();
    Statement.Expression value = create.defaultValue();
    DomainType domain =
        new DomainType(
            TypeDefinitions.newOid(context),
            TypeDefinitions.newOid(context),
            TypeDefinitions.shown(schema, name),
            given.base(),
            create.notNull() || (below != null && below.notNull()),
            below == null ? null : below.defaultSql(),
            below == null ? List.of() : below.checks());
    if (value != null) {
      domain =
          changed(
              domain,
              domain.notNull(),
              stored(draft(domain, context), Definition.Kind.DOMAIN_DEFAULT, value, context),
              domain.checks());
    }
    for (TableConstraint.Check check : create.checks()) {
      domain = with(domain, name, below == null ? 0 : below.oid(), check, context);
    }
    Collation stated = create.base().statedCollation();
    String codePoints =
        stated == null
            ? CatalogTypes.codePointCollation(given, context.catalog())
            : BuiltInCollations.listedName(stated.name());
    SchemaChange added = TypeDefinitions.added(schema, name, SqlType.domain(domain), context);
    added = DomainNotNulls.named(added, domain.oid(), create.notNullName(), false);
    TypeDescriptor type =
        ((TypeDescriptor) added.catalog().relation(domain.oid()).orElseThrow())
            .withDeclaration(new TypeDeclaration(List.of(), codePoints));
    return added.then(
        SchemaChange.of(
            added.catalog().with(below == null ? type : type.withBaseDomain(below.oid()))));
  }

  /// Applies a step to a domain and to all domains over it, which hold copies of its constraints.
  private static SchemaChange withDerived(
      TypeDescriptor type,
      DdlContext context,
      BiFunction<TypeDescriptor, DdlContext, SchemaChange> step) {
    SchemaChange change = step.apply(type, context);
    for (TypeDescriptor other : context.catalog().types(type.databaseId())) {
      if (other.baseDomainId() == type.id()) {
        change = change.then(withDerived(other, context.with(change.catalog()), step));
      }
    }
    return change;
  }

  /// Adds a constraint. A domain from before format 7 does not name its base, so a warning names
  /// each one that looks as if it had been declared over this one.
  private static SchemaChange tightened(
      TypeDescriptor type,
      DdlContext context,
      BiFunction<TypeDescriptor, DdlContext, SchemaChange> step) {
    SchemaChange change = withDerived(type, context, step);
    for (TypeDescriptor other : context.catalog().types(type.databaseId())) {
      if (other.isDomain()
          && other.baseDomainId() == 0
          && other.id() > type.id()
          && holdsCopies(definition(other), definition(type))) {
        change =
            change.with(
                new SchemaChange.Notice(
                    "01000",
                    "domain %s does not get the new constraint".formatted(other.name()),
                    "It has the constraints of %s, but no base domain is recorded. Alter it too."
                        .formatted(type.name())));
      }
    }
    return change;
  }

  private static boolean holdsCopies(DomainType domain, DomainType of) {
    return !of.checks().isEmpty() && domain.checks().containsAll(of.checks());
  }

  private static DomainType definition(TypeDescriptor type) {
    return Objects.requireNonNull(type.type().domain());
  }

  private static @Nullable DomainType baseDomain(TypeDescriptor type, DdlContext context) {
    return context.catalog().relation(type.baseDomainId()).orElse(null)
            instanceof TypeDescriptor base
        ? base.type().domain()
        : null;
  }

  private static DomainType withCopy(DomainType domain, DomainType.Check check) {
    String name = find(domain, check.name()) == null ? check.name() : free(domain, check.name());
    List<DomainType.Check> checks = new ArrayList<>(domain.checks());
    checks.add(new DomainType.Check(name, check.sql(), check.condition()));
    return changed(domain, domain.notNull(), domain.defaultSql(), checks);
  }

  private static DomainType withoutCopy(DomainType domain, DomainType.Check check) {
    List<DomainType.Check> checks = new ArrayList<>(domain.checks());
    DomainType.copyOf(check, checks).ifPresent(checks::remove);
    return changed(domain, domain.notNull(), domain.defaultSql(), checks);
  }

  private static DomainType with(
      DomainType domain,
      String name,
      long baseId,
      TableConstraint.Check check,
      DdlContext context) {
    String chosen = check.name() == null ? free(domain, name) : last(check.name());
    requireFree(domain, name, chosen);
    List<DomainType.Check> checks = new ArrayList<>(domain.checks());
    TypeDescriptor owner = draft(domain, context).withBaseDomain(baseId);
    String sql = stored(owner, Definition.Kind.DOMAIN_CHECK, check.condition(), context);
    Expression condition =
        context.values().condition(sql, CatalogTypes.valueType(owner, context.catalog()));
    if (ExpressionTree.any(condition, Domains::hasAsciiLetters)
        && !context.values().isActive(FormatFeature.ASCII_LETTERS_IN_TYPES)) {
      throw SqlException.notFinalized("COLLATE \"C\" in a check of a domain");
    }
    checks.add(new DomainType.Check(chosen, sql, condition));
    return changed(domain, domain.notNull(), domain.defaultSql(), checks);
  }

  private static boolean hasAsciiLetters(Expression node) {
    return switch (node) {
      case Expression.Call call -> !AsciiFunctions.collationOf(call.function()).isEmpty();
      case Expression.Quantified it -> !AsciiFunctions.collationOf(it.operator()).isEmpty();
      default -> false;
    };
  }

  /// Describes a domain that may not be in the catalog yet.
  private static TypeDescriptor draft(DomainType domain, DdlContext context) {
    return new TypeDescriptor(
        domain.oid(),
        context.databaseId(),
        0,
        domain.name(),
        SqlType.domain(domain),
        0,
        Owner.named(context.user()));
  }

  private static String stored(
      TypeDescriptor owner,
      Definition.Kind kind,
      Statement.Expression written,
      DdlContext context) {
    return context.deparser().stored(new Definition(owner, kind, 0, written.sql()));
  }

  private static String free(DomainType domain, String name) {
    return GeneratedNames.choose(name, List.of(), "check", it -> find(domain, it) != null);
  }

  private static DomainType.@Nullable Check find(DomainType domain, String name) {
    return domain.checks().stream().filter(it -> it.name().equals(name)).findFirst().orElse(null);
  }

  private static DomainType changed(
      DomainType domain,
      boolean notNull,
      @Nullable String defaultSql,
      List<DomainType.Check> checks) {
    return new DomainType(
        domain.oid(), domain.arrayOid(), domain.name(), domain.base(), notNull, defaultSql, checks);
  }

  static DomainType named(DomainType domain, String name) {
    return new DomainType(
        domain.oid(),
        domain.arrayOid(),
        name,
        domain.base(),
        domain.notNull(),
        domain.defaultSql(),
        domain.checks());
  }

  public static SchemaChange setDefault(TypeChange.SetDomainDefault set, DdlContext context) {
    Statement.Expression value = set.value();
    return change(
        TypeDefinitions.type(set.name(), true, context),
        domain ->
            changed(
                domain,
                domain.notNull(),
                value == null
                    ? null
                    : stored(
                        draft(domain, context), Definition.Kind.DOMAIN_DEFAULT, value, context),
                domain.checks()),
        context);
  }

  public static SchemaChange setNotNull(TypeChange.SetDomainNotNull set, DdlContext context) {
    TypeDescriptor type = TypeDefinitions.type(set.name(), true, context);
    SchemaChange change = setNotNull(type, set.notNull(), context);
    return CatalogTypes.ownNotNull(type, context.catalog()).isPresent()
        ? change
        : DomainNotNulls.named(change, type.id(), set.constraint(), true);
  }

  private static SchemaChange setNotNull(TypeDescriptor type, boolean wanted, DdlContext context) {
    DomainType base = baseDomain(type, context);
    boolean notNull = wanted || (base != null && base.notNull());
    UnaryOperator<DomainType> edit = it -> changed(it, notNull, it.defaultSql(), it.checks());
    if (!wanted) {
      // The domains over this one keep NOT NULL, because they may have declared it themselves.
      return change(type.withNotNull(NotNullConstraint.UNNAMED), edit, context);
    }
    return tightened(
        type,
        context,
        (each, current) ->
            verified(
                change(each, edit, current),
                each,
                type,
                "value IS NOT DISTINCT FROM NULL",
                SqlState.NOT_NULL_VIOLATION,
                "contains null values"));
  }

  public static SchemaChange addCheck(TypeChange.AddDomainCheck add, DdlContext context) {
    TypeDescriptor type = TypeDefinitions.type(add.name(), true, context);
    DomainType.Check check =
        with(definition(type), type.name(), type.baseDomainId(), add.check(), context)
            .checks()
            .getLast();

    DomainNotNulls.requireFree(type, check.name(), context);
    return tightened(
        type.withDeclaration(type.declaration().withValidated(check.name(), !add.notValid())),
        context,
        (each, current) -> {
          SchemaChange change = change(each, domain -> withCopy(domain, check), current);
          return add.notValid()
              ? change
              : verified(change, each, type, add.check().condition().sql());
        });
  }

  public static SchemaChange validateCheck(
      TypeChange.ValidateDomainCheck validate, DdlContext context) {
    TypeDescriptor type = TypeDefinitions.type(validate.name(), true, context);
    if (DomainNotNulls.isNamed(type, validate.constraint(), context)) {
      throw new SqlException(
          SqlState.WRONG_OBJECT_TYPE,
          "constraint \"%s\" of domain \"%s\" is not a check constraint"
              .formatted(validate.constraint(), type.name()));
    }
    String condition = existing(type, validate.constraint()).sql();
    return withDerived(
        type.withDeclaration(type.declaration().withValidated(validate.constraint(), true)),
        context,
        (each, current) ->
            verified(change(each, UnaryOperator.identity(), current), each, type, condition));
  }

  public static SchemaChange renameCheck(TypeChange.RenameDomainCheck rename, DdlContext context) {
    TypeDescriptor type = TypeDefinitions.type(rename.name(), true, context);
    if (DomainNotNulls.isNamed(type, rename.constraint(), context)) {
      TypeDescriptor commented =
          type.withComments(
              type.comments().renamed("constraint", rename.constraint(), rename.newName()));
      return DomainNotNulls.named(
          change(commented, UnaryOperator.identity(), context),
          type.id(),
          new SqlIdentifier(rename.newName(), SqlParserPos.ZERO),
          true);
    }
    DomainType.Check old = existing(type, rename.constraint());
    DomainType.Check renamed = new DomainType.Check(rename.newName(), old.sql(), old.condition());
    DomainNotNulls.requireFree(type, renamed.name(), context);
    return change(
        type.withDeclaration(type.declaration().withCheckRenamed(old.name(), renamed.name()))
            .withComments(type.comments().renamed("constraint", old.name(), renamed.name())),
        domain -> {
          requireFree(domain, type.name(), rename.newName());
          List<DomainType.Check> checks = new ArrayList<>(domain.checks());
          checks.set(checks.indexOf(old), renamed);
          return changed(domain, domain.notNull(), domain.defaultSql(), checks);
        },
        context);
  }

  private static DomainType.Check existing(TypeDescriptor type, String constraint) {
    DomainType.Check check = find(Objects.requireNonNull(type.type().domain()), constraint);
    if (check == null) {
      throw new SqlException(SqlState.UNDEFINED_OBJECT, missing(type, constraint));
    }
    return check;
  }

  private static String missing(TypeDescriptor type, String constraint) {
    return "constraint \"%s\" of domain \"%s\" does not exist".formatted(constraint, type.name());
  }

  private static void requireFree(DomainType domain, String name, String constraint) {
    if (find(domain, constraint) != null) {
      throw duplicate(name, constraint);
    }
  }

  static SqlException duplicate(String domain, String constraint) {
    return new SqlException(
        SqlState.DUPLICATE_OBJECT,
        "constraint \"" + constraint + "\" for domain \"" + domain + "\" already exists");
  }

  static boolean hasCheck(TypeDescriptor type, String name) {
    return find(definition(type), name) != null;
  }

  private static SchemaChange verified(
      SchemaChange change, TypeDescriptor type, TypeDescriptor declaring, String condition) {
    return verified(
        change,
        type,
        declaring,
        "NOT (" + condition + ")",
        SqlState.CHECK_VIOLATION,
        "contains values that violate the new constraint");
  }

  /// Adds checks of the existing rows, in which the column replaces VALUE.
  private static SchemaChange verified(
      SchemaChange change,
      TypeDescriptor type,
      TypeDescriptor declaring,
      String violated,
      SqlState state,
      String what) {
    SchemaChange result = change;
    for (TableDescriptor table : TypeUses.tables(type, change.catalog())) {
      if (table.kind() != TableDescriptor.Kind.TABLE) {
        continue;
      }
      for (ColumnDescriptor column : table.visibleColumns()) {
        if (column.type().catalogOid() == type.type().catalogOid()) {
          String condition = violation(column, violated, declaring, change.catalog());
          SqlException error =
              new SqlException(
                  state,
                  "column \"%s\" of table \"%s\" %s".formatted(column.name(), table.name(), what));

          result =
              result.with(
                  new SchemaChange.NewCheck(
                      table.id(), condition, _ -> error, null, declaring.id()));
        } else if (TypeUses.uses(column.type(), type.type())) {
          throw TypeUses.inUse(type, table, column);
        }
      }
    }
    return result;
  }

  /// Returns the condition under which the column of a table's row violates a check of its domain.
  public static String violation(
      ColumnDescriptor column, DomainType.Check check, CatalogSnapshot catalog) {
    TypeDescriptor declaring =
        (TypeDescriptor) catalog.relation(column.type().catalogOid()).orElseThrow();
    while (catalog.relation(declaring.baseDomainId()).orElse(null) instanceof TypeDescriptor base
        && DomainType.copyOf(check, definition(declaring).checksBeyond(definition(base)))
            .isEmpty()) {
      declaring = base;
    }
    return violation(column, "NOT (" + check.sql() + ")", declaring, catalog);
  }

  /// Turns a condition on the VALUE of the declaring domain into one on the column of a table's
  /// row.
  private static String violation(
      ColumnDescriptor column, String violated, TypeDescriptor declaring, CatalogSnapshot catalog) {
    SqlType value = CatalogTypes.valueType(declaring, catalog);
    return "EXISTS (SELECT 1 FROM (SELECT %s.%s%s AS value) AS domain_value WHERE %s)"
        .formatted(
            SchemaChange.ROW,
            Names.quoted(column.name()),
            value.isCollatable() ? " COLLATE " + collationName(value, declaring, catalog) : "",
            violated);
  }

  private static String collationName(SqlType type, TypeDescriptor user, CatalogSnapshot catalog) {
    Collation stated = type.statedCollation();
    String name = stated == null ? Collation.DEFAULT : stated.name();
    CatalogCollations known = new CatalogCollations(catalog, user.databaseId());
    String schema =
        known
            .defined(name)
            .filter(_ -> stated != null && !known.isHiddenBuiltIn(stated))
            .map(it -> it.schema().name())
            .orElse(SystemSchemas.PG_CATALOG);
    return Names.quoted(schema) + "." + Names.quoted(name);
  }

  public static SchemaChange dropCheck(TypeChange.DropDomainCheck drop, DdlContext context) {
    TypeDescriptor type = TypeDefinitions.type(drop.name(), true, context);
    DomainType domain = Objects.requireNonNull(type.type().domain());
    if (DomainNotNulls.isNamed(type, drop.constraint(), context)) {
      return setNotNull(type, false, context);
    }
    if (drop.ifExists() && find(domain, drop.constraint()) == null) {
      return SchemaChange.nothing(
          context.catalog(), "00000", missing(type, drop.constraint()) + ", skipping");
    }
    DomainType.Check check = existing(type, drop.constraint());
    DomainType base = baseDomain(type, context);
    if (base != null && !domain.checksBeyond(base).contains(check)) {
      throw new SqlException(
          SqlState.UNDEFINED_OBJECT,
          missing(type, drop.constraint()),
          "The constraint belongs to the base domain " + base.name() + ".",
          null);
    }
    return withDerived(
        type, context, (each, current) -> change(each, it -> withoutCopy(it, check), current));
  }

  /// Removes the check at this position.
  public static SchemaChange withoutCheck(TypeDescriptor type, int place, DdlContext context) {
    List<DomainType.Check> checks =
        new ArrayList<>(Objects.requireNonNull(type.type().domain()).checks());
    checks.remove(place);
    return change(type, it -> changed(it, it.notNull(), it.defaultSql(), checks), context);
  }

  private static SchemaChange change(
      TypeDescriptor type, UnaryOperator<DomainType> change, DdlContext context) {
    DomainType domain = change.apply(definition(type));
    TypeDeclaration declaration = type.declaration();
    for (String name : type.declaration().unvalidatedChecks()) {
      // The mark of a dropped check goes with it.
      declaration = declaration.withValidated(name, find(domain, name) == null);
    }
    return TypeDefinitions.changed(
        type.withDeclaration(declaration), SqlType.domain(domain), context);
  }
}
