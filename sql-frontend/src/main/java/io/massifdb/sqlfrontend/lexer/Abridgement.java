package io.massifdb.sqlfrontend.lexer;

import io.massifdb.sqlfrontend.lexer.SqlScanner.Kind;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;

/// Shortens a statement for display. Generated queries begin with long lists of columns and differ
/// in their tables and conditions, so the inner items of the longest lists go first. If that is not
/// enough, the middle of the text goes. The result is no longer valid SQL.
public final class Abridgement {
  /// Stands for what was left out.
  public static final String GAP = " ... ";

  /// A longer text only loses its middle, so that the cost does not grow with a bulk load.
  private static final int SCANNED_MAX = 64 << 10;

  /// Leaving out less would hardly save anything.
  private static final int CUT_MIN = 4 * GAP.length();

  /// A list ends at one of these words.
  private static final List<String> CLAUSES =
      List.of("select", "values", "set", "returning", "where", "having", "group");

  /// The lists after these words name tables or an order, and stay whole.
  private static final List<String> KEPT_CLAUSES = List.of("from", "using", "order");

  private final String sql;
  private final SqlScanner scanner;
  private final List<Span> lists = new ArrayList<>();

  private record Span(int start, int end) {
    int length() {
      return end - start;
    }
  }

  /// The list that is being read at one depth of parentheses.
  private static final class OpenList {
    boolean kept;
    int afterFirstComma;
    int afterLastComma;
  }

  private Abridgement(String sql) {
    this.sql = sql;
    this.scanner = new SqlScanner(sql);
  }

  /// Returns at most `max` characters, and the text itself if it is not longer.
  public static String of(String sql, int max) {
    if (sql.length() <= max) {
      return sql;
    }
    String text = sql.length() > SCANNED_MAX ? sql : new Abridgement(sql).withShortLists(max);
    return text.length() <= max ? text : withoutMiddle(text, max);
  }

  private static String withoutMiddle(String text, int max) {
    int half = (max - GAP.length()) / 2;
    int head = Character.isHighSurrogate(text.charAt(half - 1)) ? half - 1 : half;
    int tail = text.length() - half;
    return text.substring(0, head)
        + GAP
        + text.substring(Character.isLowSurrogate(text.charAt(tail)) ? tail + 1 : tail);
  }

  private String withShortLists(int max) {
    findLists();
    lists.sort(Comparator.comparingInt(list -> -list.length()));
    List<Span> cuts = new ArrayList<>();
    int excess = sql.length() - max;
    // More cuts than these would not fit into the result.
    for (int i = 0; i < lists.size() && excess > 0 && cuts.size() < max / GAP.length(); i++) {
      Span list = lists.get(i);
      if (cuts.stream().noneMatch(cut -> cut.start <= list.start && list.end <= cut.end)) {
        int enough = sql.lastIndexOf(',', list.end - excess - GAP.length() - 1) + 1;
        Span cut = new Span(Math.max(list.start, enough), list.end);
        cuts.add(cut);
        excess -= cut.length() - GAP.length();
      }
    }
    cuts.sort(Comparator.comparingInt(Span::start));
    StringBuilder text = new StringBuilder();
    int copied = 0;
    for (Span cut : cuts) {
      text.append(sql, copied, cut.start).append(GAP);
      copied = sql.startsWith(" ", cut.end) ? cut.end + 1 : cut.end;
    }
    return text.append(sql, copied, sql.length()).toString();
  }

  private void findLists() {
    Deque<OpenList> outer = new ArrayDeque<>();
    OpenList list = new OpenList();
    boolean afterDistinct = false;
    for (Kind kind = scanner.nextToken(); kind != Kind.END; kind = scanner.nextToken()) {
      char mark = kind == Kind.PUNCTUATION ? sql.charAt(scanner.start()) : ' ';
      if (mark == ',') {
        list.afterFirstComma = list.afterFirstComma == 0 ? scanner.end() : list.afterFirstComma;
        list.afterLastComma = scanner.end();
      } else if (mark == '(' || mark == '[') {
        outer.push(list);
        list = new OpenList();
      } else if ((mark == ')' || mark == ']') && !outer.isEmpty()) {
        end(list, false);
        list = outer.pop();
      } else if (mark == ';' || (kind == Kind.WORD && isOneOf(CLAUSES))) {
        end(list, false);
      } else if (kind == Kind.WORD && !afterDistinct && (isOneOf(KEPT_CLAUSES) || namesQueries())) {
        end(list, true);
      }
      afterDistinct = kind == Kind.WORD && is("distinct");
    }
    end(list, false);
  }

  private void end(OpenList list, boolean nextIsKept) {
    if (!list.kept && list.afterLastComma - list.afterFirstComma >= CUT_MIN) {
      lists.add(new Span(list.afterFirstComma, list.afterLastComma));
    }
    list.kept = nextIsKept;
    list.afterFirstComma = 0;
    list.afterLastComma = 0;
  }

  /// Whether this is the WITH of a query, and not that of `timestamp with time zone`.
  private boolean namesQueries() {
    return is("with") && !sql.regionMatches(true, scanner.end(), " time ", 0, " time ".length());
  }

  private boolean isOneOf(List<String> words) {
    for (int i = 0; i < words.size(); i++) {
      if (is(words.get(i))) {
        return true;
      }
    }
    return false;
  }

  private boolean is(String word) {
    return scanner.end() - scanner.start() == word.length()
        && sql.regionMatches(true, scanner.start(), word, 0, word.length());
  }
}
