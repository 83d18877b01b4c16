package io.massifdb.expression.search;

import com.ibm.icu.text.Transliterator;
import io.massifdb.expression.memory.LongLoop;
import java.text.Normalizer;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// The extension `unaccent`: letters without their marks, by Unicode's decompositions, and ICU's
/// ASCII for the letters and signs that have none.
public final class Unaccent {
  private static final Map<Integer, String> KNOWN = new ConcurrentHashMap<>();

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
          if (it < 128 || Character.isSupplementaryCodePoint(it) || Character.isIdeographic(it)) {
            plain.appendCodePoint(it);
          } else {
            plain.append(KNOWN.computeIfAbsent(it, Unaccent::of));
          }
        });
    return plain.toString();
  }

  private static String of(int point) {
    if (isAccent(point)) {
      return "";
    }
    String own = Character.toString(point);
    int base = Normalizer.normalize(own, Normalizer.Form.NFD).codePointAt(0);
    boolean plainLetter = Character.isLetter(base) && (base < 128 || (base >= 'Α' && base <= 'ω'));
    if (plainLetter || point == 'ё' || point == 'Ё') {
      return Character.toString(base);
    }
    String spelled = Spellings.ASCII.transliterate(own).strip();
    return !spelled.isEmpty() && spelled.chars().allMatch(it -> it < 128) ? spelled : own;
  }

  private static boolean isAccent(int point) {
    return (point >= 0x300 && point <= 0x362)
        || (point >= 0x20dd && point <= 0x20e4 && point != 0x20e1);
  }
}
