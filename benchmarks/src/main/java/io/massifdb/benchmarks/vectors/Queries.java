package io.massifdb.benchmarks.vectors;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/// The vectors that are searched for, which no row holds, and their true neighbours.
final class Queries {
  private final Embeddings embeddings;
  private final int[] numbers;
  private final List<String> texts;

  /// Both servers pass through the same contents, so the second finds its answers here.
  private final List<Known> known = new ArrayList<>();

  private static final class Known {
    private final int[] candidates;
    private final int[][] nearest;

    Known(int[] candidates, int[][] nearest) {
      this.candidates = candidates;
      this.nearest = nearest;
    }
  }

  Queries(Embeddings embeddings, int count) {
    this.embeddings = embeddings;
    numbers = IntStream.range(embeddings.count() - count, embeddings.count()).toArray();
    texts = Arrays.stream(numbers).mapToObj(embeddings::text).toList();
  }

  List<String> texts() {
    return texts;
  }

  /// Fails unless the vectors below that number can be rows without being queries as well.
  void requireRoomFor(long vectors) {
    if (vectors > numbers[0]) {
      throw new IllegalArgumentException(
          "the file has %d vectors, but the rows need %d and the queries %d more"
              .formatted(embeddings.count(), vectors, numbers.length));
    }
  }

  /// Returns for each query the numbers of its true neighbours.
  int[][] nearestIn(Contents contents) {
    int[] candidates = contents.numbers();
    for (Known each : known) {
      if (Arrays.equals(each.candidates, candidates)) {
        return each.nearest;
      }
    }
    int[][] nearest = ExactNeighbours.of(embeddings, numbers, candidates);
    known.add(new Known(candidates, nearest));
    return nearest;
  }
}
