package io.massifdb.benchmarks.tpch;

import io.trino.tpch.TpchEntity;
import io.trino.tpch.TpchTable;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/// The generator's rows in COPY's text format, as files that are written once for each scale.
record TableFiles(Path directory, double scale) {
  Path of(TpchTable<?> table) throws IOException {
    Path file = directory.resolve(table.getTableName() + "-" + scale + ".tbl");
    if (!Files.exists(file)) {
      Files.createDirectories(directory);
      // A run that is interrupted leaves no short file under the final name.
      Path partial = file.resolveSibling(file.getFileName() + ".part");
      try (Writer out = Files.newBufferedWriter(partial)) {
        for (TpchEntity row : table.createGenerator(scale, 1, 1)) {
          out.write(line(row));
        }
      }
      Files.move(partial, file, StandardCopyOption.ATOMIC_MOVE);
    }
    return file;
  }

  static String line(TpchEntity row) {
    String line = row.toLine();
    return line.substring(0, line.length() - (line.endsWith("|") ? 1 : 0)) + "\n";
  }
}
