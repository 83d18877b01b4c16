package io.massifdb.expression.search;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.massifdb.expression.text.Texts;
import org.jspecify.annotations.Nullable;

/// Turns a token into a lexeme.
public sealed interface Dictionary {
  long oid();

  String name();

  /// The lexeme; empty for a stop word, null for a token that the dictionary does not know.
  @Nullable String lexize(String token);

  /// Lowercases a token.
  ///
  /// @param stopWords the language of its stop word list; empty for none
  /// @param accepts false if it leaves all other words to the next dictionary
  record Simple(long oid, String name, String stopWords, boolean accepts) implements Dictionary {
    @Override
    public @Nullable String lexize(String token) {
      String word = Texts.lower(token);
      return StopWords.of(stopWords).contains(word) ? "" : accepts ? word : null;
    }
  }

  /// The filtering dictionary of the extension `unaccent`: its output goes to the next dictionary.
  record Unaccenting(long oid, String name) implements Dictionary {
    @Override
    public @Nullable String lexize(String token) {
      String plain = Unaccent.of(token);
      return plain.equals(token) ? null : plain;
    }
  }

  /// Drops stop words and stems the others.
  ///
  /// @param stopWords the language whose list it has; empty for none
  record Snowball(long oid, String name, String language, String stopWords) implements Dictionary {
    /// Longer tokens are not stemmed.
    private static final int STEMMED_BYTES_MAX = 1000;

    public boolean hasStopWords() {
      return !StopWords.of(stopWords).isEmpty();
    }

    @Override
    public String lexize(String token) {
      String word = Texts.lower(token);
      if (StopWords.of(stopWords).contains(word)) {
        return "";
      }
      return token.getBytes(UTF_8).length > STEMMED_BYTES_MAX
          ? word
          : Stemmers.stem(language, word);
    }
  }
}
