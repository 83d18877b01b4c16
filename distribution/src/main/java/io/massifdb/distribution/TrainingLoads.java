package io.massifdb.distribution;

import java.io.IOException;
import java.io.PrintStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine;

/// The loads that the demo runs while the JVM records the start-up cache.
///
/// They are test tools, and a cache serves only a class path that begins with the one on which it
/// was recorded. So the tools come through a class loader of their own, from the folder that the
/// launcher names in the property `massif.tools`.
final class TrainingLoads {
  private static final String FUZZ = "io.massifdb.fuzzer.Fuzz";
  private static final String MEASURE = "io.massifdb.benchmarks.comparison.MeasureCommand";
  private static final int MILLIS_PER_QUERY = 13;
  private static final int MILLIS_PER_ROUND = 150;

  private TrainingLoads() {}

  /// Runs generated queries for the planner and an application, then reads, updates, commits in one
  /// range and in several, and batches, each for about `millis`. Returns the exit status of the
  /// loads.
  static int run(String url, int millis) {
    try (URLClassLoader tools = new URLClassLoader(jars(), TrainingLoads.class.getClassLoader())) {
      String[] queries = {"--url", url, "--queries", Integer.toString(millis / MILLIS_PER_QUERY)};
      tools
          .loadClass(FUZZ)
          .getMethod("run", PrintStream.class, String[].class)
          .invoke(null, System.out, queries);
      TrainingApplication.run(url, millis / MILLIS_PER_ROUND);
      return new CommandLine(tools.loadClass(MEASURE))
          .execute(
              "--url=" + url,
              "--loads=read,update,teller,teller-split,batch",
              "--connections=8",
              "--rows=5000",
              "--warm-up-millis=" + millis,
              "--windows=1",
              "--window-millis=500");
    } catch (IOException | SQLException | ReflectiveOperationException e) {
      throw new IllegalStateException("could not run the training loads: " + e, e);
    }
  }

  private static URL[] jars() throws IOException {
    String folder = System.getProperty("massif.tools");
    if (folder == null) {
      throw new IllegalStateException("--exercise is for massif train only");
    }
    List<URL> jars = new ArrayList<>();
    try (DirectoryStream<Path> files = Files.newDirectoryStream(Path.of(folder), "*.jar")) {
      for (Path jar : files) {
        jars.add(jar.toUri().toURL());
      }
    }
    return jars.toArray(URL[]::new);
  }
}
