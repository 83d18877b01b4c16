package io.massifdb.expression.datatype.search;

import static java.util.Objects.requireNonNull;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.datatype.TextParser;
import io.massifdb.expression.search.Configuration;
import io.massifdb.expression.search.Dictionary;
import io.massifdb.expression.search.Stemmers;
import io.massifdb.expression.search.TokenKind;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The built-in configurations and dictionaries, under the oids that PostgreSQL 15 gives them.
/// Columns store these oids, so they never change.
public final class Configurations {
  public static final String SETTING = "default_text_search_config";
  public static final String DEFAULT = "pg_catalog.english";
  public static final Dictionary SIMPLE = new Dictionary.Simple(3765, "simple", "", true);
  public static final Dictionary UNACCENT = new Dictionary.Unaccenting(8040, "unaccent");

  /// The oid of the configuration `estonian`, which came with PostgreSQL 18. A user's object may
  /// have its name or that of its dictionary, so only the catalog finds them by name.
  private static final long ESTONIAN_OID = 8043;

  private static final Dictionary ESTONIAN_STEMS =
      new Dictionary.Snowball(8042, "estonian_stem", "estonian", "estonian");

  private static final long FIRST_SNOWBALL_OID = 13_151;
  private static final Map<Long, Dictionary> DICTIONARIES = new LinkedHashMap<>();
  private static final Map<Long, Configuration> ALL = new LinkedHashMap<>();

  static {
    DICTIONARIES.put(SIMPLE.oid(), SIMPLE);
    add(3748, "simple", SIMPLE, SIMPLE);
    long oid = FIRST_SNOWBALL_OID;
    for (String language : Stemmers.LANGUAGES) {
      Dictionary stems = new Dictionary.Snowball(oid, language + "_stem", language, language);
      DICTIONARIES.put(oid, stems);
      // Words in Latin letters are taken for English in these.
      boolean english = language.equals("russian") || language.equals("hindi");
      add(oid + 1, language, stems, english ? requireNonNull(dictionary("english_stem")) : stems);
      oid += 2;
    }
    DICTIONARIES.put(ESTONIAN_STEMS.oid(), ESTONIAN_STEMS);
    add(ESTONIAN_OID, "estonian", ESTONIAN_STEMS, ESTONIAN_STEMS);
    DICTIONARIES.put(UNACCENT.oid(), UNACCENT);
  }

  private Configurations() {}

  private static void add(long oid, String name, Dictionary words, Dictionary asciiWords) {
    Map<TokenKind, List<Dictionary>> mapping = new EnumMap<>(TokenKind.class);
    for (TokenKind kind : TokenKind.values()) {
      if (kind.isIndexed()) {
        Dictionary dictionary =
            kind.alias().contains("ascii") ? asciiWords : kind.isOfLetters() ? words : SIMPLE;
        mapping.put(kind, List.of(dictionary));
      }
    }
    ALL.put(oid, new Configuration(oid, name, mapping));
  }

  public static Collection<Configuration> all() {
    return Collections.unmodifiableCollection(ALL.values());
  }

  public static Collection<Dictionary> dictionaries() {
    return Collections.unmodifiableCollection(DICTIONARIES.values());
  }

  public static @Nullable Configuration find(long oid) {
    return ALL.get(oid);
  }

  /// By a name, alone or in `pg_catalog`.
  public static @Nullable Configuration find(String name) {
    String own = name.toLowerCase(Locale.ROOT).replaceFirst("^pg_catalog\\.", "");
    return all().stream()
        .filter(it -> it.name().equals(own) && !isNewer(it.oid()))
        .findFirst()
        .orElse(null);
  }

  /// Whether the configuration or dictionary came after PostgreSQL 15, so that a user's object may
  /// have its name.
  public static boolean isNewer(long oid) {
    return oid == ESTONIAN_OID || oid == ESTONIAN_STEMS.oid();
  }

  /// With its schema if it is built in; any other name is looked up when it is used.
  public static String qualified(String name) {
    Configuration found = find(name);
    return found == null ? name : "pg_catalog." + found.name();
  }

  /// The value of a `regconfig` or `regdictionary` that needs no catalog; else null.
  public static @Nullable Long oid(TypeKind kind, String name) {
    Configuration configuration = kind == TypeKind.REGCONFIG ? find(name) : null;
    if (configuration != null) {
      return configuration.oid();
    }
    Dictionary dictionary = kind == TypeKind.REGDICTIONARY ? dictionary(name) : null;
    return dictionary == null ? null : dictionary.oid();
  }

  /// Whether the call may name a configuration or a dictionary that is not built in, and that no
  /// range knows.
  public static boolean needsCatalog(Expression.Call call) {
    if (call.arguments().isEmpty()) {
      return false;
    }
    Expression first = call.arguments().getFirst();
    return (first.type().kind() == TypeKind.REGCONFIG
            || first.type().kind() == TypeKind.REGDICTIONARY)
        && !(first instanceof Expression.Constant(Long oid, _)
            && (ALL.containsKey(oid) || DICTIONARIES.containsKey(oid)));
  }

  public static @Nullable Dictionary dictionary(String name) {
    return dictionaries().stream()
        .filter(it -> it.name().equals(name) && !isNewer(it.oid()))
        .findFirst()
        .orElse(null);
  }

  public static Dictionary dictionary(long oid, EvaluationContext context) {
    Dictionary found = DICTIONARIES.get(oid);
    found = found != null ? found : context.catalog().searchDictionary(oid);
    if (found == null) {
      throw missing("dictionary", oid);
    }
    return found;
  }

  static Configuration of(long oid, EvaluationContext context) {
    Configuration found = ALL.get(oid);
    found = found != null ? found : context.catalog().searchConfiguration(oid);
    if (found == null) {
      throw missing("configuration", oid);
    }
    return found;
  }

  static Configuration current(EvaluationContext context) {
    String name = Objects.requireNonNullElse(context.setting(SETTING), DEFAULT);
    return name.equals(DEFAULT)
        ? of(13_164, context)
        : of((Long) TextParser.parse(name, SqlType.of(TypeKind.REGCONFIG), context), context);
  }

  private static SqlException missing(String kind, long oid) {
    return new SqlException(
        SqlState.UNDEFINED_OBJECT, "text search " + kind + " with OID " + oid + " does not exist");
  }
}
