package io.massifdb.server.diagnostics;

import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Map;
import java.util.TreeMap;

/// Lists the files of a data directory with their sizes; it opens none.
final class DataFiles {
  private DataFiles() {}

  static String list(Path data) throws IOException {
    Path root = data.toRealPath();
    Map<Path, Long> sizes = new TreeMap<>();
    Files.walkFileTree(
        root,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
            sizes.put(root.relativize(file), attributes.size());
            return FileVisitResult.CONTINUE;
          }

          // The engine deletes files all the time.
          @Override
          public FileVisitResult visitFileFailed(Path file, IOException failure) {
            return FileVisitResult.CONTINUE;
          }
        });
    FileStore disk = Files.getFileStore(root);
    StringBuilder text =
        new StringBuilder(
            "file system %s: %d of %d bytes available\n"
                .formatted(disk.type(), disk.getUsableSpace(), disk.getTotalSpace()));
    sizes.forEach((file, size) -> text.append("%13d %s\n".formatted(size, file)));
    return text.toString();
  }
}
