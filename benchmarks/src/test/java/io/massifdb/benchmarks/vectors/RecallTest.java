package io.massifdb.benchmarks.vectors;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// The client's arithmetic, on which the published recall and rates rest.
class RecallTest {
  /// Its vectors differ in length, and their dimensions are no multiple of the search's step.
  private record Shortened(Embeddings whole, int dimensions) implements Embeddings {
    @Override
    public int count() {
      return whole.count();
    }

    @Override
    public float[] get(int number) {
      return Arrays.copyOf(whole.get(number), dimensions);
    }
  }

  @Test
  void theExactNeighboursAreThoseOfASort() {
    Embeddings embeddings = new Shortened(new GeneratedEmbeddings(1), 7);
    int[] queries = {5000, 5001, 5002};
    for (int count : List.of(10, 33, 500)) {
      int[] candidates = IntStream.range(0, count).map(i -> 3 * i + 1).toArray();
      int[][] nearest = ExactNeighbours.of(embeddings, queries, candidates);
      for (int i = 0; i < queries.length; i++) {
        float[] query = embeddings.get(queries[i]);
        assertThat(nearest[i])
            .containsExactly(
                Arrays.stream(candidates)
                    .boxed()
                    .sorted(Comparator.comparingDouble(it -> -cosine(query, embeddings.get(it))))
                    .limit(10)
                    .mapToInt(Integer::intValue)
                    .toArray());
      }
    }
  }

  @Test
  void generatedVectorsDependOnlyOnTheSeedAndTheNumber() {
    float[] vector = new GeneratedEmbeddings(1).get(7);
    assertThat(dot(vector, vector)).isCloseTo(1, within(1e-5));
    assertThat(new GeneratedEmbeddings(1).get(7)).isEqualTo(vector);
    assertThat(new GeneratedEmbeddings(1).get(8)).isNotEqualTo(vector);
    assertThat(new GeneratedEmbeddings(2).get(7)).isNotEqualTo(vector);
  }

  @Test
  void theRateAtARecallLiesBetweenItsNeighbours() {
    Curve curve =
        new Curve(
            List.of(new Curve.Point(10, 0.92, 4000, 1, 2), new Curve.Point(40, 0.98, 1000, 4, 8)));
    assertThat(curve.rateAt(0.95).orElseThrow()).isCloseTo(2000, within(1e-6));
    assertThat(curve.rateAt(0.9)).hasValue(4000);
    assertThat(curve.rateAt(0.99)).isEmpty();
  }

  private static double cosine(float[] a, float[] b) {
    return dot(a, b) / Math.sqrt(dot(a, a) * dot(b, b));
  }

  private static double dot(float[] a, float[] b) {
    return IntStream.range(0, a.length).mapToDouble(i -> (double) a[i] * b[i]).sum();
  }
}
