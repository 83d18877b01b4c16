package io.massifdb.kvapi.collect;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/// An immutable sorted map whose changed copies share all but one path with it.
///
/// It is a treap with a hash of the key as priority. Equal key sets therefore have equal shapes,
/// and [#diff] can skip the subtrees that two maps share.
public final class PersistentMap<K, V> {
  private final Comparator<K> keys;
  private final ToLongFunction<K> hash;
  private final @Nullable Node<K, V> root;

  public sealed interface Entry<K, V> {
    K key();

    V value();
  }

  private record Node<K, V>(
      K key, V value, int priority, @Nullable Node<K, V> left, @Nullable Node<K, V> right)
      implements Entry<K, V> {
    Node<K, V> over(@Nullable Node<K, V> newLeft, @Nullable Node<K, V> newRight) {
      return new Node<>(key, value, priority, newLeft, newRight);
    }
  }

  /// Steps through entries without comparing keys.
  public static final class Cursor<K, V> {
    /// The nodes that are still to come, each followed by its right subtree.
    private final ArrayDeque<Node<K, V>> ahead = new ArrayDeque<>();

    private Cursor() {}

    /// Returns null after the last entry.
    public @Nullable Entry<K, V> next() {
      Node<K, V> next = ahead.poll();
      if (next != null) {
        for (Node<K, V> node = next.right; node != null; node = node.left) {
          ahead.push(node);
        }
      }
      return next;
    }
  }

  private PersistentMap(Comparator<K> keys, ToLongFunction<K> hash, @Nullable Node<K, V> root) {
    this.keys = keys;
    this.hash = hash;
    this.root = root;
  }

  /// @param hash must be the same for keys that compare as equal
  public static <K, V> PersistentMap<K, V> empty(Comparator<K> keys, ToLongFunction<K> hash) {
    return new PersistentMap<>(keys, hash, null);
  }

  public static <K extends Comparable<K>, V> PersistentMap<K, V> empty(ToLongFunction<K> hash) {
    return empty(Comparator.<K>naturalOrder(), hash);
  }

  private boolean outranks(Node<K, V> one, Node<K, V> other) {
    return one.priority != other.priority
        ? one.priority > other.priority
        : keys.compare(one.key, other.key) < 0;
  }

  /// The finalizer of SplitMix64.
  public static long mix(long value) {
    long mixed = (value ^ (value >>> 30)) * 0xBF58476D1CE4E5B9L;
    mixed = (mixed ^ (mixed >>> 27)) * 0x94D049BB133111EBL;
    return mixed ^ (mixed >>> 31);
  }

  public @Nullable V get(K key) {
    for (Node<K, V> node = root; node != null; ) {
      int order = keys.compare(key, node.key);
      if (order == 0) {
        return node.value;
      }
      node = order < 0 ? node.left : node.right;
    }
    return null;
  }

  /// Returns the first entry after the key, or at it if `inclusive`.
  public @Nullable Entry<K, V> entryAfter(K key, boolean inclusive) {
    Node<K, V> best = null;
    for (Node<K, V> node = root; node != null; ) {
      int order = keys.compare(key, node.key);
      if (order < 0 || (order == 0 && inclusive)) {
        best = node;
        node = node.left;
      } else {
        node = node.right;
      }
    }
    return best;
  }

  /// Returns the entries after the key, in key order.
  public Cursor<K, V> cursorAfter(K key) {
    Cursor<K, V> cursor = new Cursor<>();
    for (Node<K, V> node = root; node != null; ) {
      if (keys.compare(key, node.key) < 0) {
        cursor.ahead.push(node);
        node = node.left;
      } else {
        node = node.right;
      }
    }
    return cursor;
  }

  /// Returns the last entry before the key, or at it if `inclusive`.
  public @Nullable Entry<K, V> entryBefore(K key, boolean inclusive) {
    Node<K, V> best = null;
    for (Node<K, V> node = root; node != null; ) {
      int order = keys.compare(key, node.key);
      if (order > 0 || (order == 0 && inclusive)) {
        best = node;
        node = node.right;
      } else {
        node = node.left;
      }
    }
    return best;
  }

  public @Nullable K lastKey() {
    K last = null;
    for (Node<K, V> node = root; node != null; node = node.right) {
      last = node.key;
    }
    return last;
  }

  public PersistentMap<K, V> with(K key, V value) {
    Node<K, V> leaf = new Node<>(key, value, (int) mix(hash.applyAsLong(key)), null, null);
    return new PersistentMap<>(keys, hash, insert(root, leaf));
  }

  private Node<K, V> insert(@Nullable Node<K, V> node, Node<K, V> leaf) {
    if (node == null) {
      return leaf;
    }
    int order = keys.compare(leaf.key, node.key);
    if (order == 0) {
      return leaf.over(node.left, node.right);
    }
    if (outranks(leaf, node)) {
      return leaf.over(below(node, leaf.key), above(node, leaf.key));
    }
    return order < 0
        ? node.over(insert(node.left, leaf), node.right)
        : node.over(node.left, insert(node.right, leaf));
  }

  public PersistentMap<K, V> without(K key) {
    return new PersistentMap<>(keys, hash, remove(root, key));
  }

  private @Nullable Node<K, V> remove(@Nullable Node<K, V> node, K key) {
    if (node == null) {
      return null;
    }
    int order = keys.compare(key, node.key);
    if (order == 0) {
      return join(node.left, node.right);
    }
    return order < 0
        ? node.over(remove(node.left, key), node.right)
        : node.over(node.left, remove(node.right, key));
  }

  /// Returns the map without the keys in [from, to).
  public PersistentMap<K, V> withoutRange(K from, K to) {
    return keys.compare(from, to) >= 0
        ? this
        : new PersistentMap<>(keys, hash, removeRange(root, from, to));
  }

  private @Nullable Node<K, V> removeRange(@Nullable Node<K, V> node, K from, K to) {
    if (node == null) {
      return null;
    }
    if (keys.compare(node.key, from) < 0) {
      return node.over(node.left, removeRange(node.right, from, to));
    }
    if (keys.compare(node.key, to) >= 0) {
      return node.over(removeRange(node.left, from, to), node.right);
    }
    return join(below(node.left, from), removeRange(node.right, from, to));
  }

  private @Nullable Node<K, V> join(@Nullable Node<K, V> low, @Nullable Node<K, V> high) {
    if (low == null || high == null) {
      return low == null ? high : low;
    }
    return outranks(low, high)
        ? low.over(low.left, join(low.right, high))
        : high.over(join(low, high.left), high.right);
  }

  private @Nullable Node<K, V> below(@Nullable Node<K, V> node, K key) {
    if (node == null) {
      return null;
    }
    return keys.compare(node.key, key) < 0
        ? node.over(node.left, below(node.right, key))
        : below(node.left, key);
  }

  private @Nullable Node<K, V> above(@Nullable Node<K, V> node, K key) {
    if (node == null) {
      return null;
    }
    return keys.compare(node.key, key) > 0
        ? node.over(above(node.left, key), node.right)
        : above(node.right, key);
  }

  /// Visits the entries in key order.
  public void forEach(BiConsumer<K, V> visitor) {
    visit(root, visitor);
  }

  private void visit(@Nullable Node<K, V> subtree, BiConsumer<K, V> visitor) {
    for (Node<K, V> node = subtree; node != null; node = node.right) {
      visit(node.left, visitor);
      visitor.accept(node.key, node.value);
    }
  }

  /// In key order.
  public List<V> values() {
    List<V> values = new ArrayList<>();
    forEach((_, value) -> values.add(value));
    return values;
  }

  /// The values from a key on, in key order, as long as the condition holds for their keys.
  public List<V> valuesFrom(K from, Predicate<K> condition) {
    List<V> values = new ArrayList<>();
    collect(root, from, condition, values);
    return values;
  }

  private void collect(@Nullable Node<K, V> node, K from, Predicate<K> condition, List<V> values) {
    if (node == null) {
      return;
    }
    if (keys.compare(node.key, from) >= 0) {
      collect(node.left, from, condition, values);
      if (!condition.test(node.key)) {
        return;
      }
      values.add(node.value);
    }
    collect(node.right, from, condition, values);
  }

  /// Reports the old and the new value of each key under which they differ, in key order. If one
  /// map was made from the other, the time depends on the number of changes, not on their size.
  public void diff(PersistentMap<K, V> after, BiConsumer<@Nullable V, @Nullable V> changed) {
    diff(root, after.root, changed);
  }

  @SuppressWarnings("ReferenceEquality") // a shared subtree
  private void diff(
      @Nullable Node<K, V> old,
      @Nullable Node<K, V> now,
      BiConsumer<@Nullable V, @Nullable V> changed) {
    if (old == now) {
      return;
    }
    // A root that outranks the other tree's root is not in that tree.
    if (old != null && (now == null || outranks(old, now))) {
      diff(old.left, below(now, old.key), changed);
      changed.accept(old.value, null);
      diff(old.right, above(now, old.key), changed);
    } else if (now != null && (old == null || outranks(now, old))) {
      diff(below(old, now.key), now.left, changed);
      changed.accept(null, now.value);
      diff(above(old, now.key), now.right, changed);
    } else if (old != null && now != null) {
      diff(old.left, now.left, changed);
      if (old.value != now.value && !old.value.equals(now.value)) {
        changed.accept(old.value, now.value);
      }
      diff(old.right, now.right, changed);
    }
  }
}
