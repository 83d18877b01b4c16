package io.massifdb.expression.search;

import java.lang.reflect.Constructor;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.tartarus.snowball.SnowballStemmer;

/// Snowball's stemmers, which Lucene ships. They are found by name, so that only the languages in
/// use are loaded.
public final class Stemmers {
  public static final List<String> LANGUAGES =
      List.of(
          ("arabic armenian basque catalan danish dutch english finnish french german greek hindi"
                  + " hungarian indonesian irish italian lithuanian nepali norwegian portuguese"
                  + " romanian russian serbian spanish swedish tamil turkish yiddish")
              .split(" "));

  private static final Map<String, Constructor<? extends SnowballStemmer>> LOADED =
      new ConcurrentHashMap<>();

  private Stemmers() {}

  static String stem(String language, String word) {
    try {
      SnowballStemmer stemmer = LOADED.computeIfAbsent(language, Stemmers::load).newInstance();
      stemmer.setCurrent(word);
      stemmer.stem();
      return stemmer.getCurrent();
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("no stemmer for " + language, e);
    }
  }

  private static Constructor<? extends SnowballStemmer> load(String language) {
    String name = Character.toUpperCase(language.charAt(0)) + language.substring(1);
    try {
      return Class.forName("org.tartarus.snowball.ext." + name + "Stemmer")
          .asSubclass(SnowballStemmer.class)
          .getConstructor();
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("no stemmer for " + language, e);
    }
  }
}
