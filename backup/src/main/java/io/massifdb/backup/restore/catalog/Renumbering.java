package io.massifdb.backup.restore.catalog;

import io.massifdb.catalog.Definition;
import io.massifdb.catalog.codec.DescriptorIdCodec;
import io.massifdb.catalog.dependency.StoredText;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.Descriptor;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.descriptor.SequenceDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.TypeDescriptor;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.tree.Nodes;
import io.massifdb.expression.tree.RoutineFunctions;
import io.massifdb.expression.type.DomainType;
import io.massifdb.expression.type.EnumType;
import io.massifdb.expression.type.RangeDefinition;
import io.massifdb.expression.type.RowType;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.UserType;
import io.massifdb.expression.value.ArrayValue;
import io.massifdb.expression.value.RecordValue;
import io.massifdb.planner.plan.ExpressionTree;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.LongFunction;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;

/// Changes every id that a descriptor holds: its fields, its types and its stored definitions.
final class Renumbering {
  private final LongUnaryOperator ids;
  private final LongFunction<@Nullable SqlType> existingTypes;

  /// @param existingTypes returns, for an old oid, the existing type that replaces it
  Renumbering(LongUnaryOperator ids, LongFunction<@Nullable SqlType> existingTypes) {
    this.ids = ids;
    this.existingTypes = existingTypes;
  }

  Descriptor of(Descriptor descriptor) {
    if (descriptor instanceof TypeDescriptor type) {
      return new TypeDescriptor(
          ids.applyAsLong(type.id()),
          ids.applyAsLong(type.databaseId()),
          ids.applyAsLong(type.schemaId()),
          type.name(),
          definition(type.type()),
          type.version(),
          type.owner(),
          Each.map(type.privileges(), it -> it.renumbered(ids)),
          oid(Math.toIntExact(type.baseDomainId())),
          type.comments(),
          type.droppedFields(),
          type.notNull(),
          type.declaration());
    }
    Descriptor renumbered = DescriptorIdCodec.renumbered(descriptor, ids);
    if (renumbered instanceof SequenceDescriptor sequence) {
      return sequence.withRestart(null); // the copy has a stored position of its own
    }
    if (renumbered instanceof RoutineDescriptor routine) {
      return Definition.rewritten(
          routine.withTypes(this::type),
          it -> it.kind() == Definition.Kind.ROUTINE ? it.text() : text(it.text()));
    }
    if (!(renumbered instanceof TableDescriptor table)) {
      return renumbered;
    }
    List<ColumnDescriptor> columns = Each.map(table.columns(), it -> it.withType(type(it.type())));
    return Definition.rewritten(table.withColumns(columns), it -> text(it.text()));
  }

  String text(String stored) {
    return StoredText.replace(
        stored,
        reference -> {
          long constraint = StoredText.constraintOid(reference);
          if (constraint != 0) {
            return StoredText.constraint(ids.applyAsLong(constraint));
          }
          long object = StoredText.objectId(reference);
          if (object != 0) {
            long id = ids.applyAsLong(object);
            return StoredText.isOid(reference) ? StoredText.oid(id) : StoredText.relation(id);
          }
          List<StoredText.Reference> column = StoredText.references(reference);
          return column.isEmpty() || column.getFirst().objectId() == 0
              ? reference
              : StoredText.column(
                  ids.applyAsLong(column.getFirst().objectId()), column.getFirst().columnId());
        });
  }

  private SqlType type(SqlType type) {
    SqlType existing = type.user() == null ? null : existingTypes.apply(type.catalogOid());
    return existing != null ? existing : definition(type);
  }

  private SqlType definition(SqlType type) {
    SqlType element = type.element();
    return switch (type.user()) {
      case EnumType it ->
          SqlType.enumeration(
              new EnumType(oid(it.oid()), oid(it.arrayOid()), it.name(), it.labels()));
      case DomainType it -> SqlType.domain(domain(it));
      case RangeDefinition it ->
          new RangeDefinition(
                  type(it.subtype()),
                  identity(it.range()),
                  identity(it.multirange()),
                  it.isMultirange())
              .type();
      case RowType it ->
          SqlType.row(
              new RowType(
                  oid(it.oid()),
                  oid(it.arrayOid()),
                  it.name(),
                  Each.map(
                      it.fields(), field -> new RowType.Field(field.name(), type(field.type())))));
      case UserType.DomainArray(DomainType it) -> SqlType.declaredArray(type(SqlType.domain(it)));
      case UserType.Name _ -> type;
      case null ->
          element == null
              ? type
              : new SqlType(type.kind(), type.precision(), type.scale(), type(element));
    };
  }

  private RangeDefinition.Identity identity(RangeDefinition.Identity half) {
    return new RangeDefinition.Identity(oid(half.oid()), oid(half.arrayOid()), half.name());
  }

  private DomainType domain(DomainType domain) {
    String fallback = domain.defaultSql();
    return new DomainType(
        oid(domain.oid()),
        oid(domain.arrayOid()),
        domain.name(),
        type(domain.base()),
        domain.notNull(),
        fallback == null ? null : text(fallback),
        Each.map(
            domain.checks(),
            it ->
                new DomainType.Check(
                    it.name(),
                    text(it.sql()),
                    ExpressionTree.transform(Expression.of(it), this::node))));
  }

  private Expression node(Expression node) {
    SqlType type = type(node.type());
    return switch (node) {
      case Expression.Constant it -> new Expression.Constant(value(it.value(), it.type()), type);
      case Expression.Call it ->
          new Expression.Call(
              RoutineFunctions.renumbered(it.function(), ids), it.arguments(), type);
      // A stored '12'::regclass is not folded, since that conversion may ask the catalog.
      case Expression.Cast(Expression.Constant(String oid, SqlType text), var _, boolean explicit)
          when TypeParts.isId(type) && oid.matches("[0-9]{1,10}") ->
          new Expression.Cast(
              new Expression.Constant(Long.toString(ids.applyAsLong(Long.parseLong(oid))), text),
              type,
              explicit);
      default -> Nodes.withType(node, type);
    };
  }

  /// Converts a value of an old type, giving the new ids to its parts of `regclass` and similar
  /// types.
  @Nullable Object value(@Nullable Object value, SqlType type) {
    return switch (value) {
      case null -> null;
      case Long id when TypeParts.isId(type) -> ids.applyAsLong(id);
      case ArrayValue array ->
          new ArrayValue(
              type(array.element()),
              values(array.values(), _ -> array.element()),
              array.dimensions(),
              array.lowerBounds());
      case RecordValue row ->
          new RecordValue(
              Each.map(row.types(), this::type), values(row.values(), row.types()::get));
      default -> value;
    };
  }

  private List<@Nullable Object> values(List<@Nullable Object> values, IntFunction<SqlType> types) {
    List<@Nullable Object> changed = new ArrayList<>(values.size());
    for (int i = 0; i < values.size(); i++) {
      changed.add(value(values.get(i), types.apply(i)));
    }
    return changed;
  }

  private int oid(int old) {
    return old == 0 ? 0 : Math.toIntExact(ids.applyAsLong(old));
  }
}
