package io.massifdb.ddl.type;

import io.massifdb.catalog.Definition;
import io.massifdb.catalog.descriptor.ObjectComments;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.TypeDescriptor;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.ddl.definition.TypeUses;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.type.RowType;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.tree.FieldChange;
import io.massifdb.sqlfrontend.tree.TypeChange;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/// Implements ALTER TYPE ... ATTRIBUTE. Stored values have positional fields, and missing trailing
/// ones read as NULL. So a field can be added or renamed at any time, but dropped or retyped only
/// while no column has the type.
public final class CompositeFields {
  private CompositeFields() {}

  public static SchemaChange alter(TypeChange.AlterFields alter, DdlContext context) {
    TypeDescriptor type = TypeDefinitions.type(alter.name(), false, context);
    if (!(type.type().user() instanceof RowType row)) {
      throw new SqlException(
          SqlState.WRONG_OBJECT_TYPE, "\"" + type.name() + "\" is not a composite type");
    }
    List<RowType.Field> fields = new ArrayList<>(row.fields());
    ObjectComments comments = type.comments();
    for (FieldChange change : alter.changes()) {
      if (change instanceof FieldChange.Drop drop) {
        type = withoutNumber(type, RowType.of(fields).indexOf(drop.field()));
      }
      apply(change, fields, type, context);
      if (change instanceof FieldChange.Rename(String field, String newName)) {
        comments = comments.renamed("column", field, newName);
      } else if (change instanceof FieldChange.Drop drop) {
        comments = comments.with(ObjectComments.Target.named("column", drop.field()), null);
      }
    }
    type = type.withComments(comments);
    RowType changed = new RowType(row.oid(), row.arrayOid(), row.name(), fields);
    return TypeUses.respelled(
        type, SqlType.row(changed), context.with(context.catalog().with(type)));
  }

  /// As in PostgreSQL, no other field gets the number of a dropped one.
  ///
  /// @param place negative if the type has no such field
  private static TypeDescriptor withoutNumber(TypeDescriptor type, int place) {
    if (place < 0) {
      return type;
    }
    List<Integer> dropped = new ArrayList<>(type.droppedFields());
    dropped.add(type.fieldNumber(place));
    return type.withDroppedFields(dropped);
  }

  private static void apply(
      FieldChange change, List<RowType.Field> fields, TypeDescriptor type, DdlContext context) {
    switch (change) {
      case FieldChange.Add(String field, SqlType fieldType) ->
          fields.add(
              new RowType.Field(free(field, fields, type), member(fieldType, type, context)));
      case FieldChange.Drop(String field, boolean ifExists) -> {
        if (!ifExists || RowType.of(fields).indexOf(field) >= 0) {
          fields.remove(place(field, fields, type));
          requireUnused(type, context);
        }
      }
      case FieldChange.SetType(String field, SqlType fieldType) -> {
        fields.set(
            place(field, fields, type), new RowType.Field(field, member(fieldType, type, context)));
        requireUnused(type, context);
      }
      case FieldChange.Rename(String field, String newName) -> {
        int place = place(field, fields, type);
        fields.set(place, new RowType.Field(free(newName, fields, type), fields.get(place).type()));
      }
    }
  }

  private static int place(String field, List<RowType.Field> fields, TypeDescriptor type) {
    int place = RowType.of(fields).indexOf(field);
    if (place < 0) {
      throw new SqlException(
          SqlState.UNDEFINED_COLUMN,
          "column \"%s\" of relation \"%s\" does not exist".formatted(field, type.name()));
    }
    return place;
  }

  private static String free(String field, List<RowType.Field> fields, TypeDescriptor type) {
    if (RowType.of(fields).indexOf(field) >= 0) {
      throw new SqlException(
          SqlState.DUPLICATE_COLUMN,
          "column \"%s\" of relation \"%s\" already exists".formatted(field, type.name()));
    }
    return field;
  }

  private static SqlType member(SqlType named, TypeDescriptor type, DdlContext context) {
    SqlType member = TableRowTypes.resolveField(named, context);
    if (TypeUses.uses(member, type.type())) {
      throw new SqlException(
          SqlState.INVALID_TABLE_DEFINITION,
          "composite type " + type.name() + " cannot be made a member of itself");
    }
    return member;
  }

  /// Constants and domain conditions also refer to fields by position.
  private static void requireUnused(TypeDescriptor type, DdlContext context) {
    for (TableDescriptor table : TypeUses.tables(type, context.catalog())) {
      throw TypeUses.inUse(
          type, table, Objects.requireNonNull(TypeUses.column(table, type.type())));
    }
    for (TypeDescriptor other : context.catalog().types(type.databaseId())) {
      if (TypeUses.uses(other.type(), type.type())) {
        for (Definition dependent : context.catalog().dependents(other.id())) {
          if (dependent.kind() == Definition.Kind.ROUTINE) {
            continue; // a routine resolves its types at run time
          }
          throw new SqlException(
              SqlState.FEATURE_NOT_SUPPORTED,
              "cannot alter type \"%s\" because the definition of \"%s\" uses it"
                  .formatted(type.name(), dependent.owner().name()));
        }
      }
      if (other.isDomain() && TypeUses.uses(other.type(), type.type())) {
        throw new SqlException(
            SqlState.FEATURE_NOT_SUPPORTED,
            "cannot alter type \"%s\" because domain %s uses it"
                .formatted(type.name(), other.name()));
      }
    }
  }
}
