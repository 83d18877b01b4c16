package io.massifdb.catalog;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/// An immutable sorted map whose changed copies share all but one path with it.
///
/// It is a treap with a hash of the key as priority. Equal key sets therefore have equal shapes,
/// and [#diff] can skip the subtrees that two maps share.
final class PersistentMap<K extends Comparable<K>, V> {
  private final ToLongFunction<K> hash;
  private final @Nullable Node<K, V> root;

  private record Node<K extends Comparable<K>, V>(
      K key, V value, long priority, @Nullable Node<K, V> left, @Nullable Node<K, V> right) {
    Node<K, V> over(@Nullable Node<K, V> newLeft, @Nullable Node<K, V> newRight) {
      return new Node<>(key, value, priority, newLeft, newRight);
    }

    boolean outranks(Node<K, V> other) {
      return priority != other.priority ? priority > other.priority : key.compareTo(other.key) < 0;
    }
  }

  private PersistentMap(ToLongFunction<K> hash, @Nullable Node<K, V> root) {
    this.hash = hash;
    this.root = root;
  }

  static <K extends Comparable<K>, V> PersistentMap<K, V> empty(ToLongFunction<K> hash) {
    return new PersistentMap<>(hash, null);
  }

  /// The finalizer of SplitMix64.
  static long mix(long value) {
    long mixed = (value ^ (value >>> 30)) * 0xBF58476D1CE4E5B9L;
    mixed = (mixed ^ (mixed >>> 27)) * 0x94D049BB133111EBL;
    return mixed ^ (mixed >>> 31);
  }

  @Nullable V get(K key) {
    for (Node<K, V> node = root; node != null; ) {
      int order = key.compareTo(node.key);
      if (order == 0) {
        return node.value;
      }
      node = order < 0 ? node.left : node.right;
    }
    return null;
  }

  @Nullable K lastKey() {
    K last = null;
    for (Node<K, V> node = root; node != null; node = node.right) {
      last = node.key;
    }
    return last;
  }

  PersistentMap<K, V> with(K key, V value) {
    Node<K, V> leaf = new Node<>(key, value, mix(hash.applyAsLong(key)), null, null);
    return new PersistentMap<>(hash, insert(root, leaf));
  }

  private Node<K, V> insert(@Nullable Node<K, V> node, Node<K, V> leaf) {
    if (node == null) {
      return leaf;
    }
    int order = leaf.key.compareTo(node.key);
    if (order == 0) {
      return leaf.over(node.left, node.right);
    }
    if (leaf.outranks(node)) {
      return leaf.over(below(node, leaf.key), above(node, leaf.key));
    }
    return order < 0
        ? node.over(insert(node.left, leaf), node.right)
        : node.over(node.left, insert(node.right, leaf));
  }

  PersistentMap<K, V> without(K key) {
    return new PersistentMap<>(hash, remove(root, key));
  }

  private @Nullable Node<K, V> remove(@Nullable Node<K, V> node, K key) {
    if (node == null) {
      return null;
    }
    int order = key.compareTo(node.key);
    if (order == 0) {
      return join(node.left, node.right);
    }
    return order < 0
        ? node.over(remove(node.left, key), node.right)
        : node.over(node.left, remove(node.right, key));
  }

  private @Nullable Node<K, V> join(@Nullable Node<K, V> low, @Nullable Node<K, V> high) {
    if (low == null || high == null) {
      return low == null ? high : low;
    }
    return low.outranks(high)
        ? low.over(low.left, join(low.right, high))
        : high.over(join(low, high.left), high.right);
  }

  private @Nullable Node<K, V> below(@Nullable Node<K, V> node, K key) {
    if (node == null) {
      return null;
    }
    return node.key.compareTo(key) < 0
        ? node.over(node.left, below(node.right, key))
        : below(node.left, key);
  }

  private @Nullable Node<K, V> above(@Nullable Node<K, V> node, K key) {
    if (node == null) {
      return null;
    }
    return node.key.compareTo(key) > 0
        ? node.over(above(node.left, key), node.right)
        : above(node.right, key);
  }

  /// In key order.
  List<V> values() {
    List<V> values = new ArrayList<>();
    collect(root, _ -> true, _ -> true, values);
    return values;
  }

  /// The values from a key on, in key order, as long as the condition holds for their keys.
  List<V> valuesFrom(K from, Predicate<K> condition) {
    List<V> values = new ArrayList<>();
    collect(root, key -> key.compareTo(from) >= 0, condition, values);
    return values;
  }

  private void collect(
      @Nullable Node<K, V> node, Predicate<K> begun, Predicate<K> condition, List<V> values) {
    if (node == null) {
      return;
    }
    if (begun.test(node.key)) {
      collect(node.left, begun, condition, values);
      if (!condition.test(node.key)) {
        return;
      }
      values.add(node.value);
    }
    collect(node.right, begun, condition, values);
  }

  /// Reports the old and the new value of each key under which they differ, in key order. If one
  /// map was made from the other, the time depends on the number of changes, not on their size.
  void diff(PersistentMap<K, V> after, BiConsumer<@Nullable V, @Nullable V> changed) {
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
    if (old != null && (now == null || old.outranks(now))) {
      diff(old.left, below(now, old.key), changed);
      changed.accept(old.value, null);
      diff(old.right, above(now, old.key), changed);
    } else if (now != null && (old == null || now.outranks(old))) {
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
