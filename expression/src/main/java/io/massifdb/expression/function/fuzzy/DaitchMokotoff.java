package io.massifdb.expression.function.fuzzy;

import io.massifdb.expression.collect.Each;
import io.massifdb.expression.memory.LongLoop;
import io.massifdb.expression.text.Texts;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// The Daitch-Mokotoff Soundex: six digits for each way in which a name may be spoken. Commons
/// Codec loses some of PostgreSQL's codes, and gives the rest in another order.
final class DaitchMokotoff {
  private static final int DIGITS = 6;
  private static final int GROUP_LENGTH_MAX = 7;
  private static final char SILENT = '-';

  /// The letters from U+00C0 to U+00FF without their accents.
  private static final String LATIN =
      "AAAAAAECEEEEIIIIDNOOOOO OUUUUYDSAAAAAAECEEEEIIIIDNOOOOO OUUUUYDY";

  /// The coding chart. A line has the ways to speak its groups of letters, and each way has the
  /// digits at the start of a name, before a vowel, and elsewhere.
  private static final Map<String, List<Sound>> CHART =
      chart(
          """
          0,-,- A E I O U
          0,1,- AI AJ AY EI EJ EY OI OJ OY UE UI UJ UY
          0,7,- AU
          1,1,- EU
          1,-,- IA IE IO IU Y
          1,-,-|4,4,4 J
          -,-,6|-,-,- Ą Ę
          2,4,4 SC SCHTCH SCHTSCH SCHTSH SHCH SHTCH SHTSH STCH STRS STRZ STSCH STSH SZCS SZCZ
          2,4,4 ZDZ ZDZH ZHDZH
          2,43,43 SCHD SCHT SD SHD SHT ST SZD SZT ZD ZHD
          3,3,3 D DT T TH
          3,3,3|4,4,4 Ţ Ț
          4,4,4 CS CSZ CZ CZS DRS DRZ DS DSH DSZ DZ DZH DZS S SCH SH SZ Z ZH ZS ZSCH ZSH
          4,4,4 TC TCH TRS TRZ TS TSCH TSH TSZ TTCH TTS TTSCH TTSZ TTZ TZ TZS
          5,5,5 G K KH Q
          5,5,- H
          5,54,54 CHS KS X
          5,5,5|4,4,4 C CH
          5,5,5|45,45,45 CK
          6,6,6 M N
          66,66,66 MN NM
          7,7,7 B F FB P PF PH V W
          8,8,8 L
          9,9,9 R
          94,94,94|4,4,4 RS RZ
          """);

  /// What follows the last letter.
  private static final List<Sound> END = List.of(new Sound("-", "-", "-"));

  private record Sound(String atStart, String beforeVowel, String elsewhere) {
    boolean isVowel() {
      return atStart.equals("0") || atStart.equals("1");
    }
  }

  /// One way to have reached a code: its last sound, and whether it expects a vowel next.
  private record Reading(char last, boolean beforeVowel) {}

  private final Set<String> codes = new LinkedHashSet<>();

  /// The codes that are still too short.
  private Map<String, Set<Reading>> open =
      Map.of("", Set.of(new Reading(SILENT, true), new Reading(SILENT, false)));

  private DaitchMokotoff() {}

  private static Map<String, List<Sound>> chart(String lines) {
    Map<String, List<Sound>> chart = new HashMap<>();
    for (List<String> words : lines.lines().map(Texts::words).toList()) {
      List<Sound> sounds =
          Texts.split(words.getFirst(), "|").stream()
              .map(it -> Texts.split(it, ","))
              .map(it -> new Sound(it.get(0), it.get(1), it.get(2)))
              .toList();
      words.subList(1, words.size()).forEach(it -> chart.put(it, sounds));
    }
    return Map.copyOf(chart);
  }

  /// Returns no code for a text without letters.
  static List<String> of(String text) {
    String name = letters(text);
    if (name.isEmpty()) {
      return List.of();
    }
    DaitchMokotoff coder = new DaitchMokotoff();
    LongLoop loop = new LongLoop();
    String group = group(name, 0);
    for (int at = 0; at < name.length() && !coder.open.isEmpty(); ) {
      loop.turn();
      String next = group(name, at + group.length());
      coder.add(CHART.getOrDefault(group, END), CHART.getOrDefault(next, END), at == 0);
      at += group.length();
      group = next;
    }
    coder.open.keySet().forEach(it -> coder.codes.add(it + "0".repeat(DIGITS - it.length())));
    return List.copyOf(coder.codes);
  }

  private static String letters(String text) {
    StringBuilder letters = new StringBuilder();
    for (int i = 0; i < text.length(); i++) {
      LongLoop.turn(i);
      char given = text.charAt(i);
      char letter =
          given >= 'À' && given <= 'ÿ' ? LATIN.charAt(given - 'À') : Character.toUpperCase(given);
      if (PhoneticCodes.isLetter(letter) ? given <= 'ÿ' : "ĄĘŢȚ".indexOf(letter) >= 0) {
        letters.append(letter);
      }
    }
    return letters.toString();
  }

  /// The longest group of the chart at this place; empty at the end.
  private static String group(String name, int at) {
    int end = Math.min(at + GROUP_LENGTH_MAX, name.length());
    while (end > at && !CHART.containsKey(name.substring(at, end))) {
      end--;
    }
    return name.substring(at, end);
  }

  private void add(List<Sound> sounds, List<Sound> following, boolean first) {
    Map<String, Set<Reading>> before = open;
    open = new LinkedHashMap<>();
    before.forEach((code, readings) -> {
      for (Sound sound : sounds) {
        for (Sound next : following) {
          String digits =
              first ? sound.atStart() : next.isVowel() ? sound.beforeVowel() : sound.elsewhere();
          extend(
              code,
              Each.filter(readings, it -> it.beforeVowel() == sound.isVowel()),
              digits,
              next.isVowel());
        }
      }
    });
  }

  /// Adjacent letters of the same sound count once. If the readings disagree on whether they are
  /// adjacent, PostgreSQL repeats only the first digit.
  private void extend(String code, List<Reading> readings, String digits, boolean beforeVowel) {
    char first = digits.charAt(0);
    Reading whole = new Reading(digits.charAt(digits.length() - 1), beforeVowel);
    boolean merges = Each.any(readings, it -> first == SILENT || it.last() == first);
    if (merges) {
      reach(code + digits.substring(1), whole);
    }
    if (first != SILENT && Each.any(readings, it -> it.last() != first)) {
      reach(
          code + (merges ? digits.substring(0, 1) : digits),
          merges ? new Reading(first, beforeVowel) : whole);
    }
  }

  private void reach(String code, Reading reading) {
    if (code.length() >= DIGITS) {
      codes.add(code.substring(0, DIGITS));
    } else {
      open.computeIfAbsent(code, _ -> new LinkedHashSet<>()).add(reading);
    }
  }
}
