package io.massifdb.catalog.layout;

import io.massifdb.catalog.Definition;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.IndexMethod;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.expression.bytes.ByteWriter;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.codec.KeyCodec;
import io.massifdb.expression.codec.KeyColumn;
import io.massifdb.expression.codec.KeyWriter;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.inverted.ScalarTerms;
import io.massifdb.expression.inverted.TermQuery;
import io.massifdb.expression.inverted.TermScheme;
import io.massifdb.expression.memory.Headroom;
import io.massifdb.expression.type.SqlType;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// The entries of an inverted index (docs/internals/formats/rows.md). A row has one for each term
/// of each indexed value: `table index term primary-key`, where the term begins with the place of
/// its column. So the entries of a term list its rows in the order of the table.
///
/// The index of an exclusion constraint has further terms, which begin with [#GUARD]: the values of
/// all columns that are compared by `=`, then a term of the first column of another kind. A check
/// reads only those, and so meets no rows that differ in the former.
///
/// @param prefix of all keys of the index
/// @param rowPrefix of all keys of the table's primary index
/// @param excludes whether writers keep an exclusion constraint by it
/// @param deferrable whether its constraint is checked after the statement or later
/// @param selfContained whether its expressions name no object that a user can redefine
public record InvertedLayout(
    Key prefix,
    Key rowPrefix,
    boolean excludes,
    boolean deferrable,
    IndexMethod method,
    List<Part> parts,
    boolean selfContained) {
  /// Longer terms are cut, which only makes more rows candidates.
  private static final int TERM_BYTES_MAX = 256;

  private static final byte GUARD = (byte) 0xff;
  private static final byte CLAIM = (byte) 0xfe;
  static final KeyColumn TERM = new KeyColumn(SqlType.BYTEA, false, false);

  /// An indexed column.
  public record Part(int columnId, int ordinal, SqlType type, TermScheme scheme) {
    /// Whether a value is its only term.
    public boolean isScalar() {
      return scheme instanceof ScalarTerms;
    }

    Part forExclusion() {
      return new Part(columnId, ordinal, type, scheme.forExclusion());
    }
  }

  public InvertedLayout {
    parts = List.copyOf(parts);
  }

  static InvertedLayout of(TableDescriptor table, IndexDescriptor index, IndexMethod method) {
    List<Part> parts = new ArrayList<>();
    for (int id : index.columnIds()) {
      parts.add(
          new Part(id, table.ordinal(id), table.column(id).type(), method.scheme(parts.size())));
    }
    return new InvertedLayout(
        new Key(KeyCodec.indexPrefix(table.storageId(), index.id())),
        new Key(KeyCodec.indexPrefix(table.storageId(), table.primary().id())),
        index.excludes(),
        index.timing().isDeferrable(),
        method,
        parts,
        table.columns().stream()
            .filter(it -> it.isExpression() && index.uses(it.id()))
            .flatMap(it -> Definition.of(table, it.id()).references().stream())
            .allMatch(it -> it.objectId() == table.id()));
  }

  /// The keys of a row's entries.
  ///
  /// @param rowKey the row's key in the primary index
  public SortedSet<Key> keys(@Nullable Object[] row, Key rowKey) {
    byte[] suffix = Arrays.copyOfRange(rowKey.bytes(), rowPrefix.length(), rowKey.length());
    SortedSet<Key> keys = new TreeSet<>();
    for (int place = 0; place < parts.size(); place++) {
      addKeys(new byte[] {(byte) place}, parts.get(place), row, suffix, keys);
    }
    byte[] guard = guardHead(row);
    if (guard != null) {
      int place = guardedPlace();
      if (place < 0 || !addKeys(guard, parts.get(place).forExclusion(), row, suffix, keys)) {
        keys.add(new Key(join(start(guard), suffix)));
      }
    }
    return keys;
  }

  /// False when the column has no term.
  private boolean addKeys(
      byte[] head, Part part, @Nullable Object[] row, byte[] suffix, Set<Key> keys) {
    Object value = row[part.ordinal()];
    int before = keys.size();
    if (value != null) {
      part.scheme()
          .terms(
              value,
              part.type(),
              term -> {
                Headroom.requireNext(keys.size());
                keys.add(new Key(join(start(join(head, term)), suffix)));
              });
    }
    return keys.size() > before;
  }

  /// Whether two versions of a row have the same values in the indexed columns.
  public boolean agree(@Nullable Object[] one, @Nullable Object[] other) {
    return Each.all(parts, part -> Objects.deepEquals(one[part.ordinal()], other[part.ordinal()]));
  }

  /// Translates a query over a column's terms into one over keys. Each span runs from its `first`
  /// to the last key that begins with its `last`.
  public TermQuery overKeys(int place, TermQuery query) {
    return overKeys(new byte[] {(byte) place}, query);
  }

  /// Combines queries over the terms of all columns of an exclusion constraint into one over its
  /// [#GUARD] keys, which reads no entries of rows that differ under `=`. The rows that it finds
  /// must be tested again.
  ///
  /// @param queries by place, of conditions that no NULL meets
  /// @return null unless each scalar under `=` has a single term
  public @Nullable TermQuery overGuardKeys(List<TermQuery> queries) {
    int guarded = guardedPlace();
    if (!method.excludes() || guarded < 0 || queries.get(guarded).equals(TermQuery.ALL)) {
      return null;
    }
    ByteWriter head = new ByteWriter(32);
    head.writeByte(GUARD);
    for (int place = 0; place < parts.size(); place++) {
      if (parts.get(place).isScalar() && method.operators().get(place).equals("=")) {
        if (!(queries.get(place) instanceof TermQuery.Span span && span.isOneTerm())) {
          return null;
        }
        head.writeBytes(span.first());
      }
    }
    return overKeys(head.toBytes(), queries.get(guarded));
  }

  private TermQuery overKeys(byte[] head, TermQuery query) {
    return switch (query) {
      case TermQuery.Constant constant -> constant;
      case TermQuery.AtLeast(int count, List<TermQuery> queries) ->
          TermQuery.atLeast(count, Each.map(queries, it -> overKeys(head, it)));
      case TermQuery.Span span -> {
        byte[] last = start(join(head, span.last()));
        // Without its terminator, a term's key is a prefix of the keys of all longer terms.
        yield new TermQuery.Span(
            start(join(head, span.first())),
            span.extended() ? Arrays.copyOf(last, last.length - 2) : last,
            span.extended());
      }
    };
  }

  /// Whether a span of [#overKeys] is so short that its terms cannot have been cut.
  public static boolean isUncut(TermQuery.Span span) {
    return Math.max(span.first().length, span.last().length) < TERM_BYTES_MAX;
  }

  /// The keys of a span of [#overKeys].
  public static KeySpan keysOf(TermQuery.Span span) {
    return new KeySpan(new Key(span.first()), new Key(span.last()).prefixEnd());
  }

  /// Returns the spans that hold the entries of all rows that may conflict with this one under the
  /// exclusion constraint.
  ///
  /// @param narrow whether to use more spans, so that they hold fewer unrelated entries
  public List<KeySpan> conflictSpans(
      @Nullable Object[] row, boolean narrow, EvaluationContext context) {
    byte[] guard = guardHead(row);
    if (guard == null) {
      return List.of();
    }
    int place = guardedPlace();
    TermQuery query = TermQuery.ALL;
    if (place >= 0) {
      Part part = narrow ? parts.get(place).forExclusion() : parts.get(place);
      TermScheme.Operator operator =
          new TermScheme.Operator(method.operators().get(place), part.type(), part.type(), true);
      query = part.scheme().query(operator, Objects.requireNonNull(row[part.ordinal()]), context);
    }
    List<KeySpan> spans = new ArrayList<>();
    addSpans(
        overKeys(guard, query.equals(TermQuery.ALL) ? TermQuery.prefix(new byte[0]) : query),
        spans);
    return Collections.unmodifiableList(spans);
  }

  /// Returns keys that belong to no entry and that the row shares only with conflicting rows. A row
  /// with the same values, the most common conflict, shares them all.
  public List<Key> claims(@Nullable Object[] row) {
    byte[] guard = guardHead(row);
    if (guard == null) {
      return List.of();
    }
    guard[0] = CLAIM;
    int place = guardedPlace();
    if (place < 0) {
      return List.of(new Key(start(guard)));
    }
    Part part = parts.get(place);
    List<Key> keys = new ArrayList<>();
    part.scheme()
        .claims(
            Objects.requireNonNull(row[part.ordinal()]),
            part.type(),
            term -> keys.add(new Key(start(join(guard, term)))));
    return Collections.unmodifiableList(keys);
  }

  /// A row that satisfies n of m queries satisfies at least one of any m - n + 1.
  private static void addSpans(TermQuery query, List<KeySpan> spans) {
    if (query instanceof TermQuery.Span span) {
      spans.add(keysOf(span));
    } else if (query instanceof TermQuery.AtLeast(int count, List<TermQuery> queries)) {
      queries.subList(0, queries.size() - count + 1).forEach(it -> addSpans(it, spans));
    }
  }

  /// Null when the row can conflict with none.
  private byte @Nullable [] guardHead(@Nullable Object[] row) {
    if (!method.excludes()) {
      return null;
    }
    ByteWriter head = new ByteWriter(32);
    head.writeByte(GUARD);
    for (int place = 0; place < parts.size(); place++) {
      Part part = parts.get(place);
      Object value = row[part.ordinal()];
      if (value == null) {
        return null;
      }
      if (part.isScalar() && method.operators().get(place).equals("=")) {
        part.scheme().terms(value, part.type(), head::writeBytes);
      }
    }
    return head.toBytes();
  }

  /// -1 when all columns are scalars.
  private int guardedPlace() {
    return Each.map(parts, Part::isScalar).indexOf(false);
  }

  /// Returns the key prefix of a term's entries.
  private byte[] start(byte[] term) {
    byte[] cut = term.length > TERM_BYTES_MAX ? Arrays.copyOf(term, TERM_BYTES_MAX) : term;
    return new KeyWriter().writeRaw(prefix.bytes()).write(cut, TERM).toBytes();
  }

  /// The primary key of an entry's row; the entry may be of any inverted index of the table.
  public Key rowKey(Key entry) {
    byte[] bytes = entry.bytes();
    int at = idLength(bytes[0]);
    at += idLength(bytes[at]);
    while (bytes[at] != 0 || bytes[at + 1] != 1) {
      at++;
    }
    return new Key(join(rowPrefix.bytes(), Arrays.copyOfRange(bytes, at + 2, bytes.length)));
  }

  /// The key that a row has, or would have, among the entries of one term.
  public Key entryKey(Key term, Key rowKey) {
    return new Key(
        join(
            term.bytes(), Arrays.copyOfRange(rowKey.bytes(), rowPrefix.length(), rowKey.length())));
  }

  /// See [KeyCodec].
  private static int idLength(byte first) {
    return 1 + Math.max(0, Byte.toUnsignedInt(first) - 239);
  }

  private static byte[] join(byte[] head, byte[] tail) {
    byte[] both = Arrays.copyOf(head, head.length + tail.length);
    System.arraycopy(tail, 0, both, head.length, tail.length);
    return both;
  }
}
