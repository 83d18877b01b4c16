package io.massifdb.sqltests.security;

import static io.massifdb.sqltests.TestCluster.rows;
import static io.massifdb.sqltests.TestCluster.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.sqltests.TestCluster;
import java.math.BigInteger;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// A `ctid` finds its row by key on every node, and tells nobody that key.
class RowAddressTest {
  @RegisterExtension static final TestCluster CLUSTER = TestCluster.shared();

  private static String bytesOf(String tid) {
    return new BigInteger(tid.substring(1, tid.indexOf(','))).toString(16);
  }

  @Test
  void keysThatAreAlikeHaveAddressesThatAreNot() throws SQLException {
    try (Connection session = CLUSTER.connect(0)) {
      run(
          session,
          "CREATE TABLE member (mail text PRIMARY KEY)",
          "INSERT INTO member VALUES ('aaaaaaaaaaaa1'), ('aaaaaaaaaaaa2'), ('a')");
      List<String> found =
          rows(session, "SELECT ctid::text FROM member").stream()
              .map(RowAddressTest::bytesOf)
              .toList();
      assertThat(found).noneMatch(it -> it.contains("6161616161"));
      assertThat(found).extracting(String::length).containsOnly(found.getFirst().length());
      for (int at = 0; at + 16 <= found.getFirst().length(); at += 16) {
        int from = at;
        assertThat(found).extracting(it -> it.substring(from, from + 16)).doesNotHaveDuplicates();
      }
    }
  }

  @Test
  void anAddressOpensOnEveryNodeButOnlyForItsTable() throws SQLException {
    try (Connection first = CLUSTER.connect(0);
        Connection second = CLUSTER.connect(1)) {
      run(
          first,
          "CREATE TABLE patient (number int PRIMARY KEY, pulse int)",
          "CREATE TABLE guess (number int PRIMARY KEY, pulse int)",
          "INSERT INTO patient SELECT g, 60 FROM generate_series(731001, 732000) g",
          "INSERT INTO guess TABLE patient");
      String tid = rows(first, "SELECT ctid::text FROM patient WHERE number = 731942").getFirst();
      String query = "SELECT number FROM %s WHERE ctid = '%s'";
      assertThat(rows(second, query.formatted("patient", tid))).containsExactly("731942");
      assertThat(String.join("\n", rows(second, "EXPLAIN " + query.formatted("patient", tid))))
          .contains("Index Cond")
          .doesNotContain("= 731942");
      assertThat(rows(second, "EXPLAIN ANALYZE " + query.formatted("guess", tid)))
          .noneMatch(it -> it.contains("Removed") || it.matches(".*actual.* rows=1\\b.*"));
      for (String forged : List.of(tid.replace("(", "(1"), "(" + "7".repeat(60) + ",1)")) {
        assertThat(rows(second, query.formatted("patient", forged))).isEmpty();
      }
    }
  }
}
