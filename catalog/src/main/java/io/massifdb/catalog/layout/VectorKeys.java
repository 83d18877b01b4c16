package io.massifdb.catalog.layout;

import io.massifdb.expression.bytes.ByteWriter;
import io.massifdb.expression.codec.KeyWriter;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeySpans;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The keys of a vector index (docs/internals/formats/vectors.md).
///
/// As in an inverted index, a key is a term, followed by a primary key if the entry is that of a
/// row. So a restore rewrites both kinds of index alike. Numbers in a term have a fixed count of
/// digits from 1 to 255, which a key column never escapes.
public final class VectorKeys {
  private static final byte ADDED = 'a';
  private static final byte CHANGED = 'c';
  private static final byte HEAD = 'h';
  private static final byte REMOVED = 'r';
  private static final byte TREE = 't';

  // These follow the generation of a tree.
  private static final byte ENTRY = 'e';
  private static final byte CHILD = 'i';
  private static final byte LOCATION = 'l';
  private static final byte PARENT = 'p';
  private static final byte SIZE = 's';

  private static final int BASE = 255;
  private static final int DIGITS = 5;
  private static final byte[] TERM_END = {0, 1};

  /// The bytes before the term.
  private final byte[] start;

  private final Key rowPrefix;

  VectorKeys(Key prefix, Key rowPrefix) {
    byte[] empty =
        new KeyWriter().writeRaw(prefix.bytes()).write(new byte[0], InvertedLayout.TERM).toBytes();
    this.start = Arrays.copyOf(empty, empty.length - TERM_END.length);
    this.rowPrefix = rowPrefix;
  }

  public Key head() {
    return term(HEAD).end();
  }

  public Key added(long stamp, Key row) {
    return term(ADDED).number(stamp).end(row);
  }

  public Key removed(long stamp, Key row) {
    return term(REMOVED).number(stamp).end(row);
  }

  /// A key that never has a value, and that only the writers of rows delete.
  public Key changed(long stamp, Key row) {
    return term(CHANGED).number(stamp).end(row);
  }

  public KeySpan allAdded() {
    return term(ADDED).span();
  }

  public KeySpan allRemoved() {
    return term(REMOVED).span();
  }

  public KeySpans allPending() {
    return new KeySpans(List.of(allAdded(), allRemoved()));
  }

  public KeySpan allChanged() {
    return term(CHANGED).span();
  }

  /// Returns the primary key of the row with whose key an entry ends.
  public Key rowOf(Key entry) {
    byte[] bytes = entry.bytes();
    int at = start.length;
    while (bytes[at] != 0) {
      at++;
    }
    ByteWriter row = new ByteWriter(rowPrefix.length() + bytes.length - at);
    row.writeBytes(rowPrefix.bytes());
    row.writeBytes(bytes, at + TERM_END.length, bytes.length);
    return new Key(row.toBytes());
  }

  /// @param generation tells the tree from those of builds that did not finish
  public Tree tree(long generation) {
    return new Tree(generation);
  }

  /// The keys of one tree.
  public final class Tree {
    private final long generation;

    private Tree(long generation) {
      this.generation = generation;
    }

    /// The key of a row's code in a leaf.
    public Key entry(long leaf, Key row) {
      return part(ENTRY).number(leaf).end(row);
    }

    public KeySpan entries(long leaf) {
      return part(ENTRY).number(leaf).span();
    }

    /// The key of a cell's centroid in its parent.
    public Key child(long parent, long child) {
      return part(CHILD).number(parent).number(child).end();
    }

    public KeySpan children(long parent) {
      return part(CHILD).number(parent).span();
    }

    /// The key that names the leaf of a row.
    public Key location(Key row) {
      return part(LOCATION).end(row);
    }

    public KeySpan allLocations() {
      return part(LOCATION).span();
    }

    /// The key that names the parent of a cell.
    public Key parent(long cell) {
      return part(PARENT).number(cell).end();
    }

    /// The key that counts the members of a cell.
    public Key size(long cell) {
      return part(SIZE).number(cell).end();
    }

    /// Returns the child of a [#child].
    public long childOf(Key child) {
      int at = child.length() - TERM_END.length - DIGITS;
      long number = 0;
      for (int i = 0; i < DIGITS; i++) {
        number = number * BASE + Byte.toUnsignedInt(child.bytes()[at + i]) - 1;
      }
      return number;
    }

    /// The keys of all other generations.
    public KeySpans others() {
      KeySpan all = term(TREE).span();
      KeySpan own = term(TREE).number(generation).span();
      return new KeySpans(
          List.of(new KeySpan(all.start(), own.start()), new KeySpan(own.end(), all.end())));
    }

    private Term part(byte kind) {
      return term(TREE).number(generation).letter(kind);
    }
  }

  private Term term(byte section) {
    return new Term().letter(section);
  }

  /// A key under construction.
  private final class Term {
    private final ByteWriter out = new ByteWriter(start.length + 32);

    Term() {
      out.writeBytes(start);
    }

    Term letter(byte letter) {
      out.writeByte(letter);
      return this;
    }

    /// Writes the lowest digits of the number.
    Term number(long number) {
      int first = out.size();
      out.skip(DIGITS);
      long rest = number;
      for (int i = DIGITS - 1; i >= 0; i--) {
        out.buffer()[first + i] = (byte) (Math.floorMod(rest, BASE) + 1);
        rest = Math.floorDiv(rest, BASE);
      }
      return this;
    }

    Key end() {
      out.writeBytes(TERM_END);
      return new Key(out.toBytes());
    }

    Key end(Key row) {
      out.writeBytes(TERM_END);
      out.writeBytes(row.bytes(), rowPrefix.length(), row.length());
      return new Key(out.toBytes());
    }

    KeySpan span() {
      return KeySpan.prefix(new Key(out.toBytes()));
    }
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof VectorKeys keys
        && Arrays.equals(start, keys.start)
        && rowPrefix.equals(keys.rowPrefix);
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(start);
  }
}
