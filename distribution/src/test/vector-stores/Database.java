import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DelegatingDataSource;

/// One connection that the stores use as they would a pool's, and the ways to look at their work.
final class Database {
  private final DataSource source;
  private final List<String> plans = new ArrayList<>();
  private boolean explaining;

  Database(Connection connection) {
    Connection kept = keptOpen(connection);
    source =
        new DelegatingDataSource() {
          @Override
          public Connection getConnection() {
            return explaining ? explained(kept) : kept;
          }
        };
  }

  DataSource source() {
    return source;
  }

  JdbcTemplate jdbc() {
    return new JdbcTemplate(source);
  }

  /// Prints the answer, or the first line of the error that is at the root of a failure.
  static void show(String what, Supplier<?> answer) {
    String text;
    try {
      text = String.valueOf(answer.get());
    } catch (RuntimeException e) {
      String message = String.valueOf(NestedExceptionUtils.getMostSpecificCause(e).getMessage());
      text = "fails: " + message.lines().findFirst().orElse("");
    }
    System.out.println(what + ": " + text);
  }

  void showIndexes(String table) {
    String sql = "SELECT indexdef FROM pg_indexes WHERE tablename = ? ORDER BY indexname";
    jdbc().queryForList(sql, String.class, table).forEach(index -> show("index", () -> index));
  }

  void showCount(String what, String table) {
    show(what, () -> jdbc().queryForObject("SELECT count(*) FROM " + table, Long.class));
  }

  /// Whether the plan of a query that the work prepares names the index.
  boolean uses(String index, Runnable work) {
    plans.clear();
    explaining = true;
    try {
      work.run();
    } finally {
      explaining = false;
    }
    return plans.stream().anyMatch(line -> line.contains(index));
  }

  private static Connection keptOpen(Connection connection) {
    return proxy(
        Connection.class,
        (_, method, args) ->
            method.getName().equals("close") ? null : call(connection, method, args));
  }

  private Connection explained(Connection connection) {
    return proxy(
        Connection.class,
        (_, method, args) -> {
          Object result = call(connection, method, args);
          return result instanceof PreparedStatement statement
              ? explained(statement, connection.prepareStatement("EXPLAIN " + args[0]))
              : result;
        });
  }

  /// Gives the EXPLAIN the same parameters as the statement, and runs it first.
  private PreparedStatement explained(PreparedStatement statement, PreparedStatement explain) {
    return proxy(
        PreparedStatement.class,
        (_, method, args) -> {
          if (method.getName().startsWith("set") || method.getName().equals("close")) {
            call(explain, method, args);
          } else if (method.getName().equals("executeQuery")) {
            try (ResultSet plan = explain.executeQuery()) {
              while (plan.next()) {
                plans.add(plan.getString(1));
              }
            }
          }
          return call(statement, method, args);
        });
  }

  private static <T> T proxy(Class<T> type, InvocationHandler handler) {
    return type.cast(
        Proxy.newProxyInstance(Database.class.getClassLoader(), new Class<?>[] {type}, handler));
  }

  private static Object call(Object target, Method method, Object[] args) throws Throwable {
    try {
      return method.invoke(target, args);
    } catch (InvocationTargetException e) {
      throw e.getCause();
    }
  }
}
