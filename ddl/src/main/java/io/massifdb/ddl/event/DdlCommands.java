package io.massifdb.ddl.event;

import io.massifdb.catalog.descriptor.SequenceDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.expression.type.UserType;
import io.massifdb.expression.value.RecordValue;
import io.massifdb.sqlfrontend.tree.Ddl;
import io.massifdb.sqlfrontend.tree.RoutineChange;
import io.massifdb.systemcatalog.database.Address;
import io.massifdb.systemcatalog.pgcatalog.PgClass;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import org.apache.calcite.sql.SqlIdentifier;

/// The commands of which a statement consists. Like PostgreSQL, it reports the sequences and
/// indexes that CREATE TABLE makes as commands of their own, and DROP as none.
final class DdlCommands {
  private static final List<SqlType> COLUMNS =
      List.of(
          SqlType.OID,
          SqlType.OID,
          SqlType.INT4,
          SqlType.TEXT,
          SqlType.TEXT,
          SqlType.TEXT,
          SqlType.TEXT,
          SqlType.BOOLEAN,
          SqlType.of(TypeKind.PG_DDL_COMMAND));

  private final DdlStep step;
  private final ObjectNames names;
  private final List<CatalogObject> created = new ArrayList<>();
  private final List<CatalogObject> changed = new ArrayList<>();
  private final List<RecordValue> rows = new ArrayList<>();

  DdlCommands(DdlStep step) {
    this.step = step;
    this.names = new ObjectNames(step.after());
    for (DdlStep.Change change : step.changes()) {
      Map<Address, Object> before = new HashMap<>();
      change.before().forEach(it -> before.put(it.address(), it.definition()));
      for (CatalogObject object : change.after()) {
        Object old = before.get(object.address());
        if (!object.definition().equals(old)) {
          (old == null ? created : changed).add(object);
        }
      }
    }
  }

  List<RecordValue> rows() {
    switch (step.statement()) {
      case Ddl.CreateTable _ -> withSequences(this::createTable);
      case Ddl.Alter it when it.kind() != Ddl.ObjectKind.SCHEMA -> withSequences(() -> alter(it));
      case Ddl.AlterSequence it -> addRelation(names, it.name());
      case Ddl.RefreshMaterializedView it -> addRelation(names, it.name());
      case Ddl.Reindex it -> reindex(it);
      case Ddl.Comment it -> comment(it);
      case Ddl.DefineRoutine(RoutineChange.Comment _) ->
          addAll(changed, CatalogObject::isWhole, step.tag());
      case Ddl.Grant it -> addKind(grantedKind(it.objectKind()));
      case Ddl.DefineRoutine(RoutineChange.Grant it) ->
          addKind(it.routines().getFirst().word().name());
      case Ddl.GrantByDefault it -> addKind(it.grant().objectKind() + "s");
      case Ddl.DefinePublication _ -> {
        addSubject();
        addAll(created, it -> it.type().equals("publication relation"), step.tag());
      }
      default -> addSubject();
    }
    return rows;
  }

  /// A change that spreads to partitions, or to the users of a type, began at the oldest object.
  private void addSubject() {
    if (!step.tag().startsWith("DROP ")) {
      (Each.any(created, step::isAbout) ? created : changed)
          .stream()
              .filter(step::isAbout)
              .min(Comparator.comparingLong(it -> it.address().oid()))
              .ifPresent(it -> add(it.address(), step.tag()));
    }
  }

  private void withSequences(Runnable main) {
    Predicate<CatalogObject> isSequence =
        it ->
            it.holder() instanceof SequenceDescriptor sequence
                && step.before().catalog().holderOfName(sequence.schemaId(), it.name()).isEmpty();
    addAll(created, isSequence, "CREATE SEQUENCE");
    main.run();
    addAll(created, isSequence, "ALTER SEQUENCE");
  }

  private void createTable() {
    addAll(created, step::isAbout, step.tag());
    addAll(
        created,
        it ->
            it.type().equals("index")
                && it.holder() instanceof TableDescriptor table
                && !table.isPartition(),
        "CREATE INDEX");
    addAll(
        created,
        it -> it.definition() instanceof TableDescriptor table && !table.foreignKeys().isEmpty(),
        "ALTER TABLE");
  }

  private void alter(Ddl.Alter alter) {
    switch (alter.actions().getFirst()) {
      case Ddl.AlterAction.RenameColumn it -> addPart(alter.name(), it.newName(), " column");
      case Ddl.AlterAction.RenameConstraint it -> addPart(alter.name(), it.newName(), "constraint");
      case Ddl.AlterAction.RenameTo _, Ddl.AlterAction.SetSchema _ ->
          addRelation(new ObjectNames(step.before()), alter.name());
      default -> addRelation(names, alter.name());
    }
  }

  private void addPart(SqlIdentifier table, SqlIdentifier name, String typeEnding) {
    Long oid = names.relation(table.names);
    addAll(
        changed,
        it ->
            oid != null
                && it.holder().id() == oid
                && it.type().endsWith(typeEnding)
                && it.name().equals(name.names.getLast()),
        step.tag());
  }

  private void addRelation(ObjectNames catalog, SqlIdentifier name) {
    Long oid = catalog.relation(name.names);
    if (oid != null) {
      add(new Address(PgClass.OID, oid), step.tag());
    }
  }

  private void reindex(Ddl.Reindex reindex) {
    SqlIdentifier name = reindex.name();
    if (name != null && reindex.scope() == Ddl.Reindex.Scope.INDEX) {
      addRelation(names, name);
      return;
    }
    for (DdlStep.Change change : step.changes()) {
      addAll(change.before(), it -> it.type().equals("index"), step.tag());
    }
  }

  private void comment(Ddl.Comment comment) {
    List<String> name = comment.name().names;
    String kind = comment.objectKind();
    switch (kind) {
      case "table", "view", "materialized view", "index", "sequence" ->
          addRelation(names, comment.name());
      case "column", "constraint" -> addFound("table " + kind, name, List.of());
      case "type", "domain" -> addFound("type", List.of(ObjectNames.dotted(name)), List.of());
      case "domain constraint" ->
          addFound(
              kind,
              List.of(ObjectNames.dotted(name.subList(0, name.size() - 1))),
              List.of(name.getLast()));
      case "cast" -> addFound(kind, List.of(written(comment, 0)), List.of(written(comment, 1)));
      case "statistics" -> addFound("statistics object", name, List.of());
      case "schema",
          "trigger",
          "policy",
          "rule",
          "extension",
          "publication",
          "collation",
          "text search configuration",
          "text search dictionary" ->
          addFound(kind, name, List.of());
      default -> {} // The comments on other objects are not kept.
    }
  }

  private static String written(Ddl.Comment comment, int place) {
    SqlType type = comment.types().get(place);
    return type.user() instanceof UserType.Name name
        ? ObjectNames.dotted(name.parts())
        : type.sqlName();
  }

  private void addFound(String type, List<String> name, List<String> arguments) {
    add(names.find(type, name, arguments), step.tag());
  }

  /// `ALL TABLES IN SCHEMA` counts as `TABLE`.
  private static String grantedKind(String kind) {
    return kind.startsWith("all ") ? kind.substring("all ".length(), kind.length() - 1) : kind;
  }

  /// Statements about privileges name a kind of object only.
  private void addKind(String kind) {
    String type = kind.toUpperCase(Locale.ROOT).replace('_', ' ');
    rows.add(
        new RecordValue(
            COLUMNS,
            Arrays.asList(null, null, null, step.tag(), type, null, null, false, step.tag())));
  }

  private void addAll(List<CatalogObject> objects, Predicate<CatalogObject> test, String tag) {
    objects.stream().filter(test).forEach(it -> add(it.address(), tag));
  }

  private void add(Address address, String tag) {
    ObjectNames.Names found = names.of(address);
    if (found != null) {
      boolean hasSchema = !List.of("trigger", "policy").contains(found.type());
      rows.add(
          new RecordValue(
              COLUMNS,
              Arrays.asList(
                  address.catalog(),
                  address.oid(),
                  (long) address.column(),
                  tag,
                  found.type(),
                  hasSchema ? found.schema() : null,
                  found.identity(),
                  false,
                  tag)));
    }
  }
}
