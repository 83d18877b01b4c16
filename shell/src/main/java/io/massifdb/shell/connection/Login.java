package io.massifdb.shell.connection;

import io.massifdb.shell.system.Host;
import io.massifdb.shell.system.Prompter;
import io.massifdb.shell.system.ShellException;
import java.sql.SQLException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A new connection, and its target with the password that the server took.
public record Login(ConnectionTarget target, Link link) {
  /// Connects with the given or the stored password, and asks for one if the server wants it.
  ///
  /// @throws ShellException with the driver's failure as its cause
  public static Login to(
      ConnectionTarget given, Host host, Prompter passwords, Consumer<String> warnings)
      throws ShellException {
    ConnectionTarget target = given.withStoredPassword(host, warnings);
    while (true) {
      try {
        return new Login(target, Link.open(target));
      } catch (SQLException e) {
        String password =
            !target.hasPassword() && ConnectFailure.needsPassword(e)
                ? askPassword(passwords, target)
                : null;
        if (password == null || password.isEmpty()) {
          ShellException failure = new ShellException(ConnectFailure.describe(e, target));
          failure.initCause(e);
          throw failure;
        }
        target = target.withPassword(password);
      }
    }
  }

  static @Nullable String askPassword(Prompter passwords, ConnectionTarget target) {
    return passwords.ask("Password for user " + target.user() + ": ", true);
  }
}
