/**
 * The cluster's record of events, its margins and its drills, in the forms that the console's API promises. It reads
 * no state and has no rule about a cluster.
 */
package org.quorate.conga.activity;
