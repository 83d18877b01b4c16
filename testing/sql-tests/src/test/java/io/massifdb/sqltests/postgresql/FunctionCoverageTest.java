package io.massifdb.sqltests.postgresql;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.expression.registry.FunctionLibrary;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/// Each function of the library is called in a statement whose answer by PostgreSQL is on record.
final class FunctionCoverageTest {
  /// Reached by syntax: subscripts, fields, SIMILAR.
  private static final Set<String> UNNAMED =
      Set.of(
          "array_get",
          "array_set",
          "array_set_slice",
          "array_slice",
          "hstore_set",
          "point_coordinate",
          "record_field",
          "record_set",
          "similar_to");

  /// PostgreSQL has no answer.
  private static final Pattern OURS =
      Pattern.compile("massif_.*|follower_read_timestamp|uuid_generate_v4");

  /// It exists only to say that physical replication is not supported.
  private static final String REFUSED = "pg_create_physical_replication_slot";

  @Test
  void noFunctionIsWithoutRecordedAnswer() throws IOException {
    StringBuilder asked =
        new StringBuilder(
            Files.readString(
                Path.of(
                    "../../expression/src/test/resources/io/massifdb/expression/functions.txt")));
    for (String folder : List.of("postgresql", "postgresql-18")) {
      Script.all(Path.of("src/test/resources", folder)).stream()
          .flatMap(script -> script.steps().stream())
          .filter(step -> step.differs().isEmpty())
          .forEach(step -> asked.append(' ').append(step.sql()));
    }
    // These are compared with a running PostgreSQL.
    asked
        .append(' ')
        .append(Files.readString(Path.of("src/test/resources/replication/compared.sql")));
    Set<String> words =
        Pattern.compile("\\W+")
            .splitAsStream(asked.toString().toLowerCase(Locale.ROOT))
            .collect(Collectors.toSet());
    assertThat(
            FunctionLibrary.functions().stream()
                .map(function -> function.name())
                .distinct()
                .filter(name ->
                    name.matches("\\w+")
                        && !words.contains(name)
                        && !UNNAMED.contains(name)
                        && !name.equals(REFUSED)
                        && !OURS.matcher(name).matches()))
        .isEmpty();
  }
}
