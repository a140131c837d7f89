package io.paddock.server.admin;

import java.util.Locale;

/** The four-letter words (operations, section 9). Their four bytes are the name in lower case. */
public enum Word {
    RUOK,
    ISRO,
    ENVI,
    GTMK,
    STMK,
    SRVR,
    STAT,
    CONF,
    CONS,
    CRST,
    DUMP,
    DIRS,
    HASH,
    MNTR,
    SRST,
    WCHS,
    WCHC,
    WCHP,
    /** Ours. */
    PEER,
    /** Paddock only. */
    USED;

    /** What telnet sends when its user interrupts; closes the connection without an answer. */
    public static final int TELNET_INTERRUPT = 0xfff4fffd;

    private final int code;

    Word() {
        String text = text();
        this.code = text.charAt(0) << 24 | text.charAt(1) << 16 | text.charAt(2) << 8 | text.charAt(3);
    }

    /** The word with these four bytes, big-endian; null if they are none. */
    public static Word of(int fourBytes) {
        for (Word word : values()) {
            if (word.code == fourBytes) {
                return word;
            }
        }
        return null;
    }

    /** The word itself, in lower case as on the wire. */
    public final String text() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Bytes that have to follow the word before it can be answered. */
    public int argumentBytes() {
        return this == STMK ? Long.BYTES : 0;
    }

    /** Whether it looks at each watch or each ephemeral, which may take seconds. */
    public boolean isReport() {
        return this == DUMP || this == WCHS || this == WCHC || this == WCHP;
    }

    /** True if it has an answer of its own while the server does not serve. */
    boolean isAlwaysAnswered() {
        return this == RUOK || this == ISRO || this == ENVI || this == GTMK || this == STMK;
    }
}
