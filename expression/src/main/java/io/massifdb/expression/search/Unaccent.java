package io.massifdb.expression.search;

import com.ibm.icu.text.Normalizer2;
import com.ibm.icu.text.Transliterator;
import io.massifdb.expression.memory.LongLoop;
import java.text.Normalizer;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// The extension `unaccent`: letters without their marks, by Unicode's decompositions, and ICU's
/// ASCII for the letters and signs that have none.
public final class Unaccent {
  private static final Map<Integer, String> KNOWN = new ConcurrentHashMap<>();

  private static final int FIRST_OF_PLANE_2 = 0x20000;

  /// Where PostgreSQL's rules follow neither Unicode nor ICU.
  private static final Map<Integer, String> SPECIAL =
      Map.of(
          (int) 'ё', "е", (int) 'Ё', "Е", (int) '℃', "°C", (int) '℉', "°F", (int) '←', "←",
          (int) '→', "→", (int) '↔', "↔");

  /// Loaded when the first letter needs it.
  private static final class Spellings {
    static final Transliterator ASCII = Transliterator.getInstance("Latin-ASCII");

    private Spellings() {}
  }

  private Unaccent() {}

  public static String of(String text) {
    StringBuilder plain = new StringBuilder(text.length());
    LongLoop loop = new LongLoop();
    text.codePoints()
        .forEach(it -> {
          loop.turn();
          if (it < 128 || !mayChange(it)) {
            plain.appendCodePoint(it);
          } else {
            plain.append(KNOWN.computeIfAbsent(it, Unaccent::of));
          }
        });
    return plain.toString();
  }

  /// Leaves out the large blocks without a rule, so that they do not fill [#KNOWN].
  private static boolean mayChange(int point) {
    return Character.isSupplementaryCodePoint(point)
        ? point < FIRST_OF_PLANE_2 && Character.isDefined(point)
        : point == '〇' || !Character.isIdeographic(point);
  }

  private static String of(int point) {
    if (isAccent(point)) {
      return "";
    }
    String own = Character.toString(point);
    String special = SPECIAL.get(point);
    if (special != null) {
      return special;
    }
    // One step of compatibility leads from a styled or raised letter to the plain one.
    String unstyled = Normalizer2.getNFKDInstance().getRawDecomposition(point);
    int[] parts =
        Normalizer.normalize(unstyled == null ? own : unstyled, Normalizer.Form.NFD)
            .codePoints()
            .toArray();
    if (Character.isLetter(point)
        && isPlainLetter(parts[0])
        && Arrays.stream(parts).skip(1).allMatch(Unaccent::isAccent)) {
      return Character.toString(parts[0]);
    }
    // ICU decomposes a character before it applies its table, but PostgreSQL takes only the table.
    if (!Normalizer.isNormalized(own, Normalizer.Form.NFD)) {
      return own;
    }
    String spelled = Spellings.ASCII.transliterate(own);
    return !spelled.isBlank() && spelled.chars().allMatch(it -> it < 128) ? spelled : own;
  }

  private static boolean isPlainLetter(int point) {
    return Character.isLetter(point)
        && (point < 128 || (point >= 'Α' && point <= 'Ω') || (point >= 'α' && point <= 'ω'));
  }

  private static boolean isAccent(int point) {
    return (point >= 0x300 && point <= 0x362)
        || (point >= 0x20dd && point <= 0x20e4 && point != 0x20e1);
  }
}
