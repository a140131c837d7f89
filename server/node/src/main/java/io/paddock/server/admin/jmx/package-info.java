/**
 * The JMX side of the admin room: the MBeans that monitoring agents of ZooKeeper's ask for (operations, section 12).
 *
 * <p>{@link ManagedServer} is a server as JMX shows it; {@code ServerBeans}, {@code MemberBeans} and {@code ClientBeans} say what it
 * tells. {@code Registrations} brings it into the MBean server of the process when there is one: the virtual machine makes it when the
 * first agent comes, by {@link OnDemandBuilder}. {@code OnDemandServer} answers for connections without registering them.
 * If an agent has created the MBean server earlier, {@code ConnectionMirror} registers them there.
 *
 * <p><b>Owner:</b> none; may be used by any thread. <b>Uses:</b> {@code admin}, {@code config}, {@code ensemble}, {@code metrics}.
 */
package io.paddock.server.admin.jmx;
