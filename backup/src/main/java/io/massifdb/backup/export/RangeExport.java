package io.massifdb.backup.export;

import io.massifdb.backup.archive.DataFile;
import io.massifdb.backup.archive.DataFileWriter;
import io.massifdb.backup.manifest.BackupSpec;
import io.massifdb.backup.manifest.ExportPart;
import io.massifdb.backup.manifest.Exported;
import io.massifdb.backup.manifest.ObjectSize;
import io.massifdb.kvapi.Change;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.kvapi.archive.Destination;
import io.massifdb.kvapi.archive.FileNames;
import io.massifdb.kvapi.seam.RandomSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Writes one data file of a backup, on the node that has the rows. It holds a page of versions and
/// the compressed file in memory. Confined to one thread.
final class RangeExport {
  /// A slow export ends its file after this time, so that its job has a checkpoint.
  private static final Duration FILE_TIME = Duration.ofSeconds(10);

  private final BackupServices services;
  private final BackupSpec spec;
  private final Destination destination;
  private final RandomSource random;
  private final long fileBytes;
  private final long deadlineNanos;
  private final List<DataFile> files = new ArrayList<>();
  private final Map<Long, ObjectSize> sizes = new TreeMap<>();
  private DataFileWriter file;
  private @Nullable Key last;
  private long entries;

  RangeExport(BackupServices services, Backups backups, BackupSpec spec) {
    this.services = services;
    this.spec = spec;
    this.destination = backups.open(spec.uri());
    this.random = backups.random();
    this.fileBytes = services.settings().get(BackupSettings.FILE_SIZE);
    this.deadlineNanos = services.clock().monotonicNanos() + FILE_TIME.toNanos();
    this.file = newFile();
  }

  /// Each attempt uses new file names, so a late attempt cannot overwrite a file that the manifest
  /// lists.
  static String newFileName(BackupSpec spec, RandomSource random) {
    return spec.folder() + "/" + HexFormat.of().toHexDigits(random.nextLong()) + FileNames.SUFFIX;
  }

  private DataFileWriter newFile() {
    return new DataFileWriter(newFileName(spec, random), spec.seal(), random);
  }

  /// Exports the parts. It may stop early, but never between two versions of one key.
  Exported run(List<ExportPart> parts) {
    KeySpan all = ExportPart.hull(parts);
    Key stop = null;
    for (int i = 0; i < parts.size() && stop == null; i++) {
      ExportPart part = parts.get(i);
      stop = i > 0 && isLate() ? part.span().start() : export(part);
    }
    finishFile();
    KeySpan done = stop == null ? all : new KeySpan(all.start(), stop);
    return new Exported(done, files, List.copyOf(sizes.values()));
  }

  /// Returns the key before which it stopped; null if the part is done.
  private @Nullable Key export(ExportPart part) {
    PartVersions versions = new PartVersions(services.history().changes(), part, spec);
    long rows = 0;
    long bytes = 0;
    boolean late = false;
    Change change = versions.next();
    for (; change != null; change = versions.next()) {
      Work.checkpoint();
      late |= ++entries % 256 == 0 && isLate();
      boolean full = file.plainBytes() >= fileBytes;
      if ((full || late) && !change.key().equals(last)) {
        break;
      }
      if (full) {
        finishFile();
      }
      long before = file.plainBytes();
      file.add(change.key(), change.at(), change.value());
      last = change.key();
      bytes += file.plainBytes() - before;
      rows += part.primary() ? 1 : 0;
    }
    if (bytes > 0) {
      sizes.merge(part.objectId(), new ObjectSize(part.objectId(), rows, bytes), ObjectSize::plus);
    }
    return change == null ? null : change.key();
  }

  private boolean isLate() {
    return services.clock().monotonicNanos() - deadlineNanos > 0;
  }

  private void finishFile() {
    if (!file.isEmpty()) {
      files.add(file.finish(destination));
      file = newFile();
    }
  }
}
