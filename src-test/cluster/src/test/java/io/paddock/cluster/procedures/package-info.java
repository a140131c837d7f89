/**
 * Operator procedures that run on ZooKeeper and on Paddock, with real processes. {@link io.paddock.cluster.procedures.OperatorProcedures} runs them.
 *
 * <p>A procedure is a script of the actions of {@link io.paddock.cluster.procedures.Operator}. It begins with three stopped servers on the hosts 1 to 3,
 * and with empty further hosts. It states no expected result, because ZooKeeper's run provides that. To add a procedure, add it to the list of
 * {@code Purges}, {@code Copies}, {@code MembershipChanges} or {@code Rollbacks}.
 *
 * <p><b>Owner:</b> the test's thread. <b>Uses:</b> {@code io.paddock.testsupport}.
 */
package io.paddock.cluster.procedures;
