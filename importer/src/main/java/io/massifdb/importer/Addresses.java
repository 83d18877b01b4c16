package io.massifdb.importer;

import io.massifdb.shell.connection.ConnectionFlags;
import io.massifdb.shell.connection.ConnectionString;
import io.massifdb.shell.connection.ConnectionTarget;
import io.massifdb.shell.system.Host;
import io.massifdb.shell.system.ShellException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// The options that name the two servers.
///
/// libpq's variables describe the source, as they do for `pg_dump`, and `MASSIF_PASSWORD` the
/// target. So neither server is sent the password of the other.
public final class Addresses {
  private static final String POSTGRES_PORT = "5432";
  private static final String APPLICATION_NAME = "massif import";
  private static final Set<String> FILES_OF_BOTH = Set.of("PGPASSFILE", "PGSERVICEFILE");

  @Parameters(
      index = "0",
      paramLabel = "SOURCE",
      description = "The PostgreSQL database, as a postgres:// URL or keyword=value pairs.")
  private String source = "";

  @Option(
      names = "--url",
      paramLabel = "URL",
      description = "The target as a jdbc:massif: or postgresql:// URL, instead of -h and -p.")
  private @Nullable String url;

  @Option(
      names = {"-h", "--host"},
      paramLabel = "HOST",
      description = "A node of the target, or several with commas (default localhost).")
  private @Nullable String host;

  @Option(
      names = {"-p", "--port"},
      paramLabel = "PORT",
      description = "The target's SQL port (default 7432).")
  private @Nullable String port;

  @Option(
      names = {"-U", "--user", "--username"},
      paramLabel = "USER",
      description = "A superuser of the target (default massif).")
  private @Nullable String user;

  @Option(
      names = {"-d", "--database", "--dbname"},
      paramLabel = "DB",
      description =
          "The database to fill, which must be missing or empty (default: as the source).")
  private @Nullable String database;

  @Option(
      names = "--certs",
      paramLabel = "DIR",
      description = "Use TLS to the target, and verify it with the ca.crt in this folder.")
  private @Nullable String certificates;

  @Option(
      names = "--source-for-nodes",
      paramLabel = "PAIRS",
      description = "What differs when a node connects to the source, as in 'host=10.0.0.5'.")
  private String sourceForNodes = "";

  Servers.Address source(Map<String, String> environment) throws ShellException {
    if (!ConnectionString.isOne(source) || source.startsWith("jdbc:")) {
      throw new ShellException("the source must be a postgres:// URL or keyword=value pairs");
    }
    Map<String, String> variables = new HashMap<>(environment);
    variables.remove("MASSIF_PASSWORD");
    Host system = new Host(variables);
    ConnectionTarget address = complete(ConnectionString.parse(source), system);
    if (address.value("port") == null) {
      address = address.with("port", POSTGRES_PORT);
    }
    if (address.value("user") == null) {
      address = address.with("user", System.getProperty("user.name"));
    }
    if (address.value("dbname") == null) {
      address = address.with("dbname", address.user());
    }
    if (address.addresses().size() != 1) {
      throw new ShellException("the source must be one host, the primary");
    }
    return new Servers.Address(address, system);
  }

  Servers.Address target(Map<String, String> environment, String sourceDatabase)
      throws ShellException {
    Map<String, String> variables = new HashMap<>(environment);
    variables.keySet().removeIf(name -> name.startsWith("PG") && !FILES_OF_BOTH.contains(name));
    Host system = new Host(variables);
    ConnectionTarget address =
        complete(
            new ConnectionFlags(url, host, port, user, database, certificates).keywords(system),
            system);
    if (address.addresses().isEmpty()) {
      throw new ShellException("the target must be a running cluster, not an embedded one");
    }
    return new Servers.Address(
        address.value("dbname") == null ? address.with("dbname", sourceDatabase) : address, system);
  }

  public static ConnectionTarget complete(Map<String, String> keywords, Host system)
      throws ShellException {
    ConnectionTarget address = ConnectionTarget.of(keywords, system, true);
    List<String> hosts = address.addresses();
    // The message shows no host, since a password with a bare @ or / has become a part of it.
    if (!hosts.stream().allMatch(it -> it.matches("(\\[.+]|[^:@]+):\\d{1,5}"))) {
      throw new ShellException(
          "a host or port is not valid; in a URL's password, write @ as %40, / as %2F and ? as"
              + " %3F");
    }
    // Messages name the user and the database, and `dbname= password=x` has one keyword.
    if (Stream.of("user", "dbname")
        .map(address::value)
        .anyMatch(it -> it != null && it.matches("(?is).*password\\s*=.*"))) {
      throw new ShellException("the user or database holds a password; write an empty value as ''");
    }
    return address.value("application_name") == null
        ? address.with("application_name", APPLICATION_NAME)
        : address;
  }

  Map<String, String> sourceForNodes() throws ShellException {
    return ConnectionString.parse(sourceForNodes);
  }
}
