package io.massifdb.distribution.soak;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.distribution.soak.Levels.Sample;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LevelsTest {
  @Test
  void aHeapThatGrowsByOneMibAMinuteFails() {
    assertThat(failures(minute -> new Sample(1, 80 + minute, 300, 60, 100)))
        .containsExactly("| 1 | live heap without the row cache, MiB | 88 | 105 | 122 (grows) |");
  }

  @Test
  void eachOtherFigureThatGrowsFails() {
    assertThat(failures(minute -> new Sample(1, 80, 300 + 3L * minute, 60 + minute, 100 + minute)))
        .map(row -> row.split(" \\| ", -1)[1])
        .containsExactly("native memory, MiB", "threads", "open files");
  }

  @Test
  void fillingCachesSwingsAndSinglePeaksPass() {
    assertThat(failures(minute -> new Sample(1, 5L * Math.min(minute, 16), 300, 60, 100)))
        .isEmpty();
    assertThat(failures(minute -> new Sample(1, minute < 34 ? 20 : 25, 300, 60, 100))).isEmpty();
    assertThat(failures(minute -> new Sample(1, 80, minute < 34 ? 300 : 330, 60, 100))).isEmpty();
    assertThat(failures(minute -> new Sample(1, 80, 300, 60, minute == 50 ? 900 : 100))).isEmpty();
  }

  @Test
  void aNodeWithFewerThanThreeSamplesFails() {
    Sample sample = new Sample(1, 80, 300, 60, 100);
    assertThat(Levels.judge(List.of(1, 2), List.of(sample, sample)).failures())
        .containsExactly("node 1 has too few samples", "node 2 has too few samples");
  }

  private static List<String> failures(IntFunction<Sample> atMinute) {
    List<Sample> samples = IntStream.rangeClosed(0, 50).mapToObj(atMinute).toList();
    return Levels.judge(List.of(1), samples).failures();
  }
}
