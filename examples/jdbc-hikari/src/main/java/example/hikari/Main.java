package example.hikari;

import com.zaxxer.hikari.HikariDataSource;
import java.sql.SQLException;

/// Makes one transfer. One address is enough: the driver discovers the other nodes.
public final class Main {
  private Main() {}

  public static void main(String[] args) throws SQLException {
    try (HikariDataSource pool =
        pool(args.length > 0 ? args[0] : "jdbc:massif://localhost/massif")) {
      Bank bank = new Bank(pool);
      bank.createAccounts();
      bank.transfer(1, 2, 10);
      System.out.println("balances: " + bank.balance(1) + ", " + bank.balance(2));
    }
  }

  static HikariDataSource pool(String url) {
    HikariDataSource pool = new HikariDataSource();
    pool.setJdbcUrl(url);
    pool.setMaximumPoolSize(4);
    return pool;
  }
}
