import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.stream.IntStream;

/// A text with metadata, which its number determines.
record Article(int number) {
  static final int DIMENSIONS = 24;

  private static final List<String> ANIMALS = List.of("cat", "dog", "owl", "fox", "eel");
  private static final List<String> DEEDS = List.of("sleeps", "hunts", "runs", "eats");
  private static final List<String> PLACES = List.of("forest", "river", "garden");
  private static final List<String> AUTHORS = List.of("Ada", "O'Neil", "Zoë");

  static List<Article> range(int from, int to) {
    return IntStream.range(from, to).mapToObj(Article::new).toList();
  }

  static int numberOf(String id) {
    return (int) UUID.fromString(id).getLeastSignificantBits();
  }

  String id() {
    return new UUID(0, number).toString();
  }

  String text() {
    return "%s %s in the %s n%d"
        .formatted(ANIMALS.get(number % 5), DEEDS.get(number % 4), PLACES.get(number % 3), number);
  }

  Map<String, Object> metadata() {
    Map<String, Object> metadata = new HashMap<>();
    metadata.put("author", AUTHORS.get(number / 2 % 3));
    metadata.put("published", 2000 + number % 7);
    metadata.put("rating", number % 10 / 2.0);
    if (number % 4 == 1) {
      metadata.put("topic", "news");
    }
    return metadata;
  }

  /// Stands in for a model: each word has a random direction, so texts that share words are near.
  static float[] embed(String text) {
    double[] sum = new double[DIMENSIONS];
    for (String word : text.split(" ", -1)) {
      Random random = new Random(word.hashCode() * 0x9E3779B97F4A7C15L);
      for (int i = 0; i < DIMENSIONS; i++) {
        sum[i] += random.nextGaussian();
      }
    }
    double squares = 0;
    for (double value : sum) {
      squares += value * value;
    }
    float[] unit = new float[DIMENSIONS];
    for (int i = 0; i < DIMENSIONS; i++) {
      unit[i] = (float) (sum[i] / Math.sqrt(squares));
    }
    return unit;
  }
}
