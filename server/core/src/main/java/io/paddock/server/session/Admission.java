package io.paddock.server.session;

/** Judges connect requests before anything is done for them. All event loops ask the same one: any thread may ask. */
@FunctionalInterface
public interface Admission {

    /** An answer of {@link #admit}: the connection is to be closed without a reply. */
    int REFUSED = -1;

    /** As {@link #REFUSED}, because the server is drained or is stopping. */
    int DRAINED = -2;

    /**
     * @param resumes the client wants to go on with a session; else it wants a new one
     * @return {@link #REFUSED}, {@link #DRAINED}, or how far below its limit the throttle is now: 0 or more, in its tokens
     */
    int admit(boolean resumes);
}
