package io.massifdb.shell.connection;

import io.massifdb.shell.system.Host;
import io.massifdb.shell.system.ShellException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The values of the options `--url`, `-h`, `-p`, `-U`, `-d` and `--certs` of a client command.
public record ConnectionFlags(
    @Nullable String url,
    @Nullable String host,
    @Nullable String port,
    @Nullable String user,
    @Nullable String database,
    @Nullable String certificates) {

  /// Returns the options under libpq's keywords.
  public Map<String, String> keywords(Host system) throws ShellException {
    if (url != null && (host != null || port != null)) {
      throw new ShellException("--url names host and port; leave out -h and -p");
    }
    Map<String, String> keywords = new HashMap<>();
    put(keywords, "host", host);
    put(keywords, "port", port);
    put(keywords, "user", user);
    if (certificates != null) {
      Path authority = system.path(certificates + "/ca.crt");
      if (!Files.isReadable(authority)) {
        throw new ShellException("--certs: cannot read " + authority);
      }
      keywords.put("sslmode", "verify-full");
      keywords.put("sslrootcert", authority.toString());
      Path revocations = authority.resolveSibling("ca.crl");
      if (!Files.notExists(revocations)) {
        keywords.put(RevocationVerifier.KEYWORD, revocations.toString());
      }
    }
    if (url != null) {
      if (!ConnectionString.isOne(url)) {
        throw new ShellException("not a jdbc:massif: or postgresql:// URL: " + url);
      }
      keywords.putAll(ConnectionString.parse(url));
    }
    if (database != null) {
      keywords.putAll(
          ConnectionString.isOne(database)
              ? ConnectionString.parse(database)
              : Map.of("dbname", database));
    }
    return keywords;
  }

  private static void put(Map<String, String> keywords, String keyword, @Nullable String value) {
    if (value != null && !value.isEmpty()) {
      keywords.put(keyword, value);
    }
  }
}
