package io.massifdb.expression.search;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.tartarus.snowball.SnowballStemmer;

/// Turns a token into a lexeme.
public sealed interface Dictionary {
  long oid();

  String name();

  /// The lexeme; empty for a stop word, null for a token that the dictionary does not know.
  @Nullable String lexize(String token);

  /// Letter by letter, as PostgreSQL does it.
  static String lowerCase(String text) {
    StringBuilder lower = new StringBuilder(text.length());
    text.codePoints().forEach(it -> lower.appendCodePoint(Character.toLowerCase(it)));
    return lower.toString();
  }

  /// Takes every token, in small letters.
  record Simple(long oid, String name) implements Dictionary {
    @Override
    public String lexize(String token) {
      return lowerCase(token);
    }
  }

  /// Of the extension `unaccent`. It filters: the next dictionary gets what it gives.
  record Unaccenting(long oid, String name) implements Dictionary {
    @Override
    public @Nullable String lexize(String token) {
      String plain = Unaccent.of(token);
      return plain.equals(token) ? null : plain;
    }
  }

  /// Drops the language's stop words and stems the others.
  record Snowball(long oid, String language, Supplier<SnowballStemmer> stemmers)
      implements Dictionary {
    /// Longer ones are no words.
    private static final int STEMMED_BYTES_MAX = 1000;

    @Override
    public String name() {
      return language + "_stem";
    }

    public boolean hasStopWords() {
      return !StopWords.of(language).isEmpty();
    }

    @Override
    public String lexize(String token) {
      String word = lowerCase(token);
      if (StopWords.of(language).contains(word)) {
        return "";
      }
      if (token.getBytes(UTF_8).length > STEMMED_BYTES_MAX) {
        return word;
      }
      SnowballStemmer stemmer = stemmers.get();
      stemmer.setCurrent(word);
      stemmer.stem();
      return stemmer.getCurrent();
    }
  }
}
