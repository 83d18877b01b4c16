import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;

/// Uses the pgvector stores of Spring AI and LangChain4j on the empty database at the JDBC URL that
/// is its argument, and prints what they answer.
public final class UseVectorStores {
  private UseVectorStores() {}

  public static void main(String[] args) throws SQLException {
    try (Connection connection = DriverManager.getConnection(args[0])) {
      Database database = new Database(connection);
      new SpringAi(database).run();
      new LangChain(database).run();
    }
  }
}
