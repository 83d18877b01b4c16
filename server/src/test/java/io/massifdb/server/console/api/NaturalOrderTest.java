package io.massifdb.server.console.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class NaturalOrderTest {
  @Test
  void numbersCountByTheirValue() {
    List<String> names =
        List.of("t", "t0", "t2", "t2_9", "t2_10", "t003", "t10", "t" + "9".repeat(30), "t_$1", "u");
    List<Map<String, @Nullable Object>> rows = new ArrayList<>();
    for (String name : names.reversed()) {
      rows.add(new HashMap<>(Map.of("name", name)));
    }
    assertThat(NaturalOrder.sorted(rows, "name").stream().map(it -> String.valueOf(it.get("name"))))
        .containsExactlyElementsOf(names);
  }
}
