package io.massifdb.catalog;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.dependency.StoredText;
import io.massifdb.catalog.descriptor.CheckConstraint;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.Policy;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.descriptor.RowSecurity;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.Trigger;
import io.massifdb.catalog.descriptor.TypeDescriptor;
import io.massifdb.catalog.routine.RoutineParameter;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.DomainType;
import io.massifdb.expression.type.SqlType;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/// A query or an expression that a descriptor holds as text: a node of the dependency graph, whose
/// edges are the [references][StoredText] in the text.
///
/// @param number the id of the column, or the place of the check or the trigger from 0; else 0
public record Definition(Relation owner, Kind kind, int number, String text) {
  public enum Kind {
    /// The query of a view or materialized view, or the standard body of a routine.
    QUERY,
    DEFAULT,
    GENERATED,
    /// A key or the predicate of an index, which a hidden column computes.
    INDEXED,
    CHECK,
    /// For this and the next kind, `number` is the policy's position.
    POLICY_USING,
    POLICY_CHECK,
    /// A query whose WHERE is the trigger's WHEN. It also refers to the trigger's function and
    /// columns.
    TRIGGER,
    /// The default of a routine's parameter; `number` is its position from 0.
    PARAMETER_DEFAULT,
    /// No SQL: only the references to what a routine's signature and body need.
    ROUTINE,
    DOMAIN_DEFAULT,
    DOMAIN_CHECK,
    /// The time at which a row expires.
    TTL
  }

  public static List<Definition> of(Relation owner) {
    List<Definition> all = new ArrayList<>();
    if (owner instanceof TableDescriptor table) {
      String query = table.viewSql();
      if (query != null) {
        all.add(new Definition(table, Kind.QUERY, 0, query));
      }
      for (ColumnDescriptor column : table.columns()) {
        String text = column.defaultSql();
        if (text != null) {
          all.add(new Definition(table, kindOf(column), column.id(), text));
        }
      }
      table.triggers().list().forEach(trigger -> all.add(of(table, trigger)));
      for (int i = 0; i < table.checks().size(); i++) {
        all.add(new Definition(table, Kind.CHECK, i, table.checks().get(i).expressionSql()));
      }
      table.properties().security().policies().forEach(it -> all.addAll(of(table, it)));
      if (table.ttl() != null) {
        all.add(ttlOf(table));
      }
    } else if (owner instanceof RoutineDescriptor routine) {
      for (int i = 0; i < routine.parameters().size(); i++) {
        String text = routine.parameters().get(i).defaultSql();
        if (text != null) {
          all.add(new Definition(routine, Kind.PARAMETER_DEFAULT, i, text));
        }
      }
      if (routine.body().isResolved()) {
        all.add(bodyOf(routine));
      }
      String needed = String.join(" ", Each.map(routine.requirements(), StoredText::relation));
      all.add(new Definition(routine, Kind.ROUTINE, 0, StoredText.resolved(needed)));
    } else if (owner instanceof TypeDescriptor type && type.isDomain()) {
      DomainType domain = requireNonNull(type.type().domain());
      String text = domain.defaultSql();
      if (text != null) {
        all.add(new Definition(type, Kind.DOMAIN_DEFAULT, 0, text));
      }
      for (int i = 0; i < domain.checks().size(); i++) {
        all.add(new Definition(type, Kind.DOMAIN_CHECK, i, domain.checks().get(i).sql()));
      }
    }
    return all;
  }

  public static List<Definition> of(TableDescriptor table, Policy policy) {
    int place = table.properties().security().policies().indexOf(policy);
    List<Definition> all = new ArrayList<>();
    Optional.ofNullable(policy.usingSql())
        .ifPresent(it -> all.add(new Definition(table, Kind.POLICY_USING, place, it)));
    Optional.ofNullable(policy.checkSql())
        .ifPresent(it -> all.add(new Definition(table, Kind.POLICY_CHECK, place, it)));
    return all;
  }

  public boolean isOfPolicy() {
    return kind == Kind.POLICY_USING || kind == Kind.POLICY_CHECK;
  }

  /// Requires [#isOfPolicy].
  public Policy policy() {
    return ((TableDescriptor) owner).properties().security().policies().get(number);
  }

  /// The default or the expression of a column that has one.
  public static Definition of(TableDescriptor table, int columnId) {
    ColumnDescriptor column = table.column(columnId);
    return new Definition(table, kindOf(column), columnId, requireNonNull(column.defaultSql()));
  }

  public static Definition of(TableDescriptor table, Trigger trigger) {
    String condition = trigger.conditionSql();
    return new Definition(
        table,
        Kind.TRIGGER,
        table.triggers().list().indexOf(trigger),
        condition == null ? StoredText.resolved("SELECT") : condition);
  }

  /// Requires the kind `TRIGGER`.
  public Trigger trigger() {
    return ((TableDescriptor) owner).triggers().list().get(number);
  }

  /// Null unless the type is a domain with a default.
  public static @Nullable Definition defaultOf(TypeDescriptor type) {
    return of(type).stream().filter(it -> it.kind == Kind.DOMAIN_DEFAULT).findFirst().orElse(null);
  }

  /// Null unless the index is partial.
  public static @Nullable Definition predicateOf(TableDescriptor table, IndexDescriptor index) {
    String text = index.predicateSql();
    return text != null
        ? new Definition(table, Kind.INDEXED, index.conditionColumnId(), text)
        : null;
  }

  public static Definition bodyOf(RoutineDescriptor routine) {
    return new Definition(routine, Kind.QUERY, 0, routine.body().source());
  }

  public boolean isBody() {
    return kind == Kind.QUERY && owner instanceof RoutineDescriptor;
  }

  public static Definition queryOf(TableDescriptor view) {
    return new Definition(view, Kind.QUERY, 0, requireNonNull(view.viewSql()));
  }

  /// The expiration expression of a table that has a TTL.
  public static Definition ttlOf(TableDescriptor table) {
    return new Definition(table, Kind.TTL, 0, requireNonNull(table.ttl()).expressionSql());
  }

  private static Kind kindOf(ColumnDescriptor column) {
    return !column.isGenerated() ? Kind.DEFAULT : column.hidden() ? Kind.INDEXED : Kind.GENERATED;
  }

  /// Applies `change` to each of the owner's definitions, keeping its version.
  public static Relation rewritten(Relation owner, Function<Definition, String> change) {
    Relation result = owner;
    for (Definition definition : of(owner)) {
      String text = change.apply(definition);
      if (result instanceof RoutineDescriptor routine) {
        result = definition.replacedIn(routine, text);
      } else if (!text.equals(definition.text)) {
        result =
            result instanceof TableDescriptor table
                ? definition.replacedIn(table, text)
                : definition.replacedIn((TypeDescriptor) result, text);
      }
    }
    return result;
  }

  private TableDescriptor replacedIn(TableDescriptor table, String other) {
    if (kind == Kind.QUERY) {
      return table.withViewSql(other);
    }
    if (kind == Kind.TRIGGER) {
      return trigger().conditionSql() == null
          ? table
          : table.withTriggers(table.triggers().with(trigger().withCondition(other)));
    }
    if (kind == Kind.TTL) {
      return table.withTtl(requireNonNull(table.ttl()).withExpression(other));
    }
    if (isOfPolicy()) {
      RowSecurity security = table.properties().security();
      Policy old = security.policies().get(number);
      return security
          .with(kind == Kind.POLICY_USING ? old.withUsing(other) : old.withCheck(other))
          .on(table);
    }
    if (kind == Kind.CHECK) {
      List<CheckConstraint> checks = new ArrayList<>(table.checks());
      CheckConstraint old = checks.get(number);
      List<Integer> read =
          StoredText.isResolved(other) ? StoredText.ownColumns(other) : old.columnIds();
      checks.set(number, old.withExpression(other, read));
      return table.withChecks(checks);
    }
    List<IndexDescriptor> indexes =
        table.indexes().stream()
            .map(it -> it.conditionColumnId() == number ? it.withCondition(other, number) : it)
            .toList();
    return table.withColumn(number, it -> it.withDefault(other)).withIndexes(indexes);
  }

  private RoutineDescriptor replacedIn(RoutineDescriptor routine, String other) {
    if (kind == Kind.ROUTINE) {
      return routine;
    }
    if (isBody()) {
      return routine.withBody(routine.body().resolved(other));
    }
    List<RoutineParameter> parameters = new ArrayList<>(routine.parameters());
    parameters.set(number, parameters.get(number).withDefault(other));
    return routine.withDefinition(parameters, routine.result(), routine.body());
  }

  private TypeDescriptor replacedIn(TypeDescriptor type, String other) {
    DomainType domain = requireNonNull(type.type().domain());
    List<DomainType.Check> checks = new ArrayList<>(domain.checks());
    if (kind == Kind.DOMAIN_CHECK) {
      DomainType.Check old = checks.get(number);
      checks.set(number, new DomainType.Check(old.name(), other, old.condition()));
    }
    DomainType changed =
        new DomainType(
            domain.oid(),
            domain.arrayOid(),
            domain.name(),
            domain.base(),
            domain.notNull(),
            kind == Kind.DOMAIN_DEFAULT ? other : domain.defaultSql(),
            checks);
    return type.withType(SqlType.domain(changed)).withVersion(type.version());
  }

  public Definition withText(String other) {
    return new Definition(owner, kind, number, other);
  }

  /// Returns distinct references. Those to the owner's own columns carry the owner's id.
  public List<StoredText.Reference> references() {
    List<StoredText.Reference> all = new ArrayList<>(StoredText.references(text));
    if (kind == Kind.TRIGGER) {
      Trigger.Constraint constraint = trigger().constraint();
      LongStream.of(
              trigger().action().functionId(),
              constraint == null ? 0 : constraint.referencedTableId())
          .filter(id -> id != 0)
          .forEach(id -> all.add(new StoredText.Reference(id, 0)));
      trigger().columnIds().forEach(id -> all.add(new StoredText.Reference(0, id)));
    }
    all.replaceAll(
        it -> it.objectId() == 0 ? new StoredText.Reference(owner.id(), it.columnId()) : it);
    return all.isEmpty() ? List.of() : List.copyOf(new LinkedHashSet<>(all));
  }

  /// @param columnId 0 for any use of the object
  public boolean dependsOn(long objectId, int columnId) {
    return references().stream()
        .anyMatch(it -> it.objectId() == objectId && (columnId == 0 || it.columnId() == columnId));
  }
}
