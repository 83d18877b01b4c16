package io.massifdb.ddl.event;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.dependency.StoredText;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.Descriptor;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.catalog.descriptor.SequenceDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.name.CatalogNames;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.RecordValue;
import io.massifdb.sqlfrontend.tree.Ddl;
import io.massifdb.sqlfrontend.tree.FieldChange;
import io.massifdb.sqlfrontend.tree.RoleKeyword;
import io.massifdb.sqlfrontend.tree.RoutineChange;
import io.massifdb.sqlfrontend.tree.TypeChange;
import io.massifdb.systemcatalog.database.ConstraintView;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.calcite.sql.SqlIdentifier;

/// The objects that a statement has dropped.
///
/// The parts of a table or type are matched by their names, since a change of a column's type gives
/// the column and its indexes new ids, and checks are numbered by their places.
final class DroppedObjects {
  private static final SqlType TEXTS = SqlType.array(SqlType.TEXT);
  private static final List<SqlType> COLUMNS =
      List.of(
          SqlType.OID,
          SqlType.OID,
          SqlType.INT4,
          SqlType.BOOLEAN,
          SqlType.BOOLEAN,
          SqlType.BOOLEAN,
          SqlType.TEXT,
          SqlType.TEXT,
          SqlType.TEXT,
          SqlType.TEXT,
          TEXTS,
          TEXTS);

  private final DdlStep step;
  private final Ddl statement;
  private final List<CatalogObject> dropped = new ArrayList<>();

  DroppedObjects(DdlStep step) {
    this.step = step;
    this.statement = step.statement();
    if (mayDrop()) {
      step.changes().forEach(this::collect);
    }
  }

  boolean isEmpty() {
    return dropped.isEmpty();
  }

  /// Other statements can make a name or an id vanish only by replacing it.
  private boolean mayDrop() {
    return switch (statement) {
      case Ddl.Alter it ->
          !Each.any(
              it.actions(),
              action ->
                  action instanceof Ddl.AlterAction.RenameTo
                      || action instanceof Ddl.AlterAction.RenameColumn
                      || action instanceof Ddl.AlterAction.RenameConstraint
                      || action instanceof Ddl.AlterAction.SetSchema);
      case Ddl.DefineType(TypeChange.AlterFields it) ->
          Each.any(it.changes(), FieldChange.Drop.class::isInstance);
      case Ddl.DefineType(TypeChange.DropDomainCheck _),
          Ddl.DefineType(TypeChange.SetDomainNotNull _),
          Ddl.DefinePublication _ ->
          true;
      default -> step.tag().startsWith("DROP ");
    };
  }

  private void collect(DdlStep.Change change) {
    Set<Object> left = new HashSet<>(Each.map(change.after(), DroppedObjects::key));
    for (CatalogObject object : change.before()) {
      boolean gone =
          change.after().isEmpty()
              // Columns go with their table without a row of their own.
              ? object.address().column() == 0 && !isRenumbered(object)
              : !left.contains(key(object)) || isDroppedByAction(object);
      if (gone) {
        dropped.add(object);
      }
    }
  }

  private static Object key(CatalogObject object) {
    return object.holder() instanceof Relation
        ? List.of(object.type(), object.name())
        : object.address();
  }

  /// A sequence can go on under a new id.
  private boolean isRenumbered(CatalogObject object) {
    return object.holder() instanceof SequenceDescriptor it
        && step.after().catalog().holderOfName(it.schemaId(), it.name()).isPresent();
  }

  /// A later action of the same ALTER TABLE may have given the name to a new part.
  private boolean isDroppedByAction(CatalogObject object) {
    return statement instanceof Ddl.Alter alter
        && isCalled(object.holder(), alter.name())
        && Each.any(alter.actions(), it -> drops(it, object));
  }

  private static boolean drops(Ddl.AlterAction action, CatalogObject part) {
    return switch (action) {
      case Ddl.AlterAction.DropColumn it -> is(part, "table column", it.column());
      case Ddl.AlterAction.DropConstraint it -> is(part, "table constraint", it.constraint());
      case Ddl.AlterAction.SetDefault it -> is(part, "default value", it.column());
      default -> false;
    };
  }

  private static boolean is(CatalogObject part, String type, SqlIdentifier name) {
    return part.type().equals(type) && part.name().equals(name.names.getLast());
  }

  private boolean isCalled(Descriptor object, SqlIdentifier name) {
    return object.name().equals(name.names.getLast()) && isIn(object, name);
  }

  /// Whether the object's schema is the one that the name states, if it states one.
  private boolean isIn(Descriptor object, SqlIdentifier name) {
    if (name.isSimple() || !(object instanceof Relation relation)) {
      return true;
    }
    SchemaDescriptor schema = step.before().catalog().schema(relation.schemaId()).orElseThrow();
    String stated = name.names.get(name.names.size() - 2);
    return stated.equals(schema.name())
        || (schema.isTemporary() && stated.equals(CatalogNames.TEMPORARY));
  }

  /// Whether the statement names the object.
  private boolean isOriginal(CatalogObject object) {
    return switch (statement) {
      case Ddl.Drop it -> isAmong(object, it.names());
      case Ddl.DefineType(TypeChange.Drop it) -> isAmong(object, it.names());
      case Ddl.DefineRoutine(RoutineChange.Drop it) ->
          isAmong(object, Each.map(it.routines(), RoutineChange.Name::name));
      case Ddl.DefineTrigger(var it) ->
          step.isAbout(object) && isCalled(object.holder(), it.table());
      case Ddl.Alter it ->
          isDroppedByAction(object)
              || (object.definition() instanceof ConstraintView.NotNull constraint
                  && Each.any(
                      it.actions(),
                      action ->
                          action instanceof Ddl.AlterAction.SetNotNull change
                              && change.column().names.contains(constraint.column().name())));
      case Ddl.Owned it -> object.isWhole() && isOwned(object.holder(), it);
      default -> !step.tag().startsWith("DROP ") || step.isAbout(object);
    };
  }

  private boolean isAmong(CatalogObject object, List<SqlIdentifier> names) {
    return step.isAbout(object)
        && Each.any(
            names, it -> object.name().equals(it.names.getLast()) && isIn(object.holder(), it));
  }

  private boolean isOwned(Descriptor object, Ddl.Owned statement) {
    String owner =
        (object instanceof Relation it ? it.owner() : ((SchemaDescriptor) object).owner())
            .name(step.before().catalog());
    return Each.any(
        statement.roles(),
        it ->
            owner.equals(
                it instanceof RoleKeyword ? step.before().currentUser() : it.names.getLast()));
  }

  /// Whether it depended on another dropped object without being a part of that object.
  private boolean isNormal(CatalogObject object) {
    if (isOriginal(object)) {
      return false;
    }
    return switch (object.definition()) {
      case SequenceDescriptor it -> it.ownerTableId() == 0 || isDropped(it.schemaId());
      case TableDescriptor it ->
          !isDropped(it.partitioning().boundingId()) || isDropped(it.schemaId());
      case Descriptor _, ConstraintView.Check _ -> true;
      case ConstraintView.Reference it -> isDropped(it.foreignKey().referencedTableId());
      case ColumnDescriptor it when object.address().column() == 0 ->
          Each.any(
              StoredText.references(requireNonNull(it.defaultSql())),
              used -> isDropped(used.objectId()));
      default ->
          object.type().equals("rule")
              ? !Each.any(
                  statement instanceof Ddl.Drop it ? it.names() : List.<SqlIdentifier>of(),
                  name -> isCalled(object.holder(), name))
              : !isDropped(object.holder().id()) && !isTarget(object.holder());
    };
  }

  private boolean isTarget(Descriptor holder) {
    return statement instanceof Ddl.Alter alter
        ? isCalled(holder, alter.name())
        : statement instanceof Ddl.DefineTrigger
            || (statement instanceof Ddl.Drop drop && drop.kind() == Ddl.ObjectKind.INDEX);
  }

  private boolean isDropped(long id) {
    return has(step.before().catalog(), id) && !has(step.after().catalog(), id);
  }

  private static boolean has(CatalogSnapshot catalog, long id) {
    return catalog.relation(id).isPresent() || catalog.schema(id).isPresent();
  }

  /// The objects that the statement names come first.
  List<RecordValue> rows() {
    ObjectNames all = new ObjectNames(step.before());
    List<RecordValue> rows = new ArrayList<>();
    for (CatalogObject object :
        dropped.stream().sorted(Comparator.comparing(it -> !isOriginal(it))).toList()) {
      ObjectNames.Names names = all.of(object.address());
      if (names != null) {
        rows.add(
            new RecordValue(
                COLUMNS,
                Arrays.asList(
                    object.address().catalog(),
                    object.address().oid(),
                    (long) object.address().column(),
                    isOriginal(object),
                    isNormal(object),
                    names.isTemporary(),
                    names.type(),
                    names.schema(),
                    names.name(),
                    names.identity(),
                    names.path(),
                    names.arguments())));
      }
    }
    return rows;
  }
}
