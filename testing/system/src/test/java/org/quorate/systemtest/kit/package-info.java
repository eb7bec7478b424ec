/**
 * The one kit for tests that run the installed programs in namespaces. Both kinds of node are made by the demo's
 * {@code site.sh}, and all their processes end when the test closes them or its JVM dies.
 *
 * <ul>
 *   <li>{@code NamespaceHosts}: a network and a root folder for each node. Cheap enough for one
 *       set per test.
 *   <li>{@code Machines}: whole machines with a file system, a pid 1 and a power switch.
 * </ul>
 *
 * <p>{@code Needs} skips a test that cannot run here. {@code Violations} fails the build if a test sees two owners or a
 * lost commit. The kit knows no particular test.
 */
package org.quorate.systemtest.kit;
