package io.massifdb.embedded;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.stream.Stream;

/// What [PlainJvmTest] runs in other JVMs. It closes nothing and does not call exit.
final class Application {
  private Application() {}

  static void main(String[] arguments) throws Exception {
    Connection connection = DriverManager.getConnection(arguments[0]);
    Statement statement = connection.createStatement();
    for (String sql : List.of(arguments).subList(1, arguments.length)) {
      print(statement, sql);
    }
    System.out.println("ports " + ports());
    try (Stream<Path> files = Files.list(Path.of(System.getProperty("java.io.tmpdir")))) {
      System.out.println("spilled " + files.anyMatch(it -> Files.exists(it.resolve("CURRENT"))));
    }
  }

  private static void print(Statement statement, String sql) throws SQLException {
    if (statement.execute(sql)) {
      ResultSet rows = statement.getResultSet();
      rows.next();
      System.out.println(rows.getString(1));
    }
  }

  /// TCP and UDP sockets of this process, listening or not; 0 where there is no /proc.
  private static long ports() throws IOException {
    Path self = Path.of("/proc/self");
    if (!Files.exists(self)) {
      return 0;
    }
    StringBuilder tables = new StringBuilder();
    for (String table : List.of("net/tcp", "net/tcp6", "net/udp", "net/udp6")) {
      tables.append(Files.exists(self.resolve(table)) ? Files.readString(self.resolve(table)) : "");
    }
    long count = 0;
    try (Stream<Path> descriptors = Files.list(self.resolve("fd"))) {
      for (Path descriptor : descriptors.toList()) {
        try {
          String target = Files.readSymbolicLink(descriptor).toString();
          String inode = target.replaceFirst("^socket:\\[(\\d+)]$", " $1 ");
          count += !inode.equals(target) && tables.indexOf(inode) >= 0 ? 1 : 0;
        } catch (NoSuchFileException _) {
          // Closed meanwhile.
        }
      }
    }
    return count;
  }
}
