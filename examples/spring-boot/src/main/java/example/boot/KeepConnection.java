package example.boot;

import com.zaxxer.hikari.SQLExceptionOverride;
import java.sql.SQLException;

/// Keeps HikariCP from closing a connection after SQLSTATE 0A000. The rollback would then fail, and
/// its error would hide the one that names the unsupported feature.
public final class KeepConnection implements SQLExceptionOverride {
  @java.lang.Override
  public Override adjudicate(SQLException e) {
    return "0A000".equals(e.getSQLState()) ? Override.DO_NOT_EVICT : Override.CONTINUE_EVICT;
  }
}
