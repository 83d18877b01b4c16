package io.massifdb.benchmarks.vectors;

/// Vectors of one length, numbered from 0. They are read or made when asked for, so that the client
/// never holds a whole table. Thread-safe.
interface Embeddings {
  int dimensions();

  /// How many there are. The queries are the last ones.
  int count();

  float[] get(int number);

  /// Returns the vector scaled to the length 1.
  static float[] normalized(float[] vector) {
    double squares = 0;
    for (float value : vector) {
      squares += value * value;
    }
    float factor = (float) (1 / Math.sqrt(squares));
    float[] unit = new float[vector.length];
    for (int i = 0; i < unit.length; i++) {
      unit[i] = vector[i] * factor;
    }
    return unit;
  }

  /// Returns the vector in pgvector's text form.
  default String text(int number) {
    StringBuilder text = new StringBuilder();
    for (float value : get(number)) {
      text.append(text.isEmpty() ? '[' : ',').append(value);
    }
    return text.append(']').toString();
  }
}
