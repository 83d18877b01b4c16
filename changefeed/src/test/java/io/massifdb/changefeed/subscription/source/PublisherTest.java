package io.massifdb.changefeed.subscription.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.massifdb.changefeed.subscription.apply.ApplyException;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PublisherTest {
  /// A session that answers the import of a snapshot with an error.
  private record RefusingSession(SqlState state) implements Publishers.Connection {
    @Override
    public List<List<String>> query(String sql) {
      if (sql.startsWith("SET TRANSACTION SNAPSHOT")) {
        throw new SqlException(state, "the publisher's words");
      }
      return sql.equals("SHOW server_version_num") ? List.of(List.of("150000")) : List.of();
    }

    @Override
    public void beginCopy(String sql) {
      throw new UnsupportedOperationException();
    }

    @Override
    public byte[] nextCopyData() {
      throw new UnsupportedOperationException();
    }

    @Override
    public void beginStream(String command) {
      throw new UnsupportedOperationException();
    }

    @Override
    public byte[] poll() {
      throw new UnsupportedOperationException();
    }

    @Override
    public void send(byte[] copyData) {
      throw new UnsupportedOperationException();
    }

    @Override
    public void close() {}
  }

  private static SqlException failureToRead(String state) {
    Publishers publishers = (_, _, _) -> new RefusingSession(new SqlState(state));
    try (Publisher reader =
        Publisher.connect(publishers, ConnectionInfo.parse("host=one"), false, () -> {})) {
      return catchThrowableOfType(
          SqlException.class, () -> reader.read(new Publisher.Snapshot("gone", 1)));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"22023", "42704", "55000"})
  void aLostSnapshotIsAnErrorOfTheConnection(String state) {
    SqlException error = failureToRead(state);
    assertThat(ApplyException.isTransient(error.state())).isTrue();
    assertThat(error.message()).endsWith("the publisher's words");
  }

  @Test
  void aPublisherThatCannotImportSnapshotsIsALastingError() {
    assertThat(failureToRead("0A000").state()).isEqualTo(SqlState.FEATURE_NOT_SUPPORTED);
  }
}
