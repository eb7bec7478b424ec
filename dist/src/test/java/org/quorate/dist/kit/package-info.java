/**
 * The one kit for tests that run the installed programs in namespaces. Both kinds of node are made by the demo's
 * {@code site.sh}, and all their processes end when the test closes them or its JVM dies.
 *
 * <ul>
 *   <li>{@link org.quorate.dist.kit.NamespaceHosts}: a network and a root folder for each node. Cheap enough for one
 *       set per test.
 *   <li>{@link org.quorate.dist.kit.Machines}: whole machines with a file system, a pid 1 and a power switch.
 * </ul>
 *
 * <p>{@link org.quorate.dist.kit.Needs} skips a test that cannot run here. {@link org.quorate.dist.kit.TwoOwners} fails
 * the build if a test sees two owners. The kit knows no particular test.
 */
package org.quorate.dist.kit;
