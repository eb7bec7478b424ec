/**
 * The agreement that voting records give. {@link org.quorate.cman.core.decision.Decision} applies the rules, on which
 * safety rests; {@link org.quorate.cman.core.decision.ColdStartRule} is one of them.
 * {@link org.quorate.cman.core.decision.TakeoverPolicy} and
 * {@link org.quorate.cman.core.decision.NextVotes} are policy: a wrong choice there can stop services or switch off a
 * healthy node, but cannot cause two owners. Everything is computed from the members' reports alone.
 *
 * <p><b>Knows:</b> {@code core.voting}, {@code core.message}, {@code core.quorum}. <b>Must not know:</b> the local
 * member; threads, clocks, files, sockets.
 */
package org.quorate.cman.core.decision;

