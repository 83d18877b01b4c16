package io.massifdb.jdbc;

import java.io.PrintWriter;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.util.logging.Logger;
import javax.sql.XAConnection;
import javax.sql.XADataSource;
import org.jspecify.annotations.Nullable;

/// A data source for a JTA transaction manager. Its branches are prepared transactions, which any
/// node of the cluster can recover, commit and roll back. It takes the same URLs and properties as
/// [MassifDataSource].
public final class MassifXADataSource implements XADataSource {
  private final MassifDataSource source = new MassifDataSource();

  /// Bean style: set the URL before the first connection.
  public MassifXADataSource() {}

  /// A data source for a `jdbc:massif:` URL.
  public MassifXADataSource(String url) {
    source.setUrl(url);
  }

  /// The `jdbc:massif:` URL.
  public String getUrl() {
    return source.getUrl();
  }

  /// Sets the URL of the connections opened from now on.
  public void setUrl(String url) {
    source.setUrl(url);
  }

  /// Sets the user of the connections opened from now on.
  public void setUser(String user) {
    source.setUser(user);
  }

  /// Sets the password of the connections opened from now on.
  public void setPassword(String password) {
    source.setPassword(password);
  }

  /// Sets a property of ours or of PgJDBC for the connections opened from now on.
  public void setProperty(String name, String value) {
    source.setProperty(name, value);
  }

  @Override
  public XAConnection getXAConnection() throws SQLException {
    return new MassifXAConnection(() -> source.getConnection().unwrap(MassifConnection.class));
  }

  @Override
  public XAConnection getXAConnection(String user, String password) throws SQLException {
    return new MassifXAConnection(
        () -> source.getConnection(user, password).unwrap(MassifConnection.class));
  }

  @Override
  public @Nullable PrintWriter getLogWriter() {
    return source.getLogWriter();
  }

  @Override
  public void setLogWriter(@Nullable PrintWriter out) {
    source.setLogWriter(out);
  }

  @Override
  public int getLoginTimeout() {
    return source.getLoginTimeout();
  }

  @Override
  public void setLoginTimeout(int seconds) {
    source.setLoginTimeout(seconds);
  }

  @Override
  public Logger getParentLogger() throws SQLFeatureNotSupportedException {
    return source.getParentLogger();
  }
}
