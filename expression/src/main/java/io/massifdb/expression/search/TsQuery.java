package io.massifdb.expression.search;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.massifdb.expression.Limits;
import io.massifdb.expression.bytes.ByteWriter;
import io.massifdb.expression.memory.Headroom;
import io.massifdb.kvapi.admission.Work;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/// A query as a tree. The datum's bytes compare as PostgreSQL compares queries, except that weights
/// and prefix marks, which come last, tell queries apart.
@SuppressWarnings("EnumOrdinal")
public sealed interface TsQuery {
  int DISTANCE_MAX = 16_384;

  /// Matches nothing.
  record Empty() implements TsQuery {}

  /// @param weights bit 3 for A down to bit 0 for D; 0 for any
  record Term(String word, int weights, boolean prefix) implements TsQuery {
    public boolean covers(String lexeme) {
      return prefix ? lexeme.startsWith(word) : lexeme.equals(word);
    }

    public boolean admits(int weight) {
      return weights == 0 || (weights >> weight & 1) != 0;
    }
  }

  /// In the order of PostgreSQL's codes, which begin at 1.
  enum Operator {
    NOT,
    AND,
    OR,
    PHRASE
  }

  /// NOT has [Empty] on its left.
  ///
  /// @param depth of the tree, which bounds every recursion over it
  record Operation(Operator operator, TsQuery left, TsQuery right, int distance, int depth)
      implements TsQuery {
    public Operation(Operator operator, TsQuery left, TsQuery right, int distance) {
      this(operator, left, right, distance, 1 + Math.max(depthOf(left), depthOf(right)));
      if (depth > Limits.NESTING) {
        throw Limits.tooDeep("Operators of a text-search query", Limits.NESTING);
      }
    }

    private static int depthOf(TsQuery query) {
      return query instanceof Operation operation ? operation.depth : 0;
    }
  }

  /// An empty operand leaves the other.
  static TsQuery join(Operator operator, TsQuery left, TsQuery right, int distance) {
    return left instanceof Empty
        ? right
        : right instanceof Empty ? left : new Operation(operator, left, right, distance);
  }

  static TsQuery not(TsQuery operand) {
    return operand instanceof Empty
        ? operand
        : new Operation(Operator.NOT, new Empty(), operand, 0);
  }

  /// Each operator, then its right operand, then its left: PostgreSQL's order.
  default List<TsQuery> nodes() {
    List<TsQuery> nodes = new ArrayList<>();
    Deque<TsQuery> open = new ArrayDeque<>(List.of(this));
    while (!open.isEmpty()) {
      TsQuery node = open.pop();
      if (!(node instanceof Empty)) {
        Headroom.requireNext(nodes.size());
        nodes.add(node);
      }
      if (node instanceof Operation operation) {
        open.push(operation.left());
        open.push(operation.right());
      }
    }
    return nodes;
  }

  default List<Term> terms() {
    return nodes().stream().filter(Term.class::isInstance).map(Term.class::cast).toList();
  }

  default byte[] datum() {
    ByteWriter out = new ByteWriter(64);
    List<Term> terms = terms();
    out.writeInt(nodes().size());
    out.writeInt(terms.stream().mapToInt(it -> it.word().getBytes(UTF_8).length + 1).sum());
    write(this, out);
    terms.forEach(it -> out.writeByte(it.weights() << 1 | (it.prefix() ? 1 : 0)));
    return out.toBytes();
  }

  private static void write(TsQuery node, ByteWriter out) {
    Work.checkpoint();
    switch (node) {
      case Empty _ -> {}
      case Term term -> {
        byte[] word = term.word().getBytes(UTF_8);
        out.writeByte(4);
        out.writeInt(LegacyChecksum.of(word) ^ Integer.MAX_VALUE);
        out.writeBytes(word);
        out.writeByte(0);
      }
      case Operation operation -> {
        out.writeByte(3 - operation.operator().ordinal());
        write(operation.right(), out);
        write(operation.left(), out);
        out.writeShort(~operation.distance());
      }
    }
  }

  static TsQuery of(byte[] datum) {
    ByteBuffer in = ByteBuffer.wrap(datum);
    if (in.getInt() == 0) {
      return new Empty();
    }
    // The marks of the terms follow the tree, whose end a first pass finds.
    var _ = read(in.position(8), ByteBuffer.allocate(datum.length));
    return read(ByteBuffer.wrap(datum).position(8), in);
  }

  private static TsQuery read(ByteBuffer in, ByteBuffer marks) {
    Work.checkpoint();
    int tag = in.get();
    if (tag == 4) {
      in.getInt();
      int mark = marks.get();
      return new Term(TsVector.terminated(in), mark >> 1, (mark & 1) != 0);
    }
    Operator operator = Operator.values()[3 - tag];
    TsQuery right = read(in, marks);
    TsQuery left = operator == Operator.NOT ? new Empty() : read(in, marks);
    return new Operation(operator, left, right, ~in.getShort() & 0xffff);
  }
}
