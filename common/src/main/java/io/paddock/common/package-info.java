/**
 * The words that client and server share: {@link Zxid}, {@link Path}, {@link Stat}, {@link Acl}, {@link CreateMode}, and
 * the two tables of the protocol, {@link OpCode} and {@link ErrorCode}.
 *
 * <p>Beside them stands what both do alike with their surroundings: {@link TextFile} reads what people write, {@link DnsCacheTtl}
 * finds servers that have moved, {@link PrivateFiles} creates files that only their owner can read.
 * The imports of the shell and of the console share {@link InterimAcl}.
 *
 * <p>Everything here is an immutable value or has no state, but for the cache {@code KnownAcls}, which changes no
 * result; all may be used by any thread. <b>Uses:</b> nothing but the JDK.
 *
 * <p><b>Public API:</b> {@link Acl}, {@link AuthId}, {@link CreateMode}, {@link ErrorCode}, {@link OpCode}, {@link Path}, {@link Stat}
 * and {@link Zxid}. The other types and the subpackages are internal, except for {@link io.paddock.common.protocol.AddWatchMode},
 * {@link io.paddock.common.protocol.WatchType} and {@link io.paddock.common.tls.TlsProblem}.
 */
package io.paddock.common;
