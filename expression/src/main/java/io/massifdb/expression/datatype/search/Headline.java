package io.massifdb.expression.datatype.search;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.massifdb.expression.collect.Each;
import io.massifdb.expression.memory.Headroom;
import io.massifdb.expression.search.Configuration;
import io.massifdb.expression.search.DocumentParser;
import io.massifdb.expression.search.TokenKind;
import io.massifdb.expression.search.TsQuery;
import io.massifdb.kvapi.admission.Work;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// `ts_headline`: chooses the stretches of a document that show the query best, and marks the
/// query's words in them.
final class Headline {
  /// @param hit whether the query has its lexeme
  private record Piece(TokenKind kind, String text, String lexeme, int place, boolean hit) {
    boolean isWord() {
      return kind != TokenKind.BLANK && kind != TokenKind.TAG && !kind.isCompound();
    }
  }

  /// A run of pieces, both ends included.
  private record Stretch(int first, int last) {}

  private final List<Piece> pieces = new ArrayList<>();
  private final BitSet shown = new BitSet();
  private final TsQuery query;
  private final HeadlineOptions options;

  /// How many words and hits stand before each piece.
  private final int[] wordsBefore;

  private final int[] hitsBefore;

  private Headline(
      Configuration configuration, String text, TsQuery query, HeadlineOptions options) {
    this.query = query;
    this.options = options;
    List<TsQuery.Term> terms = query.terms();
    List<DocumentParser.Token> tokens = DocumentParser.parse(text);
    wordsBefore = new int[tokens.size() + 1];
    hitsBefore = new int[tokens.size() + 1];
    int place = 0;
    for (DocumentParser.Token token : tokens) {
      Configuration.Analysis analysis = configuration.analyze(token);
      String lexeme = analysis == null ? "" : analysis.lexeme();
      place += analysis == null ? 0 : 1;
      Piece piece =
          new Piece(
              token.kind(), token.text(), lexeme, place, Each.any(terms, it -> it.covers(lexeme)));
      int at = pieces.size();
      wordsBefore[at + 1] = wordsBefore[at] + (piece.isWord() ? 1 : 0);
      hitsBefore[at + 1] = hitsBefore[at] + (piece.hit() ? 1 : 0);
      pieces.add(piece);
    }
  }

  static String of(
      Configuration configuration, String text, TsQuery query, HeadlineOptions options) {
    Headline headline = new Headline(configuration, text, query, options);
    if (options.fragments() != 0) {
      headline.chooseFragments();
    } else if (options.all()) {
      headline.shown.set(0, headline.pieces.size());
    } else {
      headline.chooseOne();
    }
    if (headline.shown.isEmpty()) {
      for (int i = 0;
          i < headline.pieces.size() && headline.wordsBefore[i] < options.wordsMin();
          i++) {
        headline.shown.set(i);
      }
    }
    return headline.text();
  }

  private int words(int first, int last) {
    return wordsBefore[last + 1] - wordsBefore[first];
  }

  private int hits(Stretch stretch) {
    return hitsBefore[stretch.last() + 1] - hitsBefore[stretch.first()];
  }

  /// Whether a headline should not begin or end here.
  private boolean isPoorEnd(int index) {
    Piece piece = pieces.get(index);
    return !piece.hit()
        && (!piece.isWord()
            || piece.kind().isNumber()
            || !piece.kind().isIndexed()
            || piece.text().getBytes(UTF_8).length <= options.shortWord());
  }

  /// From each hit on, the shortest stretch that satisfies the query.
  private List<Stretch> covers() {
    long longest = Math.max(options.wordsMax() * 10L, 100) * Math.max(1, options.fragments());
    int[] hits = IntStream.range(0, pieces.size()).filter(i -> pieces.get(i).hit()).toArray();
    List<Stretch> covers = new ArrayList<>();
    for (int from = 0; from < hits.length; from++) {
      List<Piece> found = new ArrayList<>();
      for (int to = from; to < hits.length && hits[to] - hits[from] < longest; to++) {
        Work.checkpoint();
        found.add(pieces.get(hits[to]));
        if (Matching.matches(query, term -> places(found, term))) {
          covers.add(new Stretch(hits[from], hits[to]));
          break;
        }
      }
    }
    return covers;
  }

  private static SortedSet<Integer> places(List<Piece> found, TsQuery.Term term) {
    return found.stream()
        .filter(it -> term.covers(it.lexeme()))
        .map(Piece::place)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private void chooseOne() {
    Stretch best = null;
    long bestScore = -1;
    for (Stretch cover : covers()) {
      Stretch it = fitted(cover);
      // The whole cover counts most, then the hits, then a good end.
      long score =
          (it.last() >= cover.last() ? 1L << 40 : 0)
              + 2L * hits(it)
              + (isPoorEnd(it.last()) ? 0 : 1);
      if (score > bestScore) {
        best = it;
        bestScore = score;
      }
    }
    if (best != null) {
      shown.set(best.first(), best.last() + 1);
    }
  }

  /// The cover, cut or extended to the wanted number of words.
  private Stretch fitted(Stretch cover) {
    int first = cover.first();
    int last = first;
    while (last < cover.last() && words(first, last) < options.wordsMax()) {
      last++;
    }
    if (words(first, last) >= options.wordsMax()) {
      int dropped = 0;
      int count = words(first, last);
      for (int i = Math.min(last + 1, cover.last());
          count - dropped > options.wordsMin() && isPoorEnd(i);
          i--) {
        dropped += words(i, i);
        last = i - 1;
      }
      return new Stretch(first, last);
    }
    while (last + 1 < pieces.size() && wantsMore(first, last, last)) {
      last++;
    }
    if (words(first, last) < options.wordsMin()) {
      while (first > 0 && wantsMore(first, last, first)) {
        first--;
      }
    }
    return new Stretch(first, last);
  }

  private boolean wantsMore(int first, int last, int end) {
    int count = words(first, last);
    return count < options.wordsMax() && (count < options.wordsMin() || isPoorEnd(end));
  }

  private void chooseFragments() {
    List<Stretch> candidates = new ArrayList<>();
    for (Stretch cover : covers()) {
      for (int first = cover.first();
          first <= cover.last();
          first = candidates.getLast().last() + 1) {
        candidates.add(fragment(first, cover.last()));
      }
    }
    candidates.sort(
        Comparator.comparingInt((Stretch it) -> -hits(it))
            .thenComparingInt(it -> words(it.first(), it.last())));
    int chosen = 0;
    for (Stretch candidate : candidates) {
      if (chosen < options.fragments()
          && shown.get(candidate.first(), candidate.last() + 1).isEmpty()) {
        show(candidate);
        chosen++;
      }
    }
  }

  /// The next part of a cover, from a hit to a hit, with no more words than are wanted.
  private Stretch fragment(int from, int to) {
    int first = from;
    while (!pieces.get(first).hit()) {
      first++;
    }
    int last = first;
    while (last < to && words(first, last - 1) < options.wordsMax()) {
      last++;
    }
    while (!pieces.get(last).hit()) {
      last--;
    }
    return new Stretch(first, last);
  }

  /// Shows the stretch with as many words of context on both sides as fit.
  private void show(Stretch core) {
    int room = (options.wordsMax() - words(core.first(), core.last())) / 2;
    int first = core.first();
    while (first > 0 && words(first, core.first() - 1) < room && !shown.get(first - 1)) {
      first--;
    }
    while (first < core.first() && isPoorEnd(first)) {
      first++;
    }
    int last = core.last();
    while (last + 1 < pieces.size()
        && words(first, last) < options.wordsMax()
        && !shown.get(last + 1)) {
      last++;
    }
    while (last > core.last() && isPoorEnd(last)) {
      last--;
    }
    shown.set(first, last + 1);
  }

  private String text() {
    StringBuilder out = new StringBuilder();
    for (int i = shown.nextSetBit(0); i >= 0; i = shown.nextSetBit(i + 1)) {
      Piece piece = pieces.get(i);
      if (!out.isEmpty() && !shown.get(i - 1)) {
        out.append(options.delimiter());
      }
      if (piece.kind() == TokenKind.TAG && !options.all()) {
        out.append(' ');
      } else if (!piece.kind().isCompound()) {
        Headroom.require(options.start().length() + (long) options.stop().length());
        out.append(piece.hit() ? options.start() + piece.text() + options.stop() : piece.text());
      }
    }
    return out.toString();
  }
}
