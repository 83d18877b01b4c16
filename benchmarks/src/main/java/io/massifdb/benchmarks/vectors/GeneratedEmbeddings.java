package io.massifdb.benchmarks.vectors;

import java.util.SplittableRandom;

/// Unit vectors that resemble the embeddings of sentences, each a function of a seed and its
/// number.
///
/// A vector begins as a point in a space of few dimensions, drawn from overlapping clusters of
/// unequal sizes and widths. Each of its coordinates is then a wave across that space. The vectors
/// therefore lie on a curved surface of few dimensions, which no linear projection flattens. Noise
/// moves them off that surface. The constants make 100,000 of them about as hard to search as
/// all-MiniLM's embeddings of WordNet; docs/internals/benchmarks.md compares the two.
final class GeneratedEmbeddings implements Embeddings {
  private static final int DIMENSIONS = 384;
  private static final int INTRINSIC_DIMENSIONS = 24;
  private static final int CLUSTERS = 2000;

  /// A typical cluster's standard deviation, where that of the clusters' centres is 1.
  private static final double CLUSTER_WIDTH = 0.7;

  /// Higher frequencies make all vectors less similar.
  private static final double FREQUENCY = 1.35;

  private static final float NOISE = 0.1f;

  private final long seed;
  private final float[][] centres = new float[CLUSTERS][];
  private final double[] widths = new double[CLUSTERS];
  private final float[][] frequencies = new float[INTRINSIC_DIMENSIONS][];
  private final float[] phases = new float[DIMENSIONS];

  GeneratedEmbeddings(long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    this.seed = random.nextLong();
    for (int i = 0; i < CLUSTERS; i++) {
      centres[i] = gaussian(random, INTRINSIC_DIMENSIONS, 1);
      widths[i] = CLUSTER_WIDTH * random.nextDouble(0.6, 1.4);
    }
    double turns = FREQUENCY / Math.sqrt(INTRINSIC_DIMENSIONS) / (2 * Math.PI);
    for (int i = 0; i < INTRINSIC_DIMENSIONS; i++) {
      frequencies[i] = gaussian(random, DIMENSIONS, turns);
    }
    for (int i = 0; i < DIMENSIONS; i++) {
      phases[i] = random.nextFloat();
    }
  }

  private static float[] gaussian(SplittableRandom random, int length, double deviation) {
    float[] values = new float[length];
    for (int i = 0; i < length; i++) {
      values[i] = (float) (deviation * random.nextGaussian());
    }
    return values;
  }

  @Override
  public int dimensions() {
    return DIMENSIONS;
  }

  @Override
  public int count() {
    return Integer.MAX_VALUE;
  }

  @Override
  public float[] get(int number) {
    SplittableRandom random = new SplittableRandom(seed + number).split();
    double draw = random.nextDouble();
    int cluster = (int) (draw * draw * CLUSTERS);
    float[] point = gaussian(random, INTRINSIC_DIMENSIONS, widths[cluster]);
    float[] vector = phases.clone();
    for (int axis = 0; axis < INTRINSIC_DIMENSIONS; axis++) {
      float position = centres[cluster][axis] + point[axis];
      float[] along = frequencies[axis];
      for (int i = 0; i < DIMENSIONS; i++) {
        vector[i] += position * along[i];
      }
    }
    for (int i = 0; i < DIMENSIONS; i++) {
      vector[i] = wave(vector[i]) + NOISE * (float) random.nextGaussian();
    }
    return Embeddings.normalized(vector);
  }

  /// Two parabolas that are close to a sine with the period 1. They cost far less, and give the
  /// same bits on every machine.
  private static float wave(float turns) {
    float offset = turns - (float) Math.rint(turns);
    return 8 * offset * (1 - 2 * Math.abs(offset));
  }
}
