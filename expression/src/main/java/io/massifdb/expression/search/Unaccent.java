package io.massifdb.expression.search;

import static io.massifdb.expression.function.Arguments.integer;
import static io.massifdb.expression.function.Arguments.text;

import io.massifdb.expression.function.Function.Flag;
import io.massifdb.expression.function.FunctionRegistry;
import java.text.Normalizer;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The extension `unaccent`: letters without their marks, by Unicode's decompositions, and ASCII
/// for the letters and signs that have none.
public final class Unaccent {
  /// Each word is a character and what it becomes.
  private static final Map<Integer, String> SPELLED =
      Stream.of(
              ("ÆAE æae ÐD ðd ØO øo ÞTH þth ßss ẞSS ĐD đd ĦH ħh ıi ĸq ĿL ŀl ŁL łl ŉ'n ŊN ŋn ŒOE œoe"
                   + " ŦT ŧt ƀb ƁB ƇC ƈc ƉD ƊD ƐE ɛe ƑF ƒf ƓG ƗI ɨi ƘK ƙk ƚl ƝN ɲn ƤP ƥp ƬT ƭt ƲV"
                   + " ʋv ƳY ƴy ƵZ ƶz ǤG ǥg ɓb ɗd ɖd ɠg ɡg ɪi ʉu ɄU ЁЕ ёе ¡! ¿? ©(C) ®(R) «<< »>>"
                   + " ±+/- ×* ÷/ ‐- ‑- ‒- –- —- ―- −- ‘' ’' ‚, ‛' “\" ”\" „,, ‟\" ′' ″\" ‹< ›> ⁄/"
                   + " ʹ' ʺ\" ʻ' ʼ' ʽ' ˈ' ˆ^ ˜~ ‖|| \u00ad-")
                  .split(" ", -1))
          .collect(Collectors.toMap(it -> it.codePointAt(0), it -> it.substring(1)));

  private Unaccent() {}

  public static void register(FunctionRegistry registry) {
    registry.strict("unaccent(text) text", (a, _) -> of(text(a, 0))).with(Flag.STABLE);
    registry
        .strict(
            "unaccent(regdictionary,text) text",
            (a, _) ->
                Objects.requireNonNullElse(
                    Configurations.dictionary(integer(a, 0)).lexize(text(a, 1)), text(a, 1)))
        .with(Flag.STABLE);
  }

  static String of(String text) {
    StringBuilder plain = new StringBuilder(text.length());
    text.codePoints().forEach(it -> plain.append(it < 128 ? Character.toString(it) : of(it)));
    return plain.toString();
  }

  private static String of(int point) {
    String spelled = SPELLED.get(point);
    if (spelled != null) {
      return spelled;
    }
    if (isAccent(point)) {
      return "";
    }
    String own = Character.toString(point);
    String canonical = Normalizer.normalize(own, Normalizer.Form.NFD);
    int base = canonical.codePointAt(0);
    boolean plainLetter = Character.isLetter(base) && (base < 128 || (base >= 'Α' && base <= 'ω'));
    if (plainLetter && canonical.length() > 1) {
      return Character.toString(base);
    }
    // Ligatures, Roman numerals and wide forms, but not raised letters or blanks.
    boolean compound =
        (point >= 0x132 && point <= 0x1f3)
            || (point >= 0x2024 && point <= 0x2049 && point != 0x202f)
            || (point >= 0x2100 && point <= 0x217f && point != '™')
            || (point >= 0xfb00 && point <= 0xfb06)
            || (point >= 0xff01 && point <= 0xff5e);
    String parts = Normalizer.normalize(own, Normalizer.Form.NFKD).replaceAll("\\p{Mn}", "");
    return compound && !parts.isBlank() && parts.chars().allMatch(it -> it < 128) ? parts : own;
  }

  private static boolean isAccent(int point) {
    return (point >= 0x300 && point <= 0x362)
        || (point >= 0x20dd && point <= 0x20e4 && point != 0x20e1);
  }
}
