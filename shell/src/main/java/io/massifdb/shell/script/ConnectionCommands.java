package io.massifdb.shell.script;

import io.massifdb.shell.connection.ConnectionString;
import io.massifdb.shell.connection.Session;
import io.massifdb.shell.input.LineSource;
import io.massifdb.shell.input.MetaArguments;
import io.massifdb.shell.input.SqlToken;
import io.massifdb.shell.input.TextEncoding;
import io.massifdb.shell.output.ErrorText;
import io.massifdb.shell.output.Output;
import io.massifdb.shell.system.ShellException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.postgresql.util.PasswordUtil;

/// The commands about the session: `\connect \conninfo \password \encoding`.
final class ConnectionCommands {
  private final Interpreter interpreter;
  private final Session session;
  private final Context context;
  private final Output output;
  private long connections;

  ConnectionCommands(Interpreter interpreter, Session session, Context context, Output output) {
    this.interpreter = interpreter;
    this.session = session;
    this.context = context;
    this.output = output;
    tellVariables();
  }

  /// False when the command is not one of these.
  boolean run(String name, MetaArguments arguments, LineSource source)
      throws ShellException, SQLException {
    switch (name) {
      case "c", "connect" -> connect(arguments, source);
      case "conninfo" ->
          output.message(
              session.isConnected()
                  ? "You are connected to " + identity() + " at \"" + session.address() + "\"."
                  : "You are currently not connected to a database.");
      case "password" -> password(arguments.nextName());
      case "encoding" -> {
        String encoding = arguments.nextName();
        if (encoding == null) {
          output.message(context.encoding().name());
        } else {
          context.setEncoding(TextEncoding.of(encoding, "\\encoding"));
        }
      }
      default -> {
        return false;
      }
    }
    return true;
  }

  long connections() {
    return connections;
  }

  private String identity() {
    return "database \"" + session.database() + "\" as user \"" + session.user() + "\"";
  }

  private void connect(MetaArguments arguments, LineSource source) throws ShellException {
    boolean inTransaction = session.inTransaction();
    try {
      if (inTransaction && !source.isTyped()) {
        throw new ShellException("\\connect would roll back the open transaction; end it first");
      }
      session.moveTo(changes(arguments));
    } catch (ShellException e) {
      if (source.isTyped()) {
        throw new ShellException(e.getMessage() + "\nThe previous connection is kept.");
      }
      // The rest of the script is meant for the other database.
      interpreter.halt(source.position(), String.valueOf(e.getMessage()));
      arguments.rest();
      return;
    }
    connections++;
    tellVariables();
    if (inTransaction) {
      output.error("WARNING:  the open transaction was rolled back");
    }
    if (!context.isQuiet()) {
      output.message("You are now connected to " + identity() + ".");
    }
  }

  private static Map<String, String> changes(MetaArguments arguments) throws ShellException {
    if (arguments.nextStartsWith("-reuse-previous=on")) { // As pg_dump writes; it is what we do.
      arguments.next();
    }
    Map<String, String> changes = new HashMap<>();
    for (String keyword : List.of("dbname", "user", "host", "port")) {
      String word = arguments.nextName();
      if (word != null && !word.equals("-")) {
        String value = word.startsWith("\"") ? new SqlToken(word, 0).value() : word;
        if (keyword.equals("dbname") && ConnectionString.isOne(value)) {
          return ConnectionString.parse(value);
        }
        changes.put(keyword, value);
      }
    }
    return changes;
  }

  private void tellVariables() {
    context.variables.put("DBNAME", session.database());
    context.variables.put("USER", session.user());
    Matcher address = Pattern.compile("(.*):(\\d+)").matcher(session.address());
    if (address.matches()) {
      context.variables.put("HOST", address.group(1));
      context.variables.put("PORT", address.group(2));
    }
  }

  /// The password is hashed here, so that it reaches neither the server nor a log.
  private void password(@Nullable String name) throws ShellException, SQLException {
    String user =
        name == null
            ? session.query("SELECT CURRENT_USER").value(0, 0, "")
            : new SqlToken(name, 0).value();
    String password = context.prompter.ask("Enter new password for user \"" + user + "\": ", true);
    String again = password == null ? null : context.prompter.ask("Enter it again: ", true);
    if (password == null || again == null) {
      throw new ShellException("\\password: no password was entered at a terminal");
    }
    if (!password.equals(again)) {
      throw new ShellException("Passwords didn't match.");
    }
    if (password.isEmpty()) {
      throw new ShellException(
          "\\password: the password is empty; to remove it, run ALTER ROLE name PASSWORD NULL");
    }
    String sql =
        "ALTER ROLE \""
            + user.replace("\"", "\"\"")
            + "\" PASSWORD "
            + SqlToken.literal(PasswordUtil.encodeScramSha256(password.toCharArray()));
    session.execute(sql, new ArrayList<>(), notice -> output.error(ErrorText.ofNotice(notice)));
    if (user.equals(session.user())) {
      session.passwordChanged(password);
    }
  }
}
