package io.paddock.client.recipes.support;

import java.util.AbstractList;
import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;

/**
 * A sorted map whose versions share their unchanged parts. A cache publishes a new version in O(log n) instead of copying its table.
 * Values may be null. Immutable.
 *
 * <p>It is a weight-balanced tree. The weight of a subtree is its size plus one, and no subtree weighs more than three times its sibling.
 */
public final class ImmutableTreeMap<V> extends AbstractMap<String, V> {

    /** Null if the map is empty. */
    private final Node<V> root;

    private record Node<V>(Entry<String, V> entry, Node<V> left, Node<V> right, int size) {}

    private ImmutableTreeMap(Node<V> root) {
        this.root = root;
    }

    public static <V> ImmutableTreeMap<V> empty() {
        return new ImmutableTreeMap<>(null);
    }

    public ImmutableTreeMap<V> with(String key, V value) {
        return new ImmutableTreeMap<>(insert(root, new SimpleImmutableEntry<>(key, value)));
    }

    public ImmutableTreeMap<V> without(String key) {
        return containsKey(key) ? new ImmutableTreeMap<>(delete(root, key)) : this;
    }

    /** Returns the least key that is not less than the given key, or null. */
    public String ceilingKey(String key) {
        Entry<String, V> entry = ceiling(key);
        return entry == null ? null : entry.getKey();
    }

    @Override
    public V get(Object key) {
        Entry<String, V> entry = find(key);
        return entry == null ? null : entry.getValue();
    }

    @Override
    public boolean containsKey(Object key) {
        return find(key) != null;
    }

    /** Returns the values in key order. Access by index takes O(log n). */
    @Override
    public List<V> values() {
        return new AbstractList<>() {
            @Override
            public Iterator<V> iterator() {
                return new InOrder<>(root, Entry::getValue);
            }

            @Override
            public V get(int index) {
                return entryAt(root, Objects.checkIndex(index, size())).getValue();
            }

            @Override
            public int size() {
                return sizeOf(root);
            }
        };
    }

    @Override
    public Set<Entry<String, V>> entrySet() {
        return new AbstractSet<>() {
            @Override
            public Iterator<Entry<String, V>> iterator() {
                return new InOrder<>(root, entry -> entry);
            }

            @Override
            public int size() {
                return sizeOf(root);
            }
        };
    }

    private Entry<String, V> find(Object key) {
        Entry<String, V> entry = key instanceof String text ? ceiling(text) : null;
        return entry != null && entry.getKey().equals(key) ? entry : null;
    }

    private Entry<String, V> ceiling(String key) {
        Entry<String, V> best = null;
        Node<V> node = root;
        while (node != null) {
            if (key.compareTo(node.entry.getKey()) <= 0) {
                best = node.entry;
                node = node.left;
            } else {
                node = node.right;
            }
        }
        return best;
    }

    private static <V> Entry<String, V> entryAt(Node<V> node, int index) {
        int before = sizeOf(node.left);
        if (index == before) {
            return node.entry;
        }
        return index < before ? entryAt(node.left, index) : entryAt(node.right, index - before - 1);
    }

    private static <V> Node<V> insert(Node<V> node, Entry<String, V> entry) {
        if (node == null) {
            return node(entry, null, null);
        }
        int order = entry.getKey().compareTo(node.entry.getKey());
        if (order == 0) {
            return node(entry, node.left, node.right);
        }
        return order < 0
                ? balanced(node.entry, insert(node.left, entry), node.right)
                : balanced(node.entry, node.left, insert(node.right, entry));
    }

    /** Returns the subtree without the key, which must be present. */
    private static <V> Node<V> delete(Node<V> node, String key) {
        int order = key.compareTo(node.entry.getKey());
        if (order != 0) {
            return order < 0
                    ? balanced(node.entry, delete(node.left, key), node.right)
                    : balanced(node.entry, node.left, delete(node.right, key));
        }
        if (node.right == null) {
            return node.left;
        }
        Entry<String, V> successor = entryAt(node.right, 0);
        return balanced(successor, node.left, delete(node.right, successor.getKey()));
    }

    /** Restores the balance after one insertion or deletion, with a single or a double rotation. */
    private static <V> Node<V> balanced(Entry<String, V> entry, Node<V> left, Node<V> right) {
        if (weight(right) > 3 * weight(left)) {
            Node<V> inner = right.left;
            return weight(inner) < 2 * weight(right.right)
                    ? node(right.entry, node(entry, left, inner), right.right)
                    : node(inner.entry, node(entry, left, inner.left), node(right.entry, inner.right, right.right));
        }
        if (weight(left) > 3 * weight(right)) {
            Node<V> inner = left.right;
            return weight(inner) < 2 * weight(left.left)
                    ? node(left.entry, left.left, node(entry, inner, right))
                    : node(inner.entry, node(left.entry, left.left, inner.left), node(entry, inner.right, right));
        }
        return node(entry, left, right);
    }

    private static <V> Node<V> node(Entry<String, V> entry, Node<V> left, Node<V> right) {
        return new Node<>(entry, left, right, sizeOf(left) + sizeOf(right) + 1);
    }

    private static int weight(Node<?> node) {
        return sizeOf(node) + 1;
    }

    private static int sizeOf(Node<?> node) {
        return node == null ? 0 : node.size;
    }

    private static final class InOrder<V, T> implements Iterator<T> {

        private final Deque<Node<V>> pending = new ArrayDeque<>();
        private final Function<Entry<String, V>, T> view;

        InOrder(Node<V> root, Function<Entry<String, V>, T> view) {
            this.view = view;
            descend(root);
        }

        @Override
        public boolean hasNext() {
            return !pending.isEmpty();
        }

        @Override
        public T next() {
            Node<V> node = pending.pop();
            descend(node.right);
            return view.apply(node.entry);
        }

        private void descend(Node<V> from) {
            for (Node<V> node = from; node != null; node = node.left) {
                pending.push(node);
            }
        }
    }
}
