/**
 * The JMX interface for operators: the MBeans that monitoring agents for ZooKeeper expect (operations, section 12).
 *
 * <p>{@link ManagedServer} exposes one server. {@code ServerBeans}, {@code MemberBeans} and {@code ClientBeans} define
 * its MBeans. {@code Registrations} registers them once the process has an MBean server, which the JVM creates through
 * {@link OnDemandBuilder} when the first agent connects. {@code OnDemandServer} serves the MBeans of connections without registering them.
 * If an agent has created the MBean server earlier, {@code ConnectionMirror} registers them there.
 *
 * <p><b>Owner:</b> none; may be used by any thread. <b>Uses:</b> {@code admin}, {@code config}, {@code ensemble},
 * {@code metrics}.
 */
package io.paddock.server.admin.jmx;
