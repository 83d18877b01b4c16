package io.massifdb.benchmarks.vectors;

import java.util.Arrays;
import java.util.stream.IntStream;

/// Finds the nearest vectors by cosine distance, by comparing every query with every vector.
final class ExactNeighbours {
  static final int COUNT = 10;

  /// So many vectors pass over a part of the queries while it is in the processor's cache.
  private static final int BLOCK = 32;

  private static final int STEP = 4;

  /// The queries, indexed first by dimension. The JIT then handles many queries in one instruction.
  private final float[][] columns;

  private final int queries;

  private ExactNeighbours(float[][] queries, int dimensions) {
    this.queries = queries.length;
    columns = new float[Math.ceilDiv(dimensions, STEP) * STEP][queries.length];
    for (int query = 0; query < queries.length; query++) {
      for (int i = 0; i < dimensions; i++) {
        columns[i][query] = queries[query][i];
      }
    }
  }

  /// The best candidates for one query so far, the most similar first.
  private static final class Best {
    private final int[] numbers = new int[COUNT];
    private final float[] similarities = new float[COUNT];

    Best() {
      Arrays.fill(similarities, Float.NEGATIVE_INFINITY);
    }

    void offer(int number, float similarity) {
      int place = COUNT;
      for (; place > 0 && similarity > similarities[place - 1]; place--) {
        if (place < COUNT) {
          numbers[place] = numbers[place - 1];
          similarities[place] = similarities[place - 1];
        }
      }
      if (place < COUNT) {
        numbers[place] = number;
        similarities[place] = similarity;
      }
    }
  }

  /// Returns for each query the numbers of its [#COUNT] nearest candidates, the nearest first.
  static int[][] of(Embeddings embeddings, int[] queries, int[] candidates) {
    float[][] vectors = Arrays.stream(queries).mapToObj(embeddings::get).toArray(float[][]::new);
    ExactNeighbours search = new ExactNeighbours(vectors, embeddings.dimensions());
    int parts = Runtime.getRuntime().availableProcessors();
    Best[][] found =
        IntStream.range(0, parts)
            .parallel()
            .mapToObj(part -> search.scan(embeddings, candidates, part, parts))
            .toArray(Best[][]::new);
    int[][] nearest = new int[queries.length][];
    for (int query = 0; query < queries.length; query++) {
      Best all = new Best();
      for (Best[] part : found) {
        for (int i = 0; i < COUNT; i++) {
          all.offer(part[query].numbers[i], part[query].similarities[i]);
        }
      }
      nearest[query] = all.numbers;
    }
    return nearest;
  }

  private Best[] scan(Embeddings embeddings, int[] candidates, int part, int parts) {
    Best[] best = new Best[queries];
    Arrays.setAll(best, _ -> new Best());
    float[][] block = new float[BLOCK][];
    float[][] similarities = new float[BLOCK][queries];
    for (int first = part * BLOCK; first < candidates.length; first += parts * BLOCK) {
      int size = Math.min(BLOCK, candidates.length - first);
      for (int row = 0; row < size; row++) {
        float[] unit = Embeddings.normalized(embeddings.get(candidates[first + row]));
        block[row] = Arrays.copyOf(unit, columns.length);
        Arrays.fill(similarities[row], 0);
      }
      for (int dimension = 0; dimension < columns.length; dimension += STEP) {
        for (int row = 0; row < size; row++) {
          addProducts(block[row], dimension, similarities[row]);
        }
      }
      for (int row = 0; row < size; row++) {
        for (int query = 0; query < queries; query++) {
          best[query].offer(candidates[first + row], similarities[row][query]);
        }
      }
    }
    return best;
  }

  private void addProducts(float[] vector, int from, float[] sums) {
    float a = vector[from];
    float b = vector[from + 1];
    float c = vector[from + 2];
    float d = vector[from + 3];
    float[] as = columns[from];
    float[] bs = columns[from + 1];
    float[] cs = columns[from + 2];
    float[] ds = columns[from + 3];
    for (int query = 0; query < sums.length; query++) {
      sums[query] += a * as[query] + b * bs[query] + c * cs[query] + d * ds[query];
    }
  }
}
