package io.massifdb.expression.search;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.bytes.ByteWriter;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.memory.Headroom;
import io.massifdb.expression.memory.LongLoop;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.IntPredicate;

/// A document as its distinct lexemes, in the order of their code points. The datum's bytes compare
/// as PostgreSQL compares vectors; `docs/internals/formats/search.md` has their layout.
public record TsVector(List<Lexeme> lexemes) {
  public static final int POSITION_MAX = 16_383;
  static final int POSITIONS_MAX = 256;
  public static final int WORD_BYTES_MAX = 2046;
  private static final int BYTES_MAX = (1 << 20) - 1;

  /// @param weight 3 for A down to 0 for D
  public record Position(int place, int weight) {}

  /// @param positions ascending; empty when they were stripped
  public record Lexeme(String word, List<Position> positions) {}

  /// Collects lexemes in any order.
  public static final class Builder {
    private final LongLoop loop = new LongLoop();
    private long wordBytes;
    private final Map<String, NavigableMap<Integer, Integer>> words =
        new TreeMap<>(TsVector::compare);

    public void add(String word, List<Position> positions) {
      loop.turn();
      Headroom.requireNext(words.size());
      int known = words.size();
      NavigableMap<Integer, Integer> weights = words.computeIfAbsent(word, _ -> new TreeMap<>());
      wordBytes += words.size() > known ? word.length() : 0;
      requireSize(wordBytes);
      for (Position position : positions) {
        loop.turn();
        weights.merge(Math.min(position.place(), POSITION_MAX), position.weight(), Math::max);
        if (weights.size() > POSITIONS_MAX) {
          weights.pollLastEntry();
        }
      }
    }

    public TsVector build() {
      List<Lexeme> lexemes = new ArrayList<>();
      words.forEach((word, weights) -> {
        loop.turn();
        List<Position> positions = new ArrayList<>();
        weights.forEach((place, weight) -> positions.add(new Position(place, weight)));
        lexemes.add(new Lexeme(word, positions));
      });
      return new TsVector(lexemes);
    }
  }

  /// By code points, as the bytes of UTF-8 compare.
  public static int compare(String left, String right) {
    for (int i = 0; i < Math.min(left.length(), right.length()); i++) {
      if (left.charAt(i) != right.charAt(i)) {
        return Integer.compare(left.codePointAt(i), right.codePointAt(i));
      }
    }
    return left.length() - right.length();
  }

  /// The lexemes that a term of a query stands for.
  public List<Lexeme> find(TsQuery.Term term) {
    int found =
        Collections.binarySearch(
            lexemes, new Lexeme(term.word(), List.of()), (x, y) -> compare(x.word(), y.word()));
    int from = found < 0 ? -found - 1 : found;
    int to = from;
    while (to < lexemes.size() && term.covers(lexemes.get(to).word())) {
      to++;
    }
    return lexemes.subList(from, to);
  }

  /// Concatenates two vectors, shifting the other's positions after this one's.
  public TsVector concat(TsVector other) {
    Builder both = new Builder();
    lexemes.forEach(it -> both.add(it.word(), it.positions()));
    int shift =
        lexemes.stream()
            .flatMap(it -> it.positions().stream())
            .mapToInt(Position::place)
            .max()
            .orElse(0);
    for (Lexeme lexeme : other.lexemes) {
      both.add(
          lexeme.word(),
          Each.map(lexeme.positions(), it -> new Position(it.place() + shift, it.weight())));
    }
    return both.build();
  }

  public byte[] datum() {
    ByteWriter out = new ByteWriter(8 + 16 * lexemes.size());
    out.writeInt(0);
    out.writeInt(lexemes.size());
    int size = 0;
    for (Lexeme lexeme : lexemes) {
      byte[] word = lexeme.word().getBytes(UTF_8);
      int count = lexeme.positions().size();
      out.writeByte(count == 0 ? 1 : 0);
      out.writeBytes(word);
      out.writeByte(0);
      size += word.length;
      if (count > 0) {
        size += size % 2 + 2 + 2 * count;
        out.writeByte(POSITIONS_MAX - count);
        lexeme.positions().forEach(it -> out.writeShort(~(it.place() << 2 | it.weight())));
      }
    }
    requireSize(size);
    return ByteBuffer.wrap(out.toBytes()).putInt(size + 4 * lexemes.size()).array();
  }

  private static void requireSize(long size) {
    if (size > BYTES_MAX) {
      throw new SqlException(
          SqlState.PROGRAM_LIMIT_EXCEEDED,
          "string is too long for tsvector (%d bytes, max %d bytes)".formatted(size, BYTES_MAX));
    }
  }

  public static TsVector of(byte[] datum) {
    return read(datum, _ -> true);
  }

  /// With only the lexemes that begin as a word of the query does, which is all that a match needs.
  public static TsVector partOf(byte[] datum, TsQuery query) {
    List<byte[]> words = Each.map(query.terms(), it -> it.word().getBytes(UTF_8));
    return read(
        datum,
        start ->
            Each.any(
                words,
                it ->
                    Arrays.equals(
                        it,
                        0,
                        it.length,
                        datum,
                        start,
                        Math.min(start + it.length, datum.length))));
  }

  /// @param wanted is given the index at which a word begins
  private static TsVector read(byte[] datum, IntPredicate wanted) {
    ByteBuffer in = ByteBuffer.wrap(datum).position(4);
    List<Lexeme> lexemes = new ArrayList<>();
    for (int count = in.getInt(); count > 0; count--) {
      LongLoop.turn(count);
      boolean stripped = in.get() == 1;
      if (!wanted.test(in.position())) {
        in.position(end(in) + 1);
        int positions = stripped ? 0 : POSITIONS_MAX - (in.get() & 0xff);
        in.position(in.position() + Short.BYTES * positions);
        continue;
      }
      String word = terminated(in);
      Position[] positions = new Position[stripped ? 0 : POSITIONS_MAX - (in.get() & 0xff)];
      for (int i = 0; i < positions.length; i++) {
        int packed = ~in.getShort() & 0xffff;
        positions[i] = new Position(packed >> 2, packed & 3);
      }
      lexemes.add(new Lexeme(word, Arrays.asList(positions)));
    }
    return new TsVector(lexemes);
  }

  static String terminated(ByteBuffer in) {
    int start = in.position();
    int end = end(in);
    in.position(end + 1);
    return new String(in.array(), in.arrayOffset() + start, end - start, UTF_8);
  }

  /// The index of the next zero byte.
  private static int end(ByteBuffer in) {
    int end = in.position();
    while (in.get(end) != 0) {
      end++;
    }
    return end;
  }
}
