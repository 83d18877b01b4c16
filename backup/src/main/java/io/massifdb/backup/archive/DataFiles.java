package io.massifdb.backup.archive;

import io.massifdb.kvapi.admission.Work;
import io.massifdb.kvapi.archive.ArchiveException;
import io.massifdb.kvapi.archive.Destination;
import java.util.HashMap;
import java.util.Map;

/// Checks of the data files that a manifest names. Each throws an [ArchiveException].
public final class DataFiles {
  private DataFiles() {}

  /// Checks that the files exist under the folder with the right sizes, without reading them.
  public static void requireAll(Destination destination, String folder, Iterable<DataFile> files) {
    Map<String, Long> sizes = new HashMap<>();
    destination.list(folder).forEach(stored -> sizes.put(stored.name(), stored.bytes()));
    for (DataFile file : files) {
      Long size = sizes.get(file.name());
      if (size == null) {
        throw ArchiveException.missing(destination, file.name());
      }
      if (size != file.bytes()) {
        throw ArchiveException.damaged(
            file.name(), "it has %s bytes instead of %s".formatted(size, file.bytes()));
      }
    }
  }

  /// Checks that every entry of the file can be read.
  public static void verify(Destination destination, DataFile file, Seal seal) {
    DataFileReader reader = DataFileReader.open(destination, file, seal);
    while (reader.next() != null) {
      Work.checkpoint();
    }
  }
}
