package io.massifdb.ddl.type;

import static io.massifdb.ddl.DdlContext.last;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.catalog.descriptor.TypeDeclaration;
import io.massifdb.catalog.descriptor.TypeDescriptor;
import io.massifdb.catalog.name.CatalogNames;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.ddl.column.DefaultCollations;
import io.massifdb.ddl.definition.TypeUses;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.codec.KeyCodec;
import io.massifdb.expression.collation.BuiltInCollations;
import io.massifdb.expression.collation.Collation;
import io.massifdb.expression.text.Texts;
import io.massifdb.expression.type.RangeDefinition;
import io.massifdb.expression.type.RangeDefinition.Identity;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.tree.TypeChange;
import io.massifdb.systemcatalog.builtin.OrderedClass;
import java.util.List;
import org.apache.calcite.sql.SqlIdentifier;

/// CREATE TYPE ... AS RANGE, which makes a range type and its multirange type.
public final class RangeTypes {
  private RangeTypes() {}

  public static SchemaChange create(TypeChange.CreateRange create, DdlContext context) {
    SchemaDescriptor schema = context.targetSchema(create.name());
    String name = last(create.name());
    TypeDefinitions.requireFree(schema.id(), name, context);
    SqlType subtype = subtype(create, context);
    SqlIdentifier given = create.multirangeName();
    SchemaDescriptor twinSchema = given == null ? schema : context.targetSchema(given);
    if (CatalogNames.isTemporary(twinSchema.name()) && !CatalogNames.isTemporary(schema.name())) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "a permanent range type cannot have a temporary multirange type");
    }
    String twinName = given == null ? multirangeName(name) : last(given);
    RangeDefinition range =
        new RangeDefinition(
            subtype,
            identity(schema, name, context),
            identity(twinSchema, twinName, context),
            false);
    CatalogSnapshot catalog = TypeDefinitions.added(schema, name, range.type(), context).catalog();
    SqlIdentifier collation = create.collation();
    String codePoints =
        collation == null ? "" : BuiltInCollations.listedName(collation.names.getLast());
    if (!codePoints.isEmpty()) {
      TypeDescriptor added = (TypeDescriptor) catalog.relation(range.range().oid()).orElseThrow();
      catalog = catalog.with(added.withDeclaration(new TypeDeclaration(List.of(), codePoints)));
    }
    DdlContext half = context.with(catalog);
    TypeDefinitions.requireFree(twinSchema.id(), twinName, half);
    SchemaChange change = TypeDefinitions.added(twinSchema, twinName, range.twin().type(), half);
    return create.hasDifference()
        ? change.with(
            new SchemaChange.Notice(
                "00000",
                "subtype_diff has no effect and is not kept",
                "It tunes PostgreSQL's GiST indexes; those of MassifDB need none."))
        : change;
  }

  private static Identity identity(SchemaDescriptor schema, String name, DdlContext context) {
    return new Identity(
        TypeDefinitions.newOid(context),
        TypeDefinitions.newOid(context),
        TypeDefinitions.shown(schema, name));
  }

  private static String multirangeName(String range) {
    return Texts.cutName(
        range.contains("range")
            ? range.replaceFirst("range", "multirange")
            : range + "_multirange");
  }

  private static SqlType subtype(TypeChange.CreateRange create, DdlContext context) {
    SqlType declared = context.resolve(create.subtype());
    if (declared.domain() != null
        || declared.hasDomainParts()
        || declared.hasFields()
        || declared.kind().category() == 'R'
        || !KeyCodec.keepsOrder(declared)) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "a range over type " + declared.displayName() + " is not supported");
    }
    SqlType subtype = declared.withoutModifiers();
    if (subtype.kind().category() == 'P') {
      throw new SqlException(
          SqlState.DATATYPE_MISMATCH, "range subtype cannot be " + subtype.displayName());
    }
    if (!KeyCodec.isSupported(subtype)) {
      throw new SqlException(
          SqlState.UNDEFINED_OBJECT,
          "data type "
              + subtype.displayName()
              + " has no default operator class for access method \"btree\"",
          null,
          "You must specify an operator class for the range type or define a default operator class"
              + " for the subtype.");
    }
    String operatorClass = create.operatorClass();
    if (operatorClass != null
        && !operatorClass.equals(OrderedClass.defaultFor(OrderedClass.BTREE, subtype).name())) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "an operator class other than the subtype's default is not supported");
    }
    SqlIdentifier collation = create.collation();
    if (collation == null) {
      return DefaultCollations.applied(subtype, subtype, context);
    }
    if (!subtype.isCollatable()) {
      throw new SqlException(
          SqlState.WRONG_OBJECT_TYPE,
          "range collation specified but subtype does not support collation");
    }
    return context.resolve(subtype.withCollation(Collation.named(collation.names)));
  }

  /// Updates the twin of a renamed range or multirange type.
  static CatalogSnapshot renamed(RangeDefinition half, CatalogSnapshot catalog) {
    SqlType twin = half.twin().type();
    return TypeUses.redefined(
        (TypeDescriptor) catalog.relation(twin.oid()).orElseThrow(), twin, catalog);
  }

  /// A multirange type can be dropped only with its range type.
  public static void requireIndependent(TypeDescriptor type) {
    if (type.type().user() instanceof RangeDefinition half && half.isMultirange()) {
      String range = half.range().name();
      throw new SqlException(
          SqlState.DEPENDENT_OBJECTS_STILL_EXIST,
          "cannot drop type " + half.name() + " because type " + range + " requires it",
          null,
          "You can drop type " + range + " instead.");
    }
  }
}
