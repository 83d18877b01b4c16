package io.massifdb.backup.restore.catalog;

import io.massifdb.backup.manifest.BackupScope;
import io.massifdb.backup.manifest.Coverage;
import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.SystemSchemas;
import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.catalog.descriptor.SequenceDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.TypeDescriptor;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.sqlfrontend.tree.BackupTargets;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.sql.SqlIdentifier;

/// Resolves the names of a RESTORE in a backup's catalog. A two-part name starts with a schema of
/// the current database or, failing that, with a database.
///
/// @param source the catalog at the moment to restore
/// @param held the objects whose rows the backup has
/// @param database the session's database
/// @param fromHistory whether the source is the cluster's history, which only the errors tell
public record RestoreTargets(
    CatalogSnapshot source,
    BackupScope held,
    String database,
    List<String> searchPath,
    boolean fromHistory) {
  private static final String HINT = "SHOW BACKUP lists what it has.";

  public BackupScope resolve(BackupTargets targets) {
    return switch (targets.kind()) {
      case CLUSTER -> {
        if (held.kind() != BackupScope.Kind.CLUSTER) {
          throw new SqlException(
              SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
              "the backup is not one of a whole cluster",
              null,
              "Use RESTORE DATABASE or RESTORE TABLE.");
        }
        yield BackupScope.CLUSTER;
      }
      case DATABASES ->
          new BackupScope(BackupScope.Kind.DATABASES, Each.map(targets.names(), this::databaseId));
      case TABLES ->
          new BackupScope(
              BackupScope.Kind.TABLES,
              targets.names().stream().flatMap(it -> relationIds(it).stream()).toList());
    };
  }

  /// Warns of the tables that a `*` matches but whose rows the backup lacks.
  public List<String> remarks(BackupTargets targets) {
    List<Relation> lacking =
        targets.names().stream()
            .filter(SqlIdentifier::isStar)
            .flatMap(name -> schemas(name.names.subList(0, name.names.size() - 1), true).stream())
            .flatMap(schema -> source.relationsIn(schema.id()).stream())
            .filter(it -> it instanceof TableDescriptor && !held.holds(it))
            .toList();
    return lacking.isEmpty()
        ? List.of()
        : List.of(
            "relations that are not in the backup are left out: "
                + Coverage.names(lacking, source));
  }

  private long databaseId(SqlIdentifier name) {
    DatabaseDescriptor found = source.database(name.getSimple()).orElse(null);
    if (found == null && fromHistory) {
      throw new SqlException(
          SqlState.INVALID_CATALOG_NAME,
          "database \"" + name.getSimple() + "\" did not exist at that time");
    }
    if (found == null || !held.holds(found)) {
      throw new SqlException(
          SqlState.INVALID_CATALOG_NAME,
          "database \"" + name.getSimple() + "\" is not in the backup",
          found == null ? null : "The backup has only tables of it.",
          HINT);
    }
    return found.id();
  }

  private List<Long> relationIds(SqlIdentifier name) {
    List<String> prefix = name.names.subList(0, name.names.size() - 1);
    List<Long> found = new ArrayList<>();
    for (SchemaDescriptor schema :
        Each.filter(schemas(prefix, name.isStar()), it -> !fromHistory || !it.isTemporary())) {
      if (name.isStar()) {
        source.relationsIn(schema.id()).stream().filter(held::holds).forEach(it -> add(it, found));
      } else if (found.isEmpty()) {
        source
            .relation(schema.databaseId(), schema.name(), name.names.getLast())
            // Every backup has the positions of all sequences of its databases.
            .filter(it -> held.holds(it) || it instanceof SequenceDescriptor)
            .ifPresent(it -> add(it, found));
      }
    }
    if (found.isEmpty()) {
      String text = String.join(".", name.names);
      if (fromHistory) {
        throw new SqlException(
            SqlState.UNDEFINED_TABLE,
            "relation \"" + text + (name.isStar() ? "*" : "") + "\" did not exist at that time");
      }
      throw new SqlException(
          SqlState.UNDEFINED_TABLE,
          name.isStar()
              ? "no relation in the backup matches \"" + text + "*\""
              : "relation \"" + text + "\" is not in the backup",
          null,
          HINT + " A table of another database needs that database's name in front.");
    }
    return found;
  }

  private static void add(Relation relation, List<Long> into) {
    if (!(relation instanceof TypeDescriptor)) {
      into.add(relation.id());
    }
  }

  /// Returns the schemas in which to look for a name, in order.
  private List<SchemaDescriptor> schemas(List<String> prefix, boolean star) {
    if (prefix.size() > 2) {
      throw new SqlException(
          SqlState.SYNTAX_ERROR,
          "improper qualified name (too many dotted names): " + String.join(".", prefix));
    }
    if (prefix.isEmpty()) {
      return schemas(database, searchPath);
    }
    if (prefix.size() == 2) {
      return schemas(prefix.getFirst(), List.of(prefix.getLast()));
    }
    List<SchemaDescriptor> here = schemas(database, prefix);
    if (!here.isEmpty()) {
      return here;
    }
    return star
        ? source.database(prefix.getFirst()).map(it -> source.schemas(it.id())).orElse(List.of())
        : schemas(prefix.getFirst(), List.of(SystemSchemas.PUBLIC));
  }

  private List<SchemaDescriptor> schemas(String databaseName, List<String> names) {
    return source.database(databaseName).stream()
        .flatMap(it -> names.stream().flatMap(name -> source.schema(it.id(), name).stream()))
        .toList();
  }
}
