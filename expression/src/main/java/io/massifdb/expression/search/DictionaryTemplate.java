package io.massifdb.expression.search;

import static io.massifdb.expression.SqlException.invalidParameter;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/// Builds a dictionary from the options of CREATE TEXT SEARCH DICTIONARY.
public enum DictionaryTemplate {
  SIMPLE(3727, "stopwords", "accept"),
  SNOWBALL(13_150, "stopwords", "language"),
  UNACCENT(8041, "rules");

  private final long oid;

  @SuppressWarnings("ImmutableEnumChecker") // made by Set.of
  private final Set<String> parameters;

  DictionaryTemplate(long oid, String... parameters) {
    this.oid = oid;
    this.parameters = Set.of(parameters);
  }

  public long oid() {
    return oid;
  }

  public String sqlName() {
    return name().toLowerCase(Locale.ROOT);
  }

  public static DictionaryTemplate of(Dictionary dictionary) {
    return switch (dictionary) {
      case Dictionary.Simple _ -> SIMPLE;
      case Dictionary.Snowball _ -> SNOWBALL;
      case Dictionary.Unaccenting _ -> UNACCENT;
    };
  }

  public Dictionary make(long dictionaryOid, String name, Map<String, String> options) {
    for (String given : options.keySet()) {
      if (!parameters.contains(given)) {
        throw invalidParameter(
            "unrecognized %s dictionary parameter: \"%s\"".formatted(sqlName(), given));
      }
    }
    String stopWords = options.getOrDefault("stopwords", "");
    if (options.containsKey("stopwords")
        && (!Stemmers.LANGUAGES.contains(stopWords) || StopWords.of(stopWords).isEmpty())) {
      throw noFile(stopWords + ".stop");
    }
    return switch (this) {
      case SIMPLE ->
          new Dictionary.Simple(
              dictionaryOid, name, stopWords, accepts(options.getOrDefault("accept", "true")));
      case SNOWBALL ->
          new Dictionary.Snowball(
              dictionaryOid, name, language(required("language", options)), stopWords);
      case UNACCENT -> {
        if (!required("rules", options).equals("unaccent")) {
          throw noFile(options.get("rules") + ".rules");
        }
        yield new Dictionary.Unaccenting(dictionaryOid, name);
      }
    };
  }

  private static String required(String parameter, Map<String, String> options) {
    String value = options.get(parameter);
    if (value == null) {
      throw invalidParameter("missing " + parameter + " parameter");
    }
    return value;
  }

  private static boolean accepts(String value) {
    return switch (value.toLowerCase(Locale.ROOT)) {
      case "true", "on", "1" -> true;
      case "false", "off", "0" -> false;
      default -> throw new SqlException(SqlState.SYNTAX_ERROR, "accept requires a Boolean value");
    };
  }

  private static String language(String written) {
    String language = written.toLowerCase(Locale.ROOT);
    if (!Stemmers.LANGUAGES.contains(language) && !language.equals("porter")) {
      throw new SqlException(
          SqlState.UNDEFINED_OBJECT,
          "no Snowball stemmer available for language \"" + written + "\"");
    }
    return language;
  }

  private static SqlException noFile(String file) {
    return new SqlException(
        SqlState.FEATURE_NOT_SUPPORTED,
        "\"" + file + "\" is not built in, and files on the server are not supported");
  }
}
