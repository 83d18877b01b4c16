package io.massifdb.expression.search;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.tartarus.snowball.SnowballStemmer;

/// The lists of stop words that Lucene has, with the words in which PostgreSQL's differ.
final class StopWords {
  private static final Map<String, Set<String>> READ = new ConcurrentHashMap<>();

  private StopWords() {}

  static Set<String> of(String language) {
    return READ.computeIfAbsent(language, StopWords::read);
  }

  private static Set<String> read(String language) {
    return switch (language) {
      case "danish",
          "dutch",
          "german",
          "hungarian",
          "italian",
          "norwegian",
          "portuguese",
          "swedish" ->
          snowball(language, "", "");
      case "english" -> snowball(language, "can don just now s t will", "cannot could ought would");
      case "finnish" -> snowball(language, "tallä tuotä", "tuota tällä");
      case "french" ->
          snowball(
              language,
              "as aura auras avions ayante ayantes ayants est fût sommes son étante étantes étants"
                  + " été étés",
              "ceci cela celà cet cette ici ils les leurs quel quelle quelles quels sans soi");
      case "russian" ->
          snowball(language, "", "говорил жизнь кажется сегодня сказал сказала сказать человек");
      case "spanish" ->
          snowball(
              language,
              "sentid sentida sentidas sentido sentidos siente sintiendo vosostras vosostros",
              "sido siendo vosotras vosotros");
      case "nepali" -> resource("ne/stopwords.txt");
      case "turkish" -> resource("tr/stopwords.txt");
      default -> Set.of();
    };
  }

  private static Set<String> snowball(String language, String more, String fewer) {
    Set<String> words = resource("snowball/" + language + "_stop.txt");
    words.addAll(List.of(more.split(" ", -1)));
    words.removeAll(Set.of(fewer.split(" ", -1)));
    words.removeIf(it -> it.isEmpty() || it.contains("'"));
    return words;
  }

  private static Set<String> resource(String name) {
    try (InputStream in =
        SnowballStemmer.class.getResourceAsStream("/org/apache/lucene/analysis/" + name)) {
      String text = new String(requireNonNull(in, name).readAllBytes(), UTF_8);
      return new HashSet<>(List.of(text.replaceAll("[|#].*", "").strip().split("\\s+", -1)));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
