package io.massifdb.catalog.name;

import io.massifdb.catalog.descriptor.DefinedCollation;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.catalog.descriptor.SequenceDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.TypeDescriptor;
import io.massifdb.expression.bytes.ByteReader;
import io.massifdb.expression.bytes.ByteWriter;
import io.massifdb.expression.codec.DatumCodec;
import io.massifdb.expression.collation.Collation;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.tree.Nodes;
import io.massifdb.expression.type.DomainType;
import io.massifdb.expression.type.EnumType;
import io.massifdb.expression.type.RangeDefinition;
import io.massifdb.expression.type.RowType;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.UserType;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/// Replaces every copy of an ICU collation in a type or a descriptor: in strings, in the elements,
/// fields and bounds of other types, and in the compiled checks of domains.
public record Recollation(UnaryOperator<Collation> change) {
  /// Gives each collation the version of this node's ICU.
  public static final Recollation REFRESH = new Recollation(Collation::refreshed);

  /// Returns the ICU collations that the type has at any depth.
  public static Set<Collation> collations(SqlType type) {
    Set<Collation> found = new LinkedHashSet<>();
    var _ = collecting(found::add).of(type);
    return found;
  }

  /// Returns one that changes nothing, and shows each collation to the visitor.
  public static Recollation collecting(Consumer<Collation> visitor) {
    return new Recollation(it -> {
      visitor.accept(it);
      return it;
    });
  }

  /// Whether the type has a collation of another ICU than this node's.
  public static boolean isStale(SqlType type) {
    return (type.user() != null || type.isArray() || type.collation() != null)
        && Each.any(collations(type), Collation::isStale);
  }

  /// Keeps the descriptor's version.
  public SchemaDescriptor of(SchemaDescriptor schema) {
    return schema
        .withCollations(
            Each.map(
                schema.collations(),
                it -> new DefinedCollation(it.id(), of(it.collation()), it.ownerId())))
        .withVersion(schema.version());
  }

  /// Keeps the descriptor's version. The caller must rebuild what a table stores.
  public Relation of(Relation relation) {
    return switch (relation) {
      case TableDescriptor table -> of(table);
      case TypeDescriptor type -> type.withType(of(type.type())).withVersion(type.version());
      case RoutineDescriptor routine -> routine.withTypes(this::of);
      case SequenceDescriptor _ -> relation;
    };
  }

  public TableDescriptor of(TableDescriptor table) {
    return table.withColumns(Each.map(table.columns(), it -> it.withType(of(it.type()))));
  }

  public SqlType of(SqlType type) {
    SqlType element = type.element();
    Collation stated = type.stated();
    UserType user = type.user();
    return new SqlType(
        type.kind(),
        type.precision(),
        type.scale(),
        element == null ? null : of(element),
        user == null ? null : definition(user),
        stated == null ? null : of(stated));
  }

  private Collation of(Collation collation) {
    return collation.isByCodePoints() ? collation : change.apply(collation);
  }

  private UserType definition(UserType user) {
    return switch (user) {
      case DomainType domain -> domain(domain);
      case UserType.DomainArray(DomainType domain) -> new UserType.DomainArray(domain(domain));
      case RangeDefinition range -> range.withSubtype(of(range.subtype()));
      case RowType row ->
          new RowType(
              row.oid(),
              row.arrayOid(),
              row.name(),
              Each.map(row.fields(), it -> new RowType.Field(it.name(), of(it.type()))));
      case EnumType _, UserType.Name _ -> user;
    };
  }

  private DomainType domain(DomainType domain) {
    return new DomainType(
        domain.oid(),
        domain.arrayOid(),
        domain.name(),
        of(domain.base()),
        domain.notNull(),
        domain.defaultSql(),
        Each.map(
            domain.checks(),
            it -> new DomainType.Check(it.name(), it.sql(), condition(Expression.of(it)))));
  }

  private Expression condition(Expression node) {
    SqlType type = of(node.type());
    // Arrays and rows carry their types, so they are stored and read again under the new one.
    if (node instanceof Expression.Constant(Object value, SqlType old) && !type.equals(old)) {
      ByteWriter stored = new ByteWriter(32);
      DatumCodec.writeNullable(stored, value, old);
      return new Expression.Constant(
          DatumCodec.readNullable(new ByteReader(stored.toBytes()), type), type);
    }
    return Nodes.withType(
        Nodes.withChildren(node, Each.map(node.children(), this::condition)), type);
  }
}
