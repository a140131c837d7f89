package io.paddock.server.watch;

import java.util.Arrays;

/**
 * One direction of the relation: for each row, a small map from numbers to kinds of watches. A row is itself a number, so
 * the rows of one direction are the numbers of the other. Owned by its {@link WatchTable}.
 *
 * <p>A link is one int, number and kind bits together, and most rows have only one; so a row takes one of these forms:
 * <ul>
 *   <li>empty: its head is 0;
 *   <li>one link: its head is that link;
 *   <li>few links: its head points to an array of exactly these;
 *   <li>many links: its head points to a hash table with linear probing, behind its count and its salt;
 *   <li>many links with numbers that lie close together: its head points to a {@link DenseRow}.
 * </ul>
 * A pointer is told from a link by its missing kind bits, a hash table from a plain array by its length.
 *
 * <p>Each hash table that is made has a salt of its own. Numbers leave one table in its order, and enter or leave the next one in that
 * order; with the same hash in both they would lie in one long run, and take time by the square of their count.
 */
final class Links {

    interface Visitor {
        void link(int number, int kinds);
    }

    /** Numbers have 28 bits, one value of which a pointer needs. */
    static final int MAX_NUMBER = (1 << 28) - 2;

    private static final int KIND_BITS = 4;
    private static final int FEW = 16;
    private static final int FEW_AGAIN = 8;
    private static final int MANY_SLOTS = 24;

    // Places in a hash table.
    private static final int COUNT = 0;
    private static final int SALT = 1;
    private static final int FIRST = 2;

    private int[] heads = new int[16];

    /** Each an {@code int[]} or a {@link DenseRow}. */
    private Object[] tables = new Object[4];

    private int[] freeTables = new int[4];
    private int freeTableCount;
    private int tableLimit;
    private int lastSalt;

    private long formBytes;

    /** Length of an array that grows because its first {@code full} elements are taken: little waste, rare copies. */
    static int larger(int full) {
        return full + full / 8 + 16;
    }

    /** The heap of the rows that have several links. The heads are not included. */
    long heapBytes() {
        return formBytes + 8L * tables.length;
    }

    private static long bytesOf(Object form) {
        return form instanceof DenseRow dense ? dense.heapBytes() : 20 + 4L * ((int[]) form).length;
    }

    boolean isEmpty(int row) {
        return row >= heads.length || heads[row] == 0;
    }

    int size(int row) {
        if (isEmpty(row)) {
            return 0;
        }
        if (isLink(heads[row])) {
            return 1;
        } else if (formOf(row) instanceof DenseRow dense) {
            return dense.size();
        }
        int[] table = tableOf(row);
        return isMany(table) ? table[COUNT] : table.length;
    }

    /** The kinds of this link, 0 if there is none. */
    int get(int row, int number) {
        if (isEmpty(row)) {
            return 0;
        }
        int head = heads[row];
        if (isLink(head)) {
            return numberOf(head) == number ? kindsOf(head) : 0;
        } else if (formOf(row) instanceof DenseRow dense) {
            return dense.get(number);
        }
        int[] table = tableOf(row);
        return kindsOf(isMany(table) ? table[slotOf(table, number)] : linkIn(table, number));
    }

    /** Sets the kinds of this link; 0 removes it. */
    void put(int row, int number, int kinds) {
        if (row >= heads.length) {
            heads = Arrays.copyOf(heads, larger(row));
        }
        int head = heads[row];
        int link = number << KIND_BITS | kinds;
        if (head == 0) {
            heads[row] = kinds == 0 ? 0 : link;
        } else if (!isLink(head)) {
            putInForm(row, link);
        } else if (numberOf(head) == number) {
            heads[row] = kinds == 0 ? 0 : link;
        } else if (kinds != 0) {
            heads[row] = addTable(new int[] {head, link});
        }
    }

    void clear(int row) {
        if (!isEmpty(row)) {
            if (!isLink(heads[row])) {
                dropTable(row);
            }
            heads[row] = 0;
        }
    }

    /** Shows the links of a row. The visitor must not change this row. */
    void forEach(int row, Visitor visitor) {
        if (isEmpty(row)) {
            return;
        }
        int head = heads[row];
        if (isLink(head)) {
            visitor.link(numberOf(head), kindsOf(head));
            return;
        } else if (formOf(row) instanceof DenseRow dense) {
            dense.forEach(visitor);
            return;
        }
        int[] table = tableOf(row);
        for (int at = isMany(table) ? FIRST : 0; at < table.length; at++) {
            if (table[at] != 0) {
                visitor.link(numberOf(table[at]), kindsOf(table[at]));
            }
        }
    }

    /** The numbers of the first links of a row that have one of these kinds, so many at most. */
    int[] numbers(int row, int kinds, int max) {
        int[] numbers = new int[Math.min(size(row), max)];
        if (numbers.length == 0) {
            return numbers;
        }
        Object form = isLink(heads[row]) ? new int[] {heads[row]} : formOf(row);
        int count = form instanceof DenseRow dense ? dense.fill(numbers, kinds) : fill(numbers, (int[]) form, kinds);
        return count == numbers.length ? numbers : Arrays.copyOf(numbers, count);
    }

    private static int fill(int[] numbers, int[] table, int kinds) {
        int count = 0;
        for (int at = isMany(table) ? FIRST : 0; at < table.length && count < numbers.length; at++) {
            if ((table[at] & kinds) != 0) {
                numbers[count++] = numberOf(table[at]);
            }
        }
        return count;
    }

    /** Whether one of these kinds occurs in a row. */
    boolean has(int row, int kinds) {
        return numbers(row, kinds, 1).length > 0;
    }

    /** How far the links of a row are from where a search for them begins, summed: what it takes to find them all. */
    long displacement(int row) {
        if (isEmpty(row) || isLink(heads[row]) || isDense(row) || !isMany(tableOf(row))) {
            return 0;
        }
        int[] table = tableOf(row);
        long sum = 0;
        for (int at = FIRST; at < table.length; at++) {
            sum += table[at] == 0 ? 0 : distance(table, home(table, numberOf(table[at])), at);
        }
        return sum;
    }

    boolean isDense(int row) {
        return !isEmpty(row) && !isLink(heads[row]) && formOf(row) instanceof DenseRow;
    }

    private static int numberOf(int link) {
        return link >>> KIND_BITS;
    }

    private static int kindsOf(int link) {
        return link & WatchKind.ALL_BITS;
    }

    private void putInForm(int row, int link) {
        if (!(formOf(row) instanceof DenseRow dense)) {
            putInTable(row, tableOf(row), link);
        } else if (kindsOf(link) != 0 && !dense.hasRoomFor(numberOf(link))) {
            replace(row, spread(dense));
            putInMany(row, tableOf(row), link);
        } else {
            formBytes -= dense.heapBytes();
            dense.put(numberOf(link), kindsOf(link));
            formBytes += dense.heapBytes();
            if (dense.isThin()) {
                replace(row, spread(dense));
            }
        }
    }

    private void putInTable(int row, int[] table, int link) {
        if (isMany(table)) {
            putInMany(row, table, link);
            return;
        }
        int at = indexIn(table, numberOf(link));
        if (kindsOf(link) == 0) {
            if (at >= 0) {
                removeFromFew(row, table, at);
            }
        } else if (at >= 0) {
            table[at] = link;
        } else {
            int[] longer = Arrays.copyOf(table, table.length + 1);
            longer[table.length] = link;
            replace(row, longer.length <= FEW ? longer : spread(longer, MANY_SLOTS));
        }
    }

    private void removeFromFew(int row, int[] table, int at) {
        if (table.length == 2) {
            int other = table[1 - at];
            dropTable(row);
            heads[row] = other;
            return;
        }
        int[] shorter = Arrays.copyOf(table, table.length - 1);
        if (at < shorter.length) {
            shorter[at] = table[shorter.length];
        }
        replace(row, shorter);
    }

    private void putInMany(int row, int[] table, int link) {
        int slot = slotOf(table, numberOf(link));
        boolean isThere = table[slot] != 0;
        if (kindsOf(link) != 0) {
            table[slot] = link;
            if (!isThere) {
                table[COUNT]++;
                int slots = table.length - FIRST;
                if (8L * table[COUNT] > 7L * slots) {
                    replace(row, grown(compact(table), slots + slots / 4));
                }
            }
        } else if (isThere) {
            closeGap(table, slot);
            table[COUNT]--;
            if (table[COUNT] <= FEW_AGAIN) {
                replace(row, compact(table));
            } else if (table.length > 2 * MANY_SLOTS && 4L * table[COUNT] < table.length) {
                replace(row, spread(compact(table), table.length / 2));
            }
        }
    }

    /** The slot that holds the number, or the empty one where it would go. */
    private static int slotOf(int[] table, int number) {
        int at = home(table, number);
        while (table[at] != 0 && numberOf(table[at]) != number) {
            at = after(table, at);
        }
        return at;
    }

    /** Empties a slot, moving back those that a probe would no longer reach. */
    private static void closeGap(int[] table, int slot) {
        int gap = slot;
        for (int next = after(table, gap); table[next] != 0; next = after(table, next)) {
            int home = home(table, numberOf(table[next]));
            if (distance(table, home, next) >= distance(table, gap, next)) {
                table[gap] = table[next];
                gap = next;
            }
        }
        table[gap] = 0;
    }

    private Object grown(int[] links, int slots) {
        int highest = 0;
        for (int link : links) {
            highest = Math.max(highest, numberOf(link));
        }
        if (!DenseRow.isWorthIt(links.length, highest)) {
            return spread(links, slots);
        }
        DenseRow dense = new DenseRow(highest);
        for (int link : links) {
            dense.put(numberOf(link), kindsOf(link));
        }
        return dense;
    }

    /** With room for a quarter more, so that a row does not change its form with each link. */
    private int[] spread(DenseRow dense) {
        int[] links = new int[dense.size()];
        dense.fill(links, WatchKind.ALL_BITS);
        Arrays.setAll(links, i -> links[i] << KIND_BITS | dense.get(links[i]));
        return spread(links, links.length + links.length / 2);
    }

    private int[] spread(int[] links, int slots) {
        int[] table = new int[FIRST + slots];
        table[SALT] = ++lastSalt;
        for (int link : links) {
            table[slotOf(table, numberOf(link))] = link;
        }
        table[COUNT] = links.length;
        return table;
    }

    private static int[] compact(int[] table) {
        int[] links = new int[table[COUNT]];
        int count = 0;
        for (int at = FIRST; at < table.length; at++) {
            if (table[at] != 0) {
                links[count++] = table[at];
            }
        }
        return links;
    }

    private static int home(int[] table, int number) {
        long mixed = ((long) table[SALT] << 32 | number) * 0x9E3779B97F4A7C15L;
        mixed = (mixed ^ mixed >>> 32) * 0xD1B54A32D192ED03L;
        return FIRST + (int) ((mixed >>> 32) * (table.length - FIRST) >>> 32);
    }

    private static int after(int[] table, int at) {
        return at + 1 == table.length ? FIRST : at + 1;
    }

    private static int distance(int[] table, int from, int to) {
        return to >= from ? to - from : to - from + table.length - FIRST;
    }

    private static int linkIn(int[] few, int number) {
        int at = indexIn(few, number);
        return at < 0 ? 0 : few[at];
    }

    private static int indexIn(int[] few, int number) {
        for (int at = 0; at < few.length; at++) {
            if (numberOf(few[at]) == number) {
                return at;
            }
        }
        return -1;
    }

    private static boolean isLink(int head) {
        return kindsOf(head) != 0;
    }

    private static boolean isMany(int[] table) {
        return table.length > FEW;
    }

    private int[] tableOf(int row) {
        return (int[]) formOf(row);
    }

    private Object formOf(int row) {
        return tables[tableNumber(row)];
    }

    private int tableNumber(int row) {
        return numberOf(heads[row]) - 1;
    }

    private void replace(int row, Object form) {
        formBytes += bytesOf(form) - bytesOf(formOf(row));
        tables[tableNumber(row)] = form;
    }

    private int addTable(int[] table) {
        int number = freeTableCount > 0 ? freeTables[--freeTableCount] : tableLimit++;
        if (number == tables.length) {
            tables = Arrays.copyOf(tables, larger(number));
        }
        tables[number] = table;
        formBytes += bytesOf(table);
        return number + 1 << KIND_BITS;
    }

    private void dropTable(int row) {
        int number = tableNumber(row);
        formBytes -= bytesOf(tables[number]);
        tables[number] = null;
        if (freeTableCount == freeTables.length) {
            freeTables = Arrays.copyOf(freeTables, larger(freeTableCount));
        }
        freeTables[freeTableCount++] = number;
    }
}
