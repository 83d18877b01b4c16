package io.massifdb.jdbc;

import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The calls that set up a statement for one execution, kept so that a replay can repeat them.
final class Recipe {
  /// About what an object and the references to it take.
  static final int OVERHEAD_BYTES = 64;

  private final long bytesMax;
  private final List<Setter<Statement>> calls = new ArrayList<>();
  private long bytes;
  private @Nullable String refusal;

  Recipe(long bytesMax) {
    this.bytesMax = bytesMax;
  }

  void add(Setter<Statement> call, long valueBytes) {
    bytes += OVERHEAD_BYTES + valueBytes;
    if (bytes > bytesMax) {
      refuse(Replay.TOO_LARGE);
    }
    if (refusal == null) {
      calls.add(call);
    }
  }

  void refuse(String reason) {
    refusal = refusal == null ? reason : refusal;
    calls.clear();
  }

  /// Why the calls cannot be repeated; null when they can.
  @Nullable String refusal() {
    return refusal;
  }

  long bytes() {
    return bytes;
  }

  void apply(Statement statement) throws SQLException {
    for (Setter<Statement> call : calls) {
      call.apply(statement);
    }
  }
}
