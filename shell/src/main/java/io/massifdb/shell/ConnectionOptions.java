package io.massifdb.shell;

import io.massifdb.shell.connection.ConnectionFlags;
import io.massifdb.shell.system.Host;
import io.massifdb.shell.system.ShellException;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// The options that say where to connect and as whom.
final class ConnectionOptions {
  @Option(
      names = "--url",
      paramLabel = "URL",
      description = "A jdbc:massif: or postgresql:// URL instead of -h and -p.")
  @Nullable String url;

  @Option(
      names = {"-h", "--host"},
      paramLabel = "HOST",
      description = "Host, or several with commas (default PGHOST, else localhost).")
  private @Nullable String host;

  @Option(
      names = {"-p", "--port"},
      paramLabel = "PORT",
      description = "SQL port (default PGPORT, else 7432).")
  private @Nullable String port;

  @Option(
      names = {"-U", "--user", "--username"},
      paramLabel = "USER",
      description = "User (default PGUSER, else massif).")
  private @Nullable String user;

  @Option(
      names = {"-d", "--database", "--dbname"},
      paramLabel = "DB",
      description = "Database, URL or keyword=value pairs (default PGDATABASE, else massif).")
  private @Nullable String database;

  @Option(
      names = "--certs",
      paramLabel = "DIR",
      description = "Use TLS, and verify the server with ca.crt and ca.crl in this folder.")
  private @Nullable String certificates;

  @Option(
      names = {"-w", "--no-password"},
      description = "Never ask for a password.")
  boolean neverAsk;

  @Option(
      names = {"-W", "--password"},
      description = "Ask for the password before connecting.")
  boolean askFirst;

  @Parameters(index = "0", arity = "0..1", paramLabel = "DB", description = "Database, as -d.")
  private @Nullable String databaseArgument;

  @Parameters(index = "1", arity = "0..1", paramLabel = "USER", description = "User, as -U.")
  private @Nullable String userArgument;

  /// Returns the options under libpq's keywords.
  Map<String, String> keywords(Host system) throws ShellException {
    if (neverAsk && askFirst) {
      throw new ShellException("-w and -W exclude each other");
    }
    String name = database == null || database.isEmpty() ? null : database;
    String role = user == null || user.isEmpty() ? null : user;
    for (String argument :
        Stream.of(databaseArgument, userArgument).filter(Objects::nonNull).toList()) {
      // picocli takes -2 for a number.
      if (argument.startsWith("-")) {
        throw new ShellException("unknown option " + argument + "; see massif sql --help");
      }
      if (name == null) {
        name = argument;
      } else if (role == null) {
        role = argument;
      } else {
        throw new ShellException("too many arguments: database and user are named already");
      }
    }
    return new ConnectionFlags(url, host, port, role, name, certificates).keywords(system);
  }
}
