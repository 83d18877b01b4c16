package io.massifdb.fuzzer.cross;

import io.massifdb.fuzzer.compare.CrossDifference;
import io.massifdb.fuzzer.compare.Server;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// The two servers of a run that crosses features, and what its samples need.
///
/// @param backups a directory that MassifDB and this process both reach
record CrossServers(Site postgres, Site massif, String pgDump, Path backups) {
  static final String DATABASE = "fuzz_case";

  /// Holds the restored backup, the clone or the subscriber.
  static final String COPY = "fuzz_copy";

  /// A server, with a connection to the database that its URL names.
  record Site(String url, Server admin) implements AutoCloseable {
    Site(String url) {
      this(url, new Server(url, Server.properties()));
    }

    Server connect(String database) {
      return new Server(url(database), Server.properties(), "public");
    }

    String url(String database) {
      return url.replaceFirst("(//[^/?]*)[^?]*", "$1/" + database);
    }

    /// The address and the login as libpq's keywords, for pg_dump and subscriptions.
    Map<String, String> login() {
      URI uri = URI.create(url.substring("jdbc:".length()).replaceFirst("(//[^/,]*),[^/]*", "$1"));
      Map<String, String> login = new LinkedHashMap<>();
      login.put("host", uri.getHost());
      int standardPort = uri.getScheme().equals("massif") ? 7432 : 5432;
      login.put("port", Integer.toString(uri.getPort() < 0 ? standardPort : uri.getPort()));
      for (String parameter : Objects.requireNonNullElse(uri.getRawQuery(), "").split("&", -1)) {
        String[] parts = parameter.split("=", 2);
        if (parts.length == 2
            && List.of("user", "password", "sslmode", "sslrootcert").contains(parts[0])) {
          login.put(parts[0], URLDecoder.decode(parts[1], StandardCharsets.UTF_8));
        }
      }
      return login;
    }

    void drop(String database) throws CrossDifference {
      CrossDifference.require(admin, "DROP DATABASE IF EXISTS " + database + " WITH (FORCE)");
    }

    @Override
    public void close() {
      admin.close();
    }
  }

  /// Drops the database and the roles of a case.
  void clear() throws CrossDifference {
    for (Site site : List.of(postgres, massif)) {
      site.drop(DATABASE);
      CrossDifference.require(site.admin(), "DROP ROLE IF EXISTS " + CrossTables.everybody());
    }
  }
}
