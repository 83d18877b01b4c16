package io.massifdb.importer;

import io.massifdb.shell.connection.ConnectionTarget;
import io.massifdb.shell.connection.Login;
import io.massifdb.shell.system.Host;
import io.massifdb.shell.system.Prompter;
import io.massifdb.shell.system.ShellException;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// The sessions that last as long as the command. Each side has a second one in a maintenance
/// database, since the source's database may be closed and the target's may not exist yet.
public record Servers(Server source, Server sourceAdmin, Server target, Server targetAdmin)
    implements AutoCloseable {
  /// A database that is missing, closed, or not for this user.
  private static final Set<String> TRY_ANOTHER_DATABASE =
      Set.of("3D000", "55000", "42501", "28000");

  /// Where to connect, and the environment in which to look for a password.
  public record Address(ConnectionTarget target, Host host) {}

  /// Finds the passwords and the maintenance databases.
  ///
  /// @param targetMayBeLost leaves a failure of the target to the first statement that it gets
  static Servers logIn(
      Address source, Address target, boolean targetMayBeLost, Prompter passwords, Output errors)
      throws ImportException {
    String database = source.target().database();
    List<String> others =
        Stream.of("postgres", "template1").filter(name -> !name.equals(database)).toList();
    Server sourceAdmin = logIn("source", source, others, passwords, errors);
    Server targetAdmin;
    try {
      targetAdmin = logIn("target", target, List.of("massif", "postgres"), passwords, errors);
    } catch (ImportException e) {
      if (!targetMayBeLost) {
        throw e;
      }
      targetAdmin = new Server("target", target.target());
    }
    return new Servers(
        sourceAdmin.with("dbname", database),
        sourceAdmin,
        targetAdmin.with("dbname", target.target().database()),
        targetAdmin);
  }

  public static Server logIn(
      String side, Address address, List<String> databases, Prompter passwords, Output errors)
      throws ImportException {
    Prompter asking = (prompt, secret) -> passwords.ask("(" + side + ") " + prompt, secret);
    String failure = "";
    for (String database : databases) {
      try {
        ConnectionTarget known = address.target().withStoredPassword(address.host(), errors::line);
        Login login = Login.to(known.with("dbname", database), address.host(), asking, _ -> {});
        login.link().close();
        return new Server(side, login.target());
      } catch (ShellException e) {
        failure = failure.isEmpty() ? String.valueOf(e.getMessage()) : failure;
        if (!(e.getCause() instanceof SQLException cause
            && TRY_ANOTHER_DATABASE.contains(String.valueOf(cause.getSQLState())))) {
          break;
        }
      }
    }
    // The shell's advice speaks of the shell's own URL and variable.
    throw new ImportException(
        side
            + ": "
            + (side.equals("source")
                ? failure.replace("jdbc:massif://", "postgres://")
                : failure.replace("PGPASSWORD", "MASSIF_PASSWORD")));
  }

  boolean targetExists() throws ImportException {
    return targetAdmin.holds(
        "EXISTS (SELECT FROM pg_database WHERE datname = " + Sql.literal(target.database()) + ")");
  }

  @Override
  public void close() {
    List.of(source, sourceAdmin, target, targetAdmin).forEach(Server::close);
  }
}
