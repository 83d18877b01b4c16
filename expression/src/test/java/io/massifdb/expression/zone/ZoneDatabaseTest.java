package io.massifdb.expression.zone;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.zone.ZoneRules;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ZoneDatabaseTest {
  @Test
  void theVersionIsAReleaseOfTheIanaDatabase() {
    assertThat(ZoneDatabase.version()).matches("20\\d\\d[a-z]");
  }

  @Test
  void theFingerprintSeesPastAndFutureTransitionsAndFixedOffsets() {
    ZoneRules berlin = ZoneId.of("Europe/Berlin").getRules();
    ZoneOffset first = berlin.getTransitions().getFirst().getOffsetBefore();
    ZoneRules withoutFutureSummers =
        ZoneRules.of(first, first, List.of(), berlin.getTransitions(), List.of());
    assertThat(
            Stream.of(
                    berlin,
                    withoutFutureSummers,
                    ZoneId.of("Europe/Paris").getRules(),
                    ZoneOffset.ofHours(1).getRules(),
                    ZoneOffset.ofHours(2).getRules())
                .map(rules -> ZoneDatabase.fingerprint(new TreeMap<>(Map.of("A", rules)))))
        .doesNotHaveDuplicates();
  }
}
