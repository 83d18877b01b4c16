package io.massifdb.expression.nearest;

import io.massifdb.expression.bytes.ByteReader;
import io.massifdb.expression.bytes.ByteWriter;
import io.massifdb.kvapi.Key;
import java.util.ArrayList;
import java.util.List;
import java.util.PriorityQueue;

/// Keeps the index entries with the lowest scores, up to a fixed number. Of entries with equal
/// scores it keeps the earlier ones. Confined to one thread.
public final class Candidates {
  private final int countMax;
  private final PriorityQueue<Candidate> worstFirst = new PriorityQueue<>((a, b) -> compare(b, a));
  private float bound = Float.POSITIVE_INFINITY;

  /// The key of an index entry, with its score.
  public record Candidate(float score, Key key) {
    static Candidate readFrom(ByteReader in) {
      return new Candidate(
          Float.intBitsToFloat(in.readInt()), new Key(in.readBytes(in.readCount())));
    }

    void writeTo(ByteWriter out) {
      out.writeInt(Float.floatToIntBits(score));
      out.writeVarint(key.length());
      out.writeBytes(key.bytes());
    }
  }

  public Candidates(int countMax) {
    this.countMax = countMax;
  }

  /// Whether [#add] would keep an entry with this score.
  boolean wants(float score) {
    return score < bound;
  }

  void add(Candidate candidate) {
    if (!wants(candidate.score())) {
      return;
    }
    worstFirst.add(candidate);
    if (worstFirst.size() > countMax) {
      worstFirst.remove();
    }
    if (worstFirst.size() == countMax) {
      bound = worstFirst.element().score();
    }
  }

  /// Adds the output of a [NearestProgram].
  public void addOutput(byte[] output) {
    for (ByteReader in = new ByteReader(output); !in.atEnd(); ) {
      add(Candidate.readFrom(in));
    }
  }

  byte[] toOutput() {
    ByteWriter out = new ByteWriter(48 * size());
    worstFirst.forEach(candidate -> candidate.writeTo(out));
    return out.toBytes();
  }

  int size() {
    return worstFirst.size();
  }

  public List<Candidate> bestFirst() {
    List<Candidate> sorted = new ArrayList<>(worstFirst);
    sorted.sort(Candidates::compare);
    return sorted;
  }

  private static int compare(Candidate one, Candidate other) {
    int order = Float.compare(one.score(), other.score());
    return order != 0 ? order : one.key().compareTo(other.key());
  }
}
