package io.massifdb.backup.export;

import io.massifdb.backup.archive.DataFiles;
import io.massifdb.backup.archive.Seal;
import io.massifdb.backup.manifest.BackupChain;
import io.massifdb.backup.manifest.BackupCollection;
import io.massifdb.backup.manifest.BackupNames;
import io.massifdb.backup.manifest.BackupScope;
import io.massifdb.backup.manifest.Coverage;
import io.massifdb.backup.manifest.Manifest;
import io.massifdb.backup.manifest.ObjectSize;
import io.massifdb.catalog.descriptor.ClusterDescriptor;
import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.descriptor.Descriptor;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.RoleDescriptor;
import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.expression.type.SqlType;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.kvapi.archive.Destination;
import io.massifdb.pgwire.ResultSink.Column;
import io.massifdb.sqlengine.statement.job.JobArguments;
import io.massifdb.sqlengine.statement.job.JobRows;
import io.massifdb.sqlfrontend.tree.JobStatement;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// SHOW BACKUPS and SHOW BACKUP.
public final class ShowBackupCommand {
  private static final String CHECK_FILES = "check_files";

  public static final List<Column> CHAIN_COLUMNS =
      List.of(
          JobRows.column("path", SqlType.TEXT),
          JobRows.column("incrementals", SqlType.INT8),
          JobRows.column("start_time", SqlType.TIMESTAMPTZ),
          JobRows.column("end_time", SqlType.TIMESTAMPTZ));

  public static final List<Column> OBJECT_COLUMNS =
      List.of(
          JobRows.column("database_name", SqlType.TEXT),
          JobRows.column("parent_schema_name", SqlType.TEXT),
          JobRows.column("object_name", SqlType.TEXT),
          JobRows.column("object_type", SqlType.TEXT),
          JobRows.column("backup_type", SqlType.TEXT),
          JobRows.column("start_time", SqlType.TIMESTAMPTZ),
          JobRows.column("end_time", SqlType.TIMESTAMPTZ),
          JobRows.column("size_bytes", SqlType.INT8),
          JobRows.column("rows", SqlType.INT8),
          JobRows.column("is_full_cluster", SqlType.BOOLEAN),
          JobRows.column("revision_history", SqlType.BOOLEAN));

  private final Backups backups;
  private final JobArguments arguments;
  private final JobRows rows;

  public ShowBackupCommand(Backups backups, JobArguments arguments, JobRows rows) {
    this.backups = backups;
    this.arguments = arguments;
    this.rows = rows;
  }

  public void chains(JobStatement.ShowBackups show) {
    BackupCollection collection = new BackupCollection(backups.open(arguments.text(show.uri())));
    for (String chain : collection.chains()) {
      Work.checkpoint();
      List<String> names = collection.backups(chain);
      if (!names.isEmpty()) {
        rows.row(
            chain,
            names.stream().filter(name -> !name.equals(chain)).count(),
            JobRows.time(BackupNames.end(chain)),
            JobRows.time(BackupNames.end(names.getLast())));
      }
    }
  }

  public void objects(JobStatement.ShowBackup show) {
    arguments.requireKnown(show.options(), BackupCommand.PASSPHRASE, CHECK_FILES);
    boolean check = arguments.flag(show.options(), CHECK_FILES, false);
    Destination destination = backups.open(arguments.text(show.uri()));
    BackupCollection collection = new BackupCollection(destination);
    String name = collection.resolve(show.chain() == null ? null : arguments.text(show.chain()));
    Seal seal = collection.seal(name, arguments.secret(show.options(), BackupCommand.PASSPHRASE));
    BackupChain chain = collection.load(name, seal);
    if (check) {
      for (Manifest manifest : chain.manifests()) {
        DataFiles.requireAll(destination, manifest.folder(), manifest.files());
        manifest.files().forEach(file -> DataFiles.verify(destination, file, seal));
      }
    }
    chain.manifests().forEach(it -> Coverage.missingPartitions(it).ifPresent(rows::warn));
    chain.manifests().forEach(this::objects);
  }

  /// Lists each object, including dropped ones, under its last name in this backup.
  private void objects(Manifest manifest) {
    Map<Long, Descriptor> objects = new TreeMap<>();
    manifest.catalog().descriptors().forEach(it -> objects.put(it.id(), it));
    Map<Long, ObjectSize> sizes = new HashMap<>();
    manifest.sizes().forEach(size -> sizes.put(size.id(), size));
    for (Descriptor object : objects.values()) {
      String type = type(object);
      if (type == null || !manifest.scope().holds(object)) {
        continue;
      }
      ObjectSize size = sizes.getOrDefault(object.id(), new ObjectSize(object.id(), 0, 0));
      boolean hasRows = object instanceof TableDescriptor table && !table.isView();
      boolean isDatabase = object instanceof DatabaseDescriptor;
      rows.row(
          isDatabase ? null : name(objects.get(BackupScope.databaseOf(object))),
          object instanceof Relation relation ? name(objects.get(relation.schemaId())) : null,
          object.name(),
          type,
          manifest.isFull() ? "full" : "incremental",
          manifest.isFull() ? null : (Object) JobRows.time(manifest.start()),
          JobRows.time(manifest.end()),
          hasRows || isDatabase ? (Object) size.bytes() : null,
          hasRows ? (Object) size.rows() : null,
          manifest.scope().kind() == BackupScope.Kind.CLUSTER,
          !manifest.isFull() && manifest.revisions());
    }
  }

  private static @Nullable String type(Descriptor object) {
    return switch (object) {
      case DatabaseDescriptor _ -> "database";
      case SchemaDescriptor _ -> "schema";
      case Relation relation -> relation.kindName();
      case RoleDescriptor _ -> "role";
      case ClusterDescriptor _ -> null;
    };
  }

  private static @Nullable String name(@Nullable Descriptor object) {
    return object == null ? null : object.name();
  }
}
