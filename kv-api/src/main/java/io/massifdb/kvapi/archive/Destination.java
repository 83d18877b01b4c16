package io.massifdb.kvapi.archive;

import java.util.List;
import java.util.Optional;

/// The files of one collection of backups, outside of the cluster. A file is written and read
/// whole. A destination sees only the files that [FileNames] allows, so it never touches another
/// program's files.
///
/// Thread-safe. Every method but [#location] blocks and may throw [ArchiveException]. A write or
/// deletion that threw may still have taken effect, or take it later.
public interface Destination {
  int FILE_BYTES_MAX = 128 << 20;

  /// The URI without its secrets.
  String location();

  /// Creates or replaces a file, durably. A reader sees all of it or nothing.
  void put(String name, byte[] content);

  /// As [#put], but leaves an existing file alone.
  ///
  /// @return whether the file now holds this content, so that a repeated call gets the same answer
  boolean putIfAbsent(String name, byte[] content);

  /// Returns empty if there is no such file. A file larger than `bytesMax` counts as damaged.
  Optional<byte[]> get(String name, int bytesMax);

  /// All files at any depth below the folder, sorted by name. The empty name is the top folder.
  List<StoredFile> list(String folder);

  /// Returns the sorted simple names of the direct subfolders. A listed folder may hold no files.
  List<String> folders(String folder);

  /// Does nothing if there is no such file.
  void delete(String name);

  /// Deletes all files below a folder other than the top one, in no particular order.
  default void deleteFolder(String folder) {
    FileNames.checkSubfolder(folder);
    list(folder).forEach(file -> delete(file.name()));
  }
}
