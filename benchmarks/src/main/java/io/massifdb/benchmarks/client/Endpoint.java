package io.massifdb.benchmarks.client;

import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import java.util.ServiceLoader;

/// A server's JDBC URL with the driver that takes it. The password comes from the environment.
public record Endpoint(Driver driver, String url, String user) {
  /// Looks for the driver in the jars, or among those that come with MassifDB if none is named.
  public static Endpoint of(String url, String user, List<Path> jars)
      throws SQLException, MalformedURLException {
    if (jars.isEmpty()) {
      return new Endpoint(bundledDriver(url), url, user);
    }
    List<URL> locations = new ArrayList<>();
    for (Path jar : jars) {
      if (!Files.exists(jar)) {
        throw new SQLException("there is no file " + jar);
      }
      locations.add(jar.toUri().toURL());
    }
    // Apart from our class path, whose libraries the driver may want in other versions.
    ClassLoader loader =
        new URLClassLoader(locations.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
    for (Driver driver : ServiceLoader.load(Driver.class, loader)) {
      if (driver.acceptsURL(url)) {
        return new Endpoint(driver, url, user);
      }
    }
    throw new SQLException("no driver in the jars takes the URL");
  }

  private static Driver bundledDriver(String url) throws SQLException {
    try {
      return DriverManager.getDriver(url);
    } catch (SQLException e) {
      throw new SQLException(
          "the URL must begin with jdbc:massif: or jdbc:postgresql:, unless --driver names a jar",
          e);
    }
  }

  public Connection connect() throws SQLException {
    Properties properties = new Properties();
    properties.setProperty("user", user);
    String password = System.getenv("MASSIF_PASSWORD");
    properties.setProperty(
        "password",
        password == null ? Objects.requireNonNullElse(System.getenv("PGPASSWORD"), "") : password);
    // Some drivers look for their own services there.
    Thread thread = Thread.currentThread();
    ClassLoader before = thread.getContextClassLoader();
    thread.setContextClassLoader(driver.getClass().getClassLoader());
    try {
      return driver.connect(url, properties);
    } finally {
      thread.setContextClassLoader(before);
    }
  }

  /// Whether the server is PostgreSQL or MassifDB, which have ANALYZE.
  public static boolean speaksPostgres(Connection connection) throws SQLException {
    String product = connection.getMetaData().getDatabaseProductName();
    return product.equals("PostgreSQL") || product.startsWith("Massif");
  }
}
