package io.massifdb.ddl.type;

import static io.massifdb.ddl.DdlContext.last;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.Owner;
import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.catalog.descriptor.TypeDescriptor;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.ddl.definition.TypeUses;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.text.Quoting;
import io.massifdb.expression.type.DomainType;
import io.massifdb.expression.type.EnumType;
import io.massifdb.expression.type.RangeDefinition;
import io.massifdb.expression.type.RowType;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.tree.TypeChange;
import java.util.HashSet;
import java.util.Set;
import org.apache.calcite.sql.SqlIdentifier;

/// CREATE and ALTER of types; what is particular to domains is in [Domains].
public final class TypeDefinitions {
  private TypeDefinitions() {}

  public static SchemaChange createEnum(TypeChange.CreateEnum create, DdlContext context) {
    SchemaDescriptor schema = context.targetSchema(create.name());
    String name = last(create.name());
    requireFree(schema.id(), name, context);
    EnumType labels =
        EnumType.of(newOid(context), newOid(context), shown(schema, name), create.labels());
    return added(schema, name, SqlType.enumeration(labels), context);
  }

  static SchemaChange added(
      SchemaDescriptor schema, String name, SqlType type, DdlContext context) {
    return SchemaChange.of(
        context
            .catalog()
            .with(
                new TypeDescriptor(
                    type.catalogOid(),
                    context.databaseId(),
                    schema.id(),
                    name,
                    type,
                    1,
                    Owner.named(context.user()))));
  }

  public static SchemaChange createComposite(
      TypeChange.CreateComposite create, DdlContext context) {
    SchemaDescriptor schema = context.targetSchema(create.name());
    String name = last(create.name());
    requireFree(schema.id(), name, context);
    RowType fields =
        RowType.of(
            Each.map(
                create.fields().fields(),
                it ->
                    new RowType.Field(it.name(), TableRowTypes.resolveField(it.type(), context))));
    Set<String> seen = new HashSet<>();
    for (RowType.Field field : fields.fields()) {
      if (!seen.add(field.name())) {
        throw new SqlException(
            SqlState.DUPLICATE_COLUMN, "column \"" + field.name() + "\" specified more than once");
      }
    }
    RowType row =
        new RowType(newOid(context), newOid(context), shown(schema, name), fields.fields());
    return added(schema, name, SqlType.row(row), context);
  }

  static int newOid(DdlContext context) {
    return Math.toIntExact(context.newId().getAsLong());
  }

  /// Returns the name by which the type is looked up again, which is qualified unless the schema is
  /// `public`.
  static String shown(SchemaDescriptor schema, String name) {
    return schema.name().equals("public")
        ? Quoting.identifier(name)
        : Quoting.identifier(schema.name()) + "." + Quoting.identifier(name);
  }

  public static void requireFree(long schemaId, String name, DdlContext context) {
    if (context.isTaken(schemaId, name)) {
      throw new SqlException(SqlState.DUPLICATE_OBJECT, "type \"" + name + "\" already exists");
    }
  }

  public static TypeDescriptor type(SqlIdentifier name, boolean domain, DdlContext context) {
    TypeDescriptor type =
        context
            .findType(name)
            .orElseThrow(() ->
                new SqlException(
                    SqlState.UNDEFINED_OBJECT,
                    "type \"" + String.join(".", name.names) + "\" does not exist"));
    context.requireOwner(type);
    if (domain && !type.isDomain()) {
      throw new SqlException(SqlState.WRONG_OBJECT_TYPE, "\"" + type.name() + "\" is not a domain");
    }
    return type;
  }

  private static EnumType labels(TypeDescriptor type) {
    EnumType labels = type.isDomain() ? null : type.type().labels();
    if (labels == null) {
      throw new SqlException(SqlState.WRONG_OBJECT_TYPE, type.name() + " is not an enum");
    }
    return labels;
  }

  public static SchemaChange addLabel(TypeChange.AddLabel add, DdlContext context) {
    TypeDescriptor type = type(add.name(), false, context);
    EnumType labels = labels(type);
    if (labels.find(add.label()) != null) {
      String text = "enum label \"" + add.label() + "\" already exists";
      if (add.ifNotExists()) {
        return SchemaChange.nothing(context.catalog(), "42710", text + ", skipping");
      }
      throw new SqlException(SqlState.DUPLICATE_OBJECT, text);
    }
    int index = labels.labels().size();
    String neighbour = add.neighbour();
    if (neighbour != null) {
      index = labels.labels().indexOf(existing(labels, neighbour)) + (add.before() ? 0 : 1);
    }
    return changed(type, SqlType.enumeration(labels.with(add.label(), index)), context);
  }

  private static EnumType.Label existing(EnumType labels, String name) {
    EnumType.Label found = labels.find(name);
    if (found == null) {
      throw new SqlException(
          SqlState.INVALID_PARAMETER_VALUE, "\"" + name + "\" is not an existing enum label");
    }
    return found;
  }

  public static SchemaChange renameLabel(
      TypeDescriptor type, String label, String newLabel, DdlContext context) {
    EnumType labels = labels(type);
    existing(labels, label);
    if (labels.find(newLabel) != null) {
      throw new SqlException(
          SqlState.DUPLICATE_OBJECT, "enum label \"" + newLabel + "\" already exists");
    }
    return TypeUses.respelled(
        type, SqlType.enumeration(labels.withRenamed(label, newLabel)), context);
  }

  public static SchemaChange store(
      TypeDescriptor type, String name, long schemaId, Owner owner, DdlContext context) {
    String shown = shown(context.catalog().schema(schemaId).orElseThrow(), name);
    SqlType renamed =
        switch (type.type().user()) {
          case DomainType domain -> SqlType.domain(Domains.named(domain, shown));
          case RowType row -> SqlType.row(row.withName(shown));
          case EnumType labels -> SqlType.enumeration(labels.withName(shown));
          case RangeDefinition range -> range.withName(shown).type();
          case null, default -> throw new AssertionError("not a user's type: " + type.name());
        };
    DdlContext stored =
        context.with(context.catalog().with(type.with(name, schemaId, renamed, owner)));
    CatalogSnapshot catalog = TypeUses.replaced(stored.catalog(), type.type(), renamed);
    return SchemaChange.of(
        renamed.user() instanceof RangeDefinition range
            ? RangeTypes.renamed(range, catalog)
            : catalog);
  }

  /// Redefines the type and every column of that type.
  static SchemaChange changed(TypeDescriptor type, SqlType newType, DdlContext context) {
    return SchemaChange.of(TypeUses.redefined(type, newType, context.catalog()));
  }
}
