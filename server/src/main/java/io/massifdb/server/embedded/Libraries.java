package io.massifdb.server.embedded;

import io.massifdb.rangestore.engine.BundledLibrary;
import io.massifdb.sqlengine.session.resources.Version;
import java.sql.SQLException;
import java.util.Locale;
import java.util.stream.Stream;

/// The application's build chooses the libraries of an embedded database. A choice that cannot work
/// is refused before anything starts, because it would fail later on a thread of the nodes.
final class Libraries {
  /// Every jar of the artifact `embedded-light` has this file.
  private static final String LIGHT = "/META-INF/massif-light.txt";

  private Libraries() {}

  /// @param console whether the nodes are to serve HTTP
  static void require(boolean console) throws SQLException {
    requireRocksDb();
    if (console
        && has(LIGHT)
        && !Stream.of(
                "/com/fasterxml/jackson/databind/ObjectMapper.class",
                "/META-INF/resources/webjars/preact/",
                "/META-INF/resources/webjars/uplot/")
            .allMatch(Libraries::has)) {
      throw refusal(
          "massif.httpPort needs com.fasterxml.jackson.core:jackson-databind,"
              + " org.webjars.npm:preact and org.webjars.npm:uplot on the class path: depend on"
              + " io.massifdb:embedded");
    }
  }

  /// A `mem:` database needs RocksDB as well, once it outgrows the heap. Only `embedded` runs
  /// without the native library, on platforms for which none exists.
  private static void requireRocksDb() throws SQLException {
    if (!BundledLibrary.hasClasses()) {
      throw noRocksDb(platform());
    }
    if (has(LIGHT) && !BundledLibrary.fitsThisPlatform()) {
      throw noRocksDb(platform() + (BundledLibrary.needsMusl() ? "-musl" : ""));
    }
  }

  /// The classifier of this platform, as the plugins of Maven and Gradle that detect it spell it.
  private static String platform() {
    String name = System.getProperty("os.name").toLowerCase(Locale.ROOT);
    String system = name.startsWith("mac") ? "osx" : name.startsWith("windows") ? "windows" : name;
    String processor = System.getProperty("os.arch");
    return system + "-" + processor.replace("amd64", "x86_64").replace("aarch64", "aarch_64");
  }

  private static SQLException noRocksDb(String classifier) {
    return refusal(
        "RocksDB for this platform is not on the class path: depend on io.massifdb:embedded-light:%s with the classifier %s, or on io.massifdb:embedded"
            .formatted(Version.NUMBER, classifier));
  }

  /// For example, our generated messages refuse a Protobuf that is older than their generator, and
  /// listeners need classes of Netty 4.2. The innermost cause names the library.
  static SQLException misfit(LinkageError failure) {
    Throwable cause = failure;
    while (cause.getCause() != null) {
      cause = cause.getCause();
    }
    SQLException refusal =
        refusal("a library on the class path is missing or has the wrong version: " + cause);
    refusal.initCause(failure);
    return refusal;
  }

  private static SQLException refusal(String reason) {
    return new SQLException("cannot start an embedded server: " + reason, "08001");
  }

  private static boolean has(String resource) {
    return Libraries.class.getResource(resource) != null;
  }
}
